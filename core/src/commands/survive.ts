import { atMeasuredQps, measuredLoadCheck } from '../answers/conditions/measured-load';
import { unreadForSafety } from '../answers/conditions/unread';
import { type SafetyRequest, safetyQuestion } from '../answers/survive/question';
import { withDoubt } from '../answers/survive/safety';
import { type SurvivalOptions, surviving } from '../answers/survive/survive';
import { withFields } from '../base/collections/lazy-fields';
import { type Message, message, tr } from '../base/messages/message';
import { rendered } from '../base/messages/rendered';
import type { Result } from '../base/result';
import { toEnd } from '../base/steps';
import { withNodesDown } from '../input/cluster/as-running';
import type { Cluster } from '../input/cluster/cluster';
import type { Plan } from '../input/formats/plan/plan';
import { type Description, describeCluster } from '../model/description/describe';
import { type AnswerOutcome, markOf } from '../model/results/outcome';
import type { SurviveResult } from '../model/results/results';
import type { Safety } from '../model/results/safety';
import { isWorse, withCheck } from '../model/results/verdict';
import type { InputFile } from '../workspace/files';
import { differingOverlays, leftOutOf, unappliedKey } from '../workspace/kustomize/doubts';
import { open } from '../workspace/open';
import type { OpenedCluster } from '../workspace/proposal/proposal';
import type { UnreadFile } from '../workspace/record/entry';
import { ignoredValues } from '../workspace/record/plan-values';
import { recordOf, unreadFiles } from '../workspace/record/record';
import { type AnswerOptions, answerOn } from './answer';
import { withProvenFailure } from './by-estimate';

const messages = {
  unread: tr('{path} cannot be fully read'),
  unreadValue: tr('{key} in the plan file cannot be read'),
  ignored: tr('{key} on line {line} of the plan file is ignored'),
  faultyFiles: tr('its files have a fault'),
  higherQps: tr('the measured QPS is above workload.qps, and would overload the other nodes'),
  patches: tr('a part of its overlay is not applied'),
  base: tr('its overlays change it'),
};

type Options = SurvivalOptions & SafetyRequest & AnswerOptions;

/** Runs the library's `survive`: which failures one cluster survives. Returns a problem for unusable input. */
export function survive(files: readonly InputFile[], options: Options): Result<SurviveResult> {
  const opened = open(files, options).proposal;
  if (!opened.ok) return opened;
  return withProvenFailure(
    opened.result,
    options.language,
    (one) => surviveOpened(one, files, options),
    isUnsafe,
  );
}

function surviveOpened(
  opened: OpenedCluster,
  files: readonly InputFile[],
  options: Options,
): Result<SurviveResult> {
  const { cluster, plan, workspace } = opened;
  const refusal = unreadFiles(cluster, workspace).find(({ doubt }) => doubt.refuses === 'require');
  const described = describeCluster(cluster, plan);
  const judged: Result<SurviveResult> =
    refusal !== undefined && options.require !== undefined
      ? { ok: false, problem: refusal.reason }
      : withMeasuredQps(surviveDescribed(described, options), described, options);
  const { safety: own } = judged.ok ? judged.result : {};
  const unsettled = own ? unsettledFiles(own, opened, files, options) : [];
  const doubt = own && doubtAbout(own, opened, unsettled, options);
  const answer = answerOn(workspace, cluster, options.language, () => judged, {
    // A gate keeps its ✓ if the loss is safe however a doubt turns out.
    ...(own?.answer === 'safe' &&
      options.require !== undefined &&
      !doubt && {
        unread: [],
        ignored: ignoredValues(cluster, workspace).map((value) =>
          value.key === 'workload.zone' ? { use: 'doubted', ...value } : value,
        ),
      }),
    further: isAboutLinks(options) ? ['waits'] : [],
  });
  if (!answer.ok || own === undefined) return answer;
  // A script reads `safety`, so it follows a mark that the files have changed.
  const isDoubted =
    own.answer === 'safe' &&
    options.require !== undefined &&
    isWorse(markOf(answer.result, 'files') ?? 'ok', 'warning');
  const cause = doubt ?? (isDoubted ? message(messages.faultyFiles) : undefined);
  if (cause === undefined) return answer;
  const safety = rendered<Safety>(withDoubt(own, cause), options.language);
  return { ok: true, result: withFields(answer.result, { safety }) };
}

const isAboutLinks = ({ require: level }: Options) => level?.toLowerCase() === 'link';

function surviveOn(cluster: Cluster, plan: Plan | undefined, options: Options): Result<SurviveResult> {
  return surviveDescribed(describeCluster(cluster, plan), options);
}

