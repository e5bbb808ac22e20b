/** Implements the `size` command: what a cluster holds, and how many nodes it needs. */

import { lacksCapacity } from '../answers/size/outcome';
import { type SizeOptions, sizeCluster } from '../answers/size/size';
import { lazyFields, withFields } from '../base/collections/lazy-fields';
import { type Language, message, render, tr } from '../base/messages/message';
import type { Result } from '../base/result';
import { type Steps, toEnd } from '../base/steps';
import { printDay } from '../base/units/print-day';
import type { PlanFlags } from '../generate/plan/flags';
import { withFlags } from '../generate/what-if/flags';
import { withoutDumps, withoutDumpsCaveat } from '../generate/what-if/without-dumps';
import type { Cluster } from '../input/cluster/cluster';
import type { Plan } from '../input/formats/plan/plan';
import { describeCluster } from '../model/description/describe';
import type { QuickSizeResult, SizeResult } from '../model/results/size-result';
import type { InputFile } from '../workspace/files';
import { type Proposal, proposalOf } from '../workspace/proposal/proposal';
import type { Workspace } from '../workspace/workspace';
import { type AnswerOptions, answerOn, openCluster } from './answer';
import type { RemedyOptions } from './what-if/effect';
import {
  isOrderOutOfProportion,
  withFirstRemedyInHeadline,
  withMachinesInHeadline,
} from './what-if/first-remedy';
import { type Remedies, remediesOf } from './what-if/remedies';
import { savingOf } from './what-if/saving';
import { WhatIf } from './what-if/what-if';

const laterFigures = tr('asOf is after today, so this answer begins on {day} and leaves out earlier events.');

type TimeOptions = Pick<SizeOptions, 'horizon' | 'today'>;

export interface SizeCommandOptions extends AnswerOptions<SizeResult>, TimeOptions {
  /** Values that outrank those of the plan. */
  readonly flags?: PlanFlags;
}

/**
 * Runs the `size` command for a caller of the library. It uses the plan next to the topology (`topology.plan.yaml` for
 * `topology.yaml`) if that plan is among the files.
 */
export function size(
  files: readonly InputFile[],
  { flags, ...options }: SizeCommandOptions,
): Result<SizeResult> {
  const proposal = openWithFlags(files, options, flags);
  return proposal.ok ? sizeProposal(proposal.result, options) : proposal;
}

/** Opens the cluster of some files, with the values of the flags in its plan. */
export function openWithFlags(
  files: readonly InputFile[],
  options: AnswerOptions,
  flags: PlanFlags = {},
): Result<Proposal> {
  const opened = openCluster(files, options);
  if (!opened.ok) return opened;
  const unchanged = proposalOf(opened.result.workspace, opened.result.cluster);
  const hasFlags = Object.values(flags).some((text) => text !== undefined);
  return hasFlags ? withFlags(unchanged, flags) : { ok: true, result: unchanged };
}

/** Returns the whole answer of `size` for the proposed cluster. `onStep` gets it early, if remedies must still be tried. */
export function sizeProposal(
  proposal: Proposal,
  options: RemedyOptions & TimeOptions & Pick<SizeCommandOptions, 'onStep'>,
): Result<SizeResult> {
  const answer = sizeWithoutRemedies(proposal, options);
  if (!answer.ok) return answer;
  if (lacksCapacity(answer.result.outcome)) options.onStep?.(undefined, answer.result);
  return { ok: true, result: withRemedies(answer.result, proposal, options) };
}

/** Returns the answer of `size` for the proposed cluster as it is before any remedy is tried. */
export function sizeWithoutRemedies(proposal: Proposal, options: SizeOptions): Result<SizeResult> {
  const { workspace, cluster, plan } = proposal;
  const asOf = plan?.asOf?.value;
  // A slip in the year would otherwise move every deadline without a word.
  const isAhead = asOf !== undefined && options.today !== undefined && asOf > options.today;
  const notes = [
    ...(isAhead ? [message(laterFigures, { day: printDay(asOf) })] : []),
    ...(proposal.lacksDumps ? [withoutDumpsCaveat] : []),
    ...proposal.notes,
  ];
  const { language } = options;
  const sized = () => ({ ok: true, result: sizeDescribed(cluster, plan, language, options) }) as const;
  const answer = answerOn(workspace, cluster, language, sized, { showsAmount: true });
  if (!answer.ok) return answer;
  const warnings = [...(answer.result.warnings ?? []), ...notes.map((note) => render(note, language))];
  const result = warnings.length > 0 ? withFields(answer.result, { warnings }) : answer.result;
  return { ok: true, result };
}

/** Adds the remedies to the result of `size` for the files of a proposal, or else the saving, which is tried when it is read. */
export function withRemedies(result: SizeResult, proposal: Proposal, options: RemedyOptions): SizeResult {
  if (!lacksCapacity(result.outcome))
    return withFields(
      result,
      lazyFields({ saving: () => result.saving ?? toEnd(savingOf(proposal, options)) }),
    );
  return withTriedRemedies(
    result,
    toEnd(remediesOf(withoutDumps(proposal) ?? proposal, options)),
    options.language,
  );
}

/**
 * Gives a result without remedies the headline that `size` has if its order is out of proportion. Only then are the
 * remedies tried.
 */
export function* withProportionateHeadline<Size extends QuickSizeResult>(
  result: Size,
  cluster: Cluster,
  workspace: Workspace,
  { language, today }: RemedyOptions,
): Steps<Size> {
  if (!isOrderOutOfProportion(result)) return result;
  const proposal = proposalOf(workspace, cluster);
  const { tried } = yield* remediesOf(withoutDumps(proposal) ?? proposal, { language, today });
  return withMachinesInHeadline(
    result,
    tried.map(({ remedy }) => remedy),
    language,
  );
}

/** Adds the saving in steps, for a page that shows the needed counts. */
export function* withSaving(
  result: SizeResult,
  cluster: Cluster,
  workspace: Workspace,
  { language, today }: RemedyOptions,
): Steps<SizeResult> {
  if (result.outcome.status !== 'ok') return result;
  return withFields(result, { saving: yield* new WhatIf(workspace, cluster, { language, today }).saving() });
}

/** Adds remedies that were tried already. The result's own reason why nothing helps is kept, because it is more exact. */
export function withTriedRemedies(
  result: SizeResult,
  { tried, ...rest }: Remedies,
  language: Language,
): SizeResult {
  const remedies = tried.map(({ remedy }) => remedy);
  return withFirstRemedyInHeadline(withFields(withFields(rest, result), { remedies }), language);
}

/** Sizes a cluster that was read already. */
export function sizeDescribed(
  cluster: Cluster,
  plan: Plan | undefined,
  language: Language,
  timeOptions: TimeOptions = {},
): SizeResult {
  return sizeCluster(describeCluster(cluster, plan), { ...timeOptions, language });
}
