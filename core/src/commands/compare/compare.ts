/**
 * Implements the `compare` command, which puts options side by side. The first option is today's cluster. Each other
 * version of that cluster is a proposal for it, and a different cluster stands on its own.
 */

import { judgingGain } from '../../answers/change/gain/gain';
import { gainRemarks } from '../../answers/change/gain/remarks';
import { bearingValues, ignoredRemarks } from '../../answers/conditions/ignored';
import { expectedOf } from '../../answers/size/schedule/expected';
import { ordersOf } from '../../answers/size/verdict/accepted-orders';
import { type Language, type Message, message, render, tr, wordingKey } from '../../base/messages/message';
import { rendered, type Unrendered } from '../../base/messages/rendered';
import type { Result } from '../../base/result';
import { Preview, type Steps } from '../../base/steps';
import { writtenPath } from '../../base/text/rendered-path';
import type { PlanFlags } from '../../generate/plan/flags';
import { withFlags } from '../../generate/what-if/flags';
import { describeCluster } from '../../model/description/describe';
import { timeAssumedBy } from '../../model/results/proposal/change-result';
import type { ComparedOption, CompareResult } from '../../model/results/proposal/compare-result';
import { changeName } from '../../model/results/proposal/option-trouble';
import type { Expected } from '../../model/results/size/deadline';
import type { Remark } from '../../model/results/statements/remark';
import { statedAmount } from '../../model/sizing/data-unit';
import type { InputFile } from '../../workspace/files';
import type { Note } from '../../workspace/proposal/note';
import type { OpenedCluster, Proposal } from '../../workspace/proposal/proposal';
import { proposalOf } from '../../workspace/proposal/proposal';
import { ignoredValuesOf } from '../../workspace/record/plan-values';
import type { AnswerOptions } from '../answer';
import { changingTo } from '../change';
import { isDump, openProposal, openToday } from '../open-proposal';
import type { ProspectOptions } from '../what-if/prospects';
import { withGain } from './added-nodes';
import { type AgainstToday, againstToday, likeToday, type NewFindings } from './against-today';
import { changeRiskOf } from './change-risk';
import { gainsAndDrawbacks } from './differences';
import { compareVerdict } from './headline';
import { goalSentence, hasOtherGoal, onlyDemandsOf, underBothGoals, withGoalOf } from './one-goal';
import { type ComparisonDepth, figuresOf, type OptionFigures, unreadFigures } from './option';
import { optionRemarks } from './remarks';
import { type ComparedVersion, editedVersion, otherVersion, withEdits } from './versions';

const inDoubt = tr('These figures may be wrong. {reason}');

export interface CompareCommandOptions extends AnswerOptions<CompareResult>, ProspectOptions {
  /** The names of today's cluster and of the other options. The default is the path of each topology. */
  readonly names?: readonly string[] | undefined;
  /** Edits of today's files, such as `add 3 tikv`. Together they make the last option. */
  readonly edits?: readonly string[] | undefined;
  /** Values such as `--data`, which count as if today's plan had them. Those of `set` count for every option. */
  readonly flags?: PlanFlags | undefined;
}

/** The result, with the clusters behind its options. A page draws them, and `--output` writes the last one. */
export interface Comparison {
  readonly result: CompareResult;
  readonly today: Result<OpenedCluster>;
  /** The options after today's. */
  readonly versions: readonly ComparedVersion[];
  /** For each version: the notes on what limits its comparison with today. */
  readonly limits: readonly (readonly Note[])[];
}

/**
 * Compares today's files with each list of `others`, and with the edited files. Without either, a scale-out file among
 * today's files is the other option. An option that cannot be used is shown with its problem. Fails if no option can be
 * used, or if an edit cannot be made. Yields the result without the change plans as a preview.
 */
export function* comparing(
  files: readonly InputFile[],
  others: readonly (readonly InputFile[])[],
  { names = [], edits = [], flags = {}, ...options }: CompareCommandOptions,
): Steps<Result<Comparison>> {
  const { language } = options;
  const flagged = filesWithFlags(files, flags, options);
  if (!flagged.ok) return flagged;
  const todaysFiles = flagged.result;
  const flaggedOthers: (readonly InputFile[])[] = [];
  for (const other of others) {
    const one = optionWithFlags(other, files, { set: flags.set }, options);
    if (!one.ok) return one;
    flaggedOthers.push(one.result);
  }
  const isAlone = others.length + edits.length === 0;
  const versions = (isAlone ? [todaysFiles] : flaggedOthers)
    .map((wanted, index) => otherVersion(todaysFiles, wanted, names[index + 1], options))
    .filter(({ proposal }) => !isAlone || (proposal.ok && proposal.result.cluster.base !== undefined));
  // The dumps beside another version of today's cluster describe today's, as they do for `change`.
  const dumps = todaysFiles.some(isDump)
    ? []
    : (others[versions.findIndex(({ proposal }) => proposal.ok)]?.filter(isDump) ?? []);
  const today = openToday([...todaysFiles, ...dumps], options);
  if (!today.ok && (edits.length > 0 || versions.every(({ opened }) => !opened.ok))) return today;
  if (today.ok && edits.length > 0) {
    const edited = withEdits(today.result, edits, language);
    if (!edited.ok) return edited;
    versions.push(editedVersion(today.result, edited.result, edits, language));
  }
  const name = names[0] ?? (today.ok ? writtenPath(today.result.cluster.path) : (todaysFiles[0]?.path ?? ''));
  // The figures are cached, so the second pass adds only the change plans.
  if (versions.some(({ proposal }) => proposal.ok)) {
    const { result } = yield* comparingVersions(name, today, versions, options, 'figures');
    yield new Preview({ ...result, statements: [] });
  }
  return { ok: true, result: yield* comparingVersions(name, today, versions, options, 'change') };
}

