import { figureDaysOf } from '../answers/conditions/figure-days';
import { atMeasuredQps, measuredLoadCheck } from '../answers/conditions/measured-load';
import { unreadForSafety } from '../answers/conditions/unread';
import { asStated } from '../answers/size/schedule/expected';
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
import type { AnswerOutcome } from '../model/results/outcome';
import type { SurviveResult } from '../model/results/results';
import type { Safety } from '../model/results/safety';
import { isWorse, trouble, withCheck } from '../model/results/verdict';
import type { InputFile } from '../workspace/files';
import type { OpenedCluster } from '../workspace/proposal/proposal';
import type { UnreadFile } from '../workspace/record/entry';
import { ignoredValues } from '../workspace/record/plan-values';
import { recordOf, unreadFiles } from '../workspace/record/record';
import { unappliedPatches } from '../workspace/unapplied-patches';
import { type AnswerOptions, answerFrom } from './answer';

const messages = {
  unread: tr('{path} cannot be fully read'),
  unreadValue: tr('{key} in the plan file cannot be read'),
  ignored: tr('{key} on line {line} of the plan file is ignored'),
  byEstimate: tr('Measure again. By an estimate for today: {harm}'),
  measure: tr('Measure again: the load that is expected today does not survive a failure'),
  higherQps: tr('the measured QPS is above workload.qps, and would overload the other nodes'),
  patches: tr('its Kustomize patches are not applied'),
};

type Options = SurvivalOptions & SafetyRequest & AnswerOptions;

/** Runs the library's `survive`: which failures one cluster survives. Returns a problem for unusable input. */
export function survive(files: readonly InputFile[], options: Options): Result<SurviveResult> {
  return answerFrom(
    files,
    options,
    (cluster, plan, workspace) => {
      const refusal = unreadFiles(cluster, workspace).find(({ doubt }) => doubt.refuses === 'require');
      if (refusal !== undefined && options.require !== undefined)
        return { ok: false, problem: refusal.reason };
      const answer = withMeasuredQps(
        surviveOn(cluster, plan, options),
        describeCluster(cluster, plan),
        options,
      );
      const { safety: judged } = answer.ok ? answer.result : {};
      const doubt = judged && doubtAbout(judged, { cluster, plan, workspace }, files, options);
      if (!answer.ok || judged === undefined || doubt === undefined) return answer;
      const safety = rendered<Safety>(withDoubt(judged, doubt), options.language);
      return { ok: true, result: withFields(answer.result, { safety }) };
    },
    { further: isAboutLinks(options) ? ['waits'] : [] },
  );
}

const isAboutLinks = ({ require: level }: Options) => level?.toLowerCase() === 'link';

function surviveOn(cluster: Cluster, plan: Plan | undefined, options: Options): Result<SurviveResult> {
  const described = describeCluster(cluster, plan);
  const answer = surviveDescribed(described, options);
  const stated = answer.ok && isUnsafe(answer.result) ? asStated(described) : undefined;
  const proved = stated && surviveDescribed(stated, options);
  if (!answer.ok || !proved?.ok || isUnsafe(proved.result)) return answer;
  // An expected amount proves nothing, so the figures give the answer, and the estimate only warns.
  const warning = message(messages.byEstimate, { harm: answer.result.outcome.headline });
  const check = { what: 'load', trouble: trouble('warning', warning, message(messages.measure)) } as const;
  const outcome = rendered<AnswerOutcome>(withCheck(proved.result.outcome, check, true), options.language);
  const days = figureDaysOf(cluster, stated?.source.plan);
  return { ok: true, result: withFields(proved.result, { outcome, ...days }) };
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

/** Returns a clause on what the files leave open, unless the answer is the same whichever way that turns out. */
function doubtAbout(
  { answer }: Safety,
  { cluster, plan, workspace }: OpenedCluster,
  files: readonly InputFile[],
  options: Options,
): Message | undefined {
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
  if (answer === 'unknown') return undefined;
  const open = unread.find((file) => !isSettled(file));
  if (open !== undefined) return open.doubt.clause ?? message(messages.unread, { path: open.path });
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
  return unappliedPatches(cluster, workspace).length > 0 ? message(messages.patches) : undefined;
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