/** Adds a warning, and withdraws “safe”, if a loss does harm only at the measured QPS. */
function withMeasuredQps(
  answer: Result<SurviveResult>,
  described: Description,
  { onStep: _, ...options }: Options,
): Result<SurviveResult> {
  const measured = answer.ok && !isUnsafe(answer.result) ? atMeasuredQps(described) : undefined;
  const other = measured && surviveDescribed(measured, options);
  if (!answer.ok || !other?.ok) return answer;
  const [{ outcome, safety }, { outcome: atMeasured }] = [answer.result, other.result];
  if (!isUnsafe(other.result) && !isWorse(atMeasured.status, outcome.status)) return answer;
  const check = measuredLoadCheck(described.source.plan, [atMeasured.headline]);
  const doubted = safety && isUnsafe(other.result) && withDoubt(safety, message(messages.higherQps));
  const fields = {
    outcome: rendered<AnswerOutcome>(withCheck(outcome, check, true), options.language),
    ...(doubted && { safety: rendered<Safety>(doubted, options.language) }),
  };
  return { ok: true, result: withFields(answer.result, fields) };
}

function isUnsafe({ outcome, safety }: SurviveResult): boolean {
  return safety ? safety.answer !== 'safe' : outcome.status === 'failed';
}

function surviveDescribed(described: Description, options: Options): Result<SurviveResult> {
  // The safety question asks whether the cluster survives the loss of one more failure domain. `options.require`
  // names the level of that domain, and `options.down` lists the domains that are already lost.
  const hasSafetyQuestion = options.require !== undefined || (options.down ?? []).length > 0;
  const question = hasSafetyQuestion ? safetyQuestion(described, options, { takesLinks: true }) : undefined;
  if (question?.ok === false) return question;
  return { ok: true, result: toEnd(surviving(described, options, question?.result), options.onStep) };
}

/** Each contradiction doubles the work, so a folder with more is not worked through. */
const maxContradictions = 2;

/** Each site at which the application may run repeats the work too. */
const maxSites = 12;

/** Returns the unread files, without those for which the answer is the same whichever way their doubt turns out. */
function unsettledFiles(
  { answer }: Safety,
  { cluster, plan, workspace }: OpenedCluster,
  files: readonly InputFile[],
  options: Options,
): UnreadFile[] {
  const unread = unreadFiles(cluster, workspace);
  const isSame = (other: Result<SurviveResult>) => other.ok && other.result.safety?.answer === answer;
  const isSettled = ({ doubt: { rivals, perhapsDown, mayHideSurvival } }: UnreadFile) => {
    if (answer !== 'safe' && !mayHideSurvival) return true;
    if (perhapsDown) return isSame(surviveOn(withNodesDown(cluster, perhapsDown), plan, options));
    const without = (rival: string) =>
      survive(
        files.filter(({ path }) => path !== rival),
        options,
      );
    return unread.length <= maxContradictions && rivals?.every((rival) => isSame(without(rival))) === true;
  };
  return answer === 'unknown' ? [] : unread.filter((file) => !isSettled(file));
}

/** Returns a clause on what the files leave open. */
function doubtAbout(
  { answer }: Safety,
  { cluster, plan, workspace }: OpenedCluster,
  [unread]: readonly UnreadFile[],
  options: Options,
): Message | undefined {
  if (unread !== undefined) return unread.doubt.clause ?? message(messages.unread, { path: unread.path });
  if (unappliedKey(cluster, workspace) !== undefined) return message(messages.patches);
  if (answer !== 'safe') return undefined;
  const broken = recordOf(cluster, workspace).find(({ use }) => use === 'not-understood');
  if (broken !== undefined) return message(messages.unread, { path: broken.path });
  const unreadValue = unreadForSafety(plan);
  if (unreadValue !== undefined) return message(messages.unreadValue, { key: unreadValue.key });
  const ignored = ignoredValues(cluster, workspace).find(({ key, decides, use }) => {
    if (key !== 'workload.zone') return key === 'network.links' && isAboutLinks(options);
    const matters = use === undefined && (decides === 'application' || isAboutLinks(options));
    return matters && !isSafeFromEverySite(cluster, plan, options);
  });
  if (ignored !== undefined) return message(messages.ignored, { key: ignored.key, line: ignored.line });
  if (leftOutOf(cluster, workspace).length > 0) return message(messages.patches);
  return differingOverlays(cluster, workspace).length > 0 ? message(messages.base) : undefined;
}

/** Returns true if the answer is “safe” wherever the application runs. */
function isSafeFromEverySite(cluster: Cluster, plan: Plan | undefined, options: Options): boolean {
  const { all: sites } = describeCluster(cluster, plan).network.sites;
  if (plan === undefined || sites.length > maxSites) return false;
  return sites.every(({ name }) => {
    const workload = { ...plan.workload, zone: { value: name, origin: 'derived' } } as const;
    const answer = surviveOn(cluster, { ...plan, workload }, options);
    return answer.ok && !isUnsafe(answer.result);
  });
}