/** Computes the figures of `holds` that no table reads, for the library, which returns plain data. */
export function plainComparison(result: CompareResult): CompareResult {
  return {
    ...result,
    options: result.options.map((one) => (one.holds ? { ...one, holds: { ...one.holds } } : one)),
  };
}

/** Returns an option's files with the values of `--set`, unless it gets them with today's plan or cannot be read. */
function optionWithFlags(
  files: readonly InputFile[],
  todaysFiles: readonly InputFile[],
  flags: Pick<PlanFlags, 'set'>,
  options: AnswerOptions,
): Result<readonly InputFile[]> {
  const own = flags.set?.length ? openToday(files, options) : undefined;
  if (!own?.ok) return { ok: true, result: files };
  const proposal = openProposal({ today: todaysFiles, wanted: files }, options);
  if ((own.result.plan === undefined || own.result.plan.hasNoFile) && proposal.ok)
    return { ok: true, result: files };
  return filesWithFlags(files, flags, options, own, proposal.ok ? proposal.result : undefined);
}

/** Returns a cluster's files with the values of the flags in their plan. `opened` saves reading them again. */
function filesWithFlags(
  files: readonly InputFile[],
  flags: PlanFlags,
  options: AnswerOptions,
  opened?: Result<OpenedCluster>,
  measured?: OpenedCluster,
): Result<readonly InputFile[]> {
  if (Object.values(flags).every((text) => text === undefined)) return { ok: true, result: files };
  const today = opened ?? openToday(files, options);
  const flagged = today.ok
    ? withFlags(proposalOf(today.result.workspace, today.result.cluster), flags, { measured })
    : today;
  if (!flagged.ok) return flagged;
  const own = flagged.result.files;
  // `withFlags` leaves out the dumps that would outrank the flags.
  const others = files.filter((file) => !isDump(file) && own.every(({ path }) => path !== file.path));
  return { ok: true, result: [...own, ...others] };
}

const describedOf = ({ cluster, plan }: OpenedCluster) => describeCluster(cluster, plan);

/** A comparison uses all that `size` and `network` use. */
const comparedConditions = ['nodes', 'waits'] as const;

/** Compares opened versions with today's cluster, which has the name `name`. The depth `change` adds the change plans. */
export function* comparingVersions(
  name: string,
  today: Result<OpenedCluster>,
  versions: readonly ComparedVersion[],
  options: ProspectOptions,
  depth: ComparisonDepth | 'change',
): Steps<Comparison> {
  const { language } = options;
  const demandsOf = ({ proposal }: ComparedVersion) =>
    proposal.ok ? onlyDemandsOf(proposal.result) : undefined;
  // An option that changes only the demands is there to show their effect, so it neither sets the goal nor takes it.
  const goalSetter = versions.findLast(
    (one) =>
      today.ok && one.proposal.ok && hasOtherGoal(today.result, one.proposal.result) && !demandsOf(one),
  );
  const judged = (opened: Result<OpenedCluster>, model = goalSetter?.opened): Result<OpenedCluster> =>
    opened.ok && model?.ok ? { ok: true, result: withGoalOf(model.result, opened.result) } : opened;
  function* figures(opened: Result<OpenedCluster>) {
    return opened.ok
      ? yield* figuresOf(opened.result, options, depth === 'change' ? 'figures' : depth)
      : unreadFigures(opened.problem, language);
  }
  const shown = ({ harms: _, ...others }: OptionFigures) => others;
  const first: ComparedOption = {
    name,
    ...shown(yield* figures(judged(today))),
    ...likeToday,
    gains: [],
    drawbacks: [],
    change: null,
  };
  const compared = [first];
  const remarks: Unrendered<Remark>[] = [];
  const allLimits: (readonly Note[])[] = [];
  let lastExplanation: Message | undefined;
  for (const version of versions) {
    const { proposal, edits } = version;
    const differsOnlyIn = demandsOf(version);
    const opened = differsOnlyIn || !proposal.ok ? version.opened : judged(version.opened);
    const own = yield* figures(opened);
    const named = changeName(version);
    const {
      notes: limits,
      found,
      explanation,
      ...besideToday
    }: AgainstToday & NewFindings = today.ok && opened.ok && differsOnlyIn !== 'objectives'
      ? againstToday(
          { opened: today.result, figures: yield* figures(judged(today, opened)) },
          { name: named, isEdited: edits !== undefined, opened: opened.result, figures: own },
        )
      : { ...likeToday, found: [], notes: [] };
    const { caveats: ofGoal, differences } =
      today.ok && opened.ok
        ? yield* underBothGoals(
            found,
            [today.result, opened.result],
            (result) => figures({ ok: true, result }),
            named,
          )
        : { caveats: [], differences: [] };
    const base = judged(today, opened);
    const gain =
      base.ok && opened.ok && proposal.ok && !own.isPending
        ? yield* judgingGain(describedOf(base.result), describedOf(opened.result))
        : undefined;
    const weighed = gain ? withGain(differences, gain, yield* figures(base), own) : differences;
    const notes: readonly Note[] =
      version === goalSetter && today.ok && opened.ok && ofGoal.length === 0
        ? [{ ...goalSentence(today.result, opened.result, named), kind: 'assumption' }, ...limits]
        : limits;
    allLimits.push(notes);
    const ownRemarks = optionRemarks(
      compared.length,
      [...(version.notes ?? []), ...notes],
      [...ofGoal, ...(version.caveats ?? [])],
    );
    // Several edits, or several options, may leave the same note.
    for (const remark of ownRemarks)
      if (remarks.every(({ text }) => wordingKey(text) !== wordingKey(remark.text))) remarks.push(remark);
    if (version === versions.at(-1) && weighed.some(({ isFutile }) => isFutile))
      remarks.unshift(
        ...gainRemarks(gain).map((one) =>
          one.part === 'reason' ? { ...one, part: 'why' as const, status: undefined } : one,
        ),
      );
    lastExplanation = explanation;
    const option = {
      name: version.name,
      ...(edits && { edits }),
      ...shown(own),
      ...besideToday,
      ...gainsAndDrawbacks(weighed, language),
      ...(differsOnlyIn && { differsOnlyIn }),
      change: null,
    };
    const planned = proposal.ok ? yield* changeOf(proposal.result, language, depth === 'change') : proposal;
    if (planned?.ok) compared.push({ ...option, change: planned.result });
    else
      compared.push(
        planned && today.ok && opened.ok
          ? { ...option, noChange: render(planned.problem, language) }
          : option,
      );
  }
  const opened = [today, ...versions.map((version) => version.opened)].flatMap((one) =>
    one.ok ? one.result : [],
  );
  const last = compared.at(-1) ?? first;
  const verdict = compareVerdict(first, last, language, lastExplanation);
  const ignored = ignoredValuesOf(opened);
  // If an ignored value gives the mark, its own sentences explain that mark.
  const isDoubted = last.outcome.decidedBy === 'files' && verdict.outcome.status === 'unknown';
  const [reason] = isDoubted ? bearingValues(ignored, comparedConditions).deciding : [];
  const reasons = verdict.remarks.filter(({ id }) => reason === undefined || id !== 'mark');
  const ofIgnored = rendered<readonly Remark[]>(
    ignoredRemarks(ignored, comparedConditions, reason, false).map((one) =>
      one.part === 'reason' ? { ...one, text: message(inDoubt, { reason: one.text }) } : one,
    ),
    language,
  );
  const demand = today.ok ? describedOf(today.result).demand : undefined;
  const data = demand?.subject.workload.knowsData ? { data: render(statedAmount(demand), language) } : {};
  const orders = today.ok && first.isShortByEstimate ? ordersOf(describedOf(today.result), 0) : [];
  const expected = demand && expectedOf(demand, orders);
  const amounts = { ...data, ...(expected && { expected: rendered<Expected>(expected, language) }) };
  return {
    result: {
      schema: 'regionwise/compare/1',
      outcome: verdict.outcome,
      ...amounts,
      options: compared,
      statements: [...reasons, ...ofIgnored, ...rendered<readonly Remark[]>(remarks, language)],
    },
    today,
    versions,
    limits: allLimits,
  };
}

/** The change plans that have been made, by their proposal and language. An editor shows them again with each edit. */
const changeCache = new WeakMap<Proposal, Map<Language, Result<ComparedOption['change']>>>();

/** Returns the summary of a proposal's change plan. Unless `isDue`, it is undefined if that has not been made yet. */
function* changeOf(proposal: Proposal, language: Language, isDue: boolean) {
  const known = changeCache.get(proposal) ?? new Map<Language, Result<ComparedOption['change']>>();
  changeCache.set(proposal, known);
  if (!isDue || known.has(language)) return known.get(language);
  const planned = yield* changingTo(proposal, language);
  if (!planned.ok) return known.set(language, planned).get(language);
  const { ok, steps, minutes, outcome } = planned.result;
  const { status, headline } = outcome;
  const risk = changeRiskOf(planned.result, language);
  const timeAssumes = timeAssumedBy(steps);
  const result = {
    ok,
    steps: steps.length,
    minutes,
    ...(timeAssumes && { timeAssumes }),
    outcome: { status, headline },
    ...(risk && { risk }),
  };
  return known.set(language, { ok: true, result }).get(language);
}
