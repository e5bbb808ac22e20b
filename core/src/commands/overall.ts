/**
 * Computes the overall verdict on a cluster. It appears in the first lens, the side bar and the report's overview. A
 * verdict's `topic` names the part of the report with the details.
 */

import { lacksCapacity } from '../answers/conditions/shortage';
import { unreadForCounts } from '../answers/conditions/unread';
import { judgedOutcome } from '../answers/objectives/judgement';
import { judgingObjectives, type NamedObjectiveJudgement } from '../answers/objectives/objectives';
import { sizingVerdict } from '../answers/size/quick-size';
import { asStated, provenOf } from '../answers/size/schedule/expected';
import { survivalOutcome } from '../answers/survive/survive';
import { syntaxRefusal } from '../base/findings/broken-text';
import type { Finding } from '../base/findings/finding';
import { type Language, type Message, message, tr } from '../base/messages/message';
import { rendered } from '../base/messages/rendered';
import { printDuration } from '../base/units/print';
import { clusterErrors } from '../check/analyse';
import { errorsFirst } from '../check/errors-first';
import { namedAsBase } from '../check/overlay-verdict';
import { refusesCluster } from '../check/refusals';
import type { Cluster } from '../input/cluster/cluster';
import { filesOf } from '../input/cluster/described-in';
import type { Description } from '../model/description/describe';
import {
  type AnswerOutcome,
  type ConditionName,
  type Headline,
  headlineOf,
  markOf,
  type OutcomeStatus,
} from '../model/results/outcome';
import type { ObjectiveVerdict, OverallVerdict } from '../model/results/report';
import { isWorse, trouble, verdictOf } from '../model/results/verdict';
import { missedOnSameLine } from '../rules/judged-objectives';
import { failsToBuild, unappliedKey } from '../workspace/kustomize/doubts';
import { isPlanName } from '../workspace/neighbours';
import { type UnreadFile, unreadHeadlines } from '../workspace/record/entry';
import { unreadFiles } from '../workspace/record/record';
import { templateIn, templateRefusal } from '../workspace/unfilled';
import type { Workspace } from '../workspace/workspace';

const messages = {
  error: { ...tr('The files have 1 error'), short: tr('1 error to fix first') },
  errors: { ...tr('The files have {count} errors'), short: tr('{count} errors to fix first') },
  unusable: tr('The files cannot be used'),
  withGoal: tr('{said}. The goal is {goal}'),
  byEstimate: {
    ...tr('By an estimate, capacity runs short. {why}'),
    short: tr('By an estimate, capacity runs short'),
  },
  runsShort: {
    ...tr('Enough today, but capacity runs short. {why}'),
    short: tr('Enough today, but capacity runs short'),
  },
};

/** The verdicts that make up the overall verdict. None of them considers errors in the files. */
export interface VerdictParts {
  readonly survival: AnswerOutcome;
  /** The verdict on capacity. Undefined if the plan has no workload and `size` has no warning. */
  readonly capacity: Headline | undefined;
  /** True if `size` finds a shortage. Its mark may still be unknown, for example because zones are guessed. */
  readonly hasShortage: boolean;
  readonly objectives: readonly ObjectiveVerdict[];
}

/**
 * Returns the worst of the verdicts on survival, capacity, the objectives and the errors of `check`. Of equally bad
 * verdicts, the earliest in that list wins.
 */
export function overallVerdict(
  parts: VerdictParts,
  cluster: Cluster,
  workspace: Workspace,
  language: Language,
): OverallVerdict {
  const survival = errorsFirst(parts.survival, cluster, workspace, language, {
    further: furtherConditions(parts),
  });
  const errorCount = clusterErrors(cluster, workspace).length;
  const isRead = unreadFiles(cluster, workspace).length === 0;
  const isRefused = markOf({ outcome: survival }, 'files') === 'failed';
  const broken = brokenRelatedFile(cluster, workspace);
  const errors = message(errorCount === 1 ? messages.error : messages.errors, { count: errorCount });
  // Objectives are ignored if the files have errors, because their verdicts would be unreliable.
  const otherVerdicts: OverallVerdict[] = [
    ...(broken ? [filesVerdict('failed', unreadHeadlines(broken)[0], language)] : []),
    ...(parts.capacity ? [{ ...parts.capacity, topic: 'capacity' as const }] : []),
    ...(isRead && errorCount === 0 ? parts.objectives : []),
    ...(isRead && errorCount > 0 && !isRefused ? [filesVerdict('failed', errors, language)] : []),
  ];
  // If both only lack the size of the disks, the verdict on capacity says more: which size is needed.
  const namesNeededDisk = (verdict: OverallVerdict, worst: OverallVerdict) =>
    verdict.status === 'unknown' &&
    worst.status === 'unknown' &&
    verdict.decidedBy === 'disks' &&
    worst.decidedBy === 'repair';
  // A key of an overlay that is not applied leaves every failure open.
  const isOpen = unappliedKey(cluster, workspace) !== undefined;
  const { status, headline, short, decidedBy, guess, topic } = otherVerdicts.reduce(
    (worst, verdict) =>
      !isOpen && (isWorse(verdict.status, worst.status) || namesNeededDisk(verdict, worst))
        ? namedAsBase(verdict, cluster, workspace, language)
        : worst,
    { ...survival, topic: survival.decidedBy === 'files' ? 'findings' : 'failures' },
  );
  return {
    status,
    headline,
    ...(short !== undefined && { short }),
    ...(decidedBy && { decidedBy }),
    ...(guess && { guess }),
    topic,
  };
}

/** A cluster with its main file. `cluster` is undefined if none could be read from that file. */
export interface FoundCluster {
  readonly cluster: Cluster | undefined;
  readonly path: string;
}

/**
 * Returns the verdict on a cluster that cannot be modelled. It is ✕ if one of the cluster's own files is unreadable or
 * refused. A template, a part of a cluster and a cluster above a limit are only unknown.
 */
export function unusableVerdict(
  found: FoundCluster,
  workspace: Workspace,
  language: Language,
): OverallVerdict {
  return filesVerdict(
    isBroken(found, workspace) ? 'failed' : 'unknown',
    message(messages.unusable),
    language,
  );
}

function isBroken({ cluster, path }: FoundCluster, workspace: Workspace): boolean {
  const fails = failsToBuild(cluster?.overlay?.path ?? path, workspace);
  if (fails || (fails === false && cluster === undefined)) return fails;
  const paths = cluster ? filesOf(cluster) : [path];
  const files = workspace.files.filter((file) => paths.includes(file.path));
  if (cluster === undefined) return !files.some((file) => file.foundAs === 'stray' || templateIn(file));
  if (brokenRelatedFile(cluster, workspace)) return true;
  // The placeholders of a template may be the cause of its errors.
  if (templateRefusal(cluster, workspace)) return false;
  if (syntaxRefusal(files)) return true;
  // Another manifest or a patch may add what Kubernetes misses in a part of a cluster, but it cannot mend the YAML.
  const isFinal = ({ code }: Finding) => !cluster.kubernetes || code.startsWith('yaml/');
  return (
    cluster.fragment &&
    clusterErrors(cluster, workspace).some((error) => isFinal(error) && refusesCluster(error, cluster))
  );
}

/** Returns the cluster's plan file if it cannot be read, or another unread file for which `check` reports an error. */
export function brokenRelatedFile(cluster: Cluster, workspace: Workspace): UnreadFile | undefined {
  return unreadFiles(cluster, workspace).find(
    ({ path, use, doubt: { finding } }) =>
      use === 'not-understood' && finding && (finding.severity === 'error' || isPlanName(path)),
  );
}

function filesVerdict(status: OutcomeStatus, headline: Message, language: Language): OverallVerdict {
  return {
    ...rendered<Headline>(headlineOf(status, headline), language),
    decidedBy: 'files',
    topic: 'findings',
  };
}

/** Returns the conditions that the overall verdict covers besides those of survival. */
export function furtherConditions({ capacity, objectives }: VerdictParts): ConditionName[] {
  return [
    // The lenses, the report and a comparison show the waits beside this verdict.
    'waits',
    ...(capacity ? (['nodes'] as const) : []),
    ...objectives.map(({ key }) => `objectives.${key}` as const),
  ];
}

/**
 * Computes the parts of the verdict without full reports. The depth `sample` is faster, because it runs no simulation
 * for the recovery time (`objectives.rto`). A caller that has sized the cluster already passes that answer as `size`.
 */
export function* judgingParts(
  described: Description,
  depth: 'sample' | 'simulation',
  options: { readonly language: Language; readonly today?: string | undefined },
  size?: { readonly outcome: AnswerOutcome },
): Generator<unknown, VerdictParts> {
  const { language } = options;
  // An expected amount proves no failure, so only the verdict on capacity uses it.
  const stated = provenOf(described);
  const survival = yield* survivalOutcome(stated, language);
  const { outcome } = size ?? (yield* sizingVerdict(described, options));
  const currentMonth = 0;
  const judgements = yield* judgingObjectives(stated, currentMonth, { depth });
  return {
    survival,
    capacity: capacityVerdict(described, outcome),
    hasShortage: lacksCapacity(outcome),
    objectives: judgements.map((judgement) => objectiveVerdict(described, judgement, survival, language)),
  };
}

/**
 * Returns the verdict on the loss of a machine, which may be known although that on a zone is not. Like the parts of
 * the overall verdict, it does not consider errors in the files.
 */
export function machineSurvival(
  described: Description,
  language: Language,
): Generator<unknown, AnswerOutcome> {
  return survivalOutcome(provenOf(described), language, 'machine');
}

/**
 * Returns the capacity part of the overall verdict. Without a workload, an unknown capacity is normal and is left out,
 * unless one of its conditions has a warning.
 */
function capacityVerdict({ demand }: Description, outcome: AnswerOutcome): Headline | undefined {
  const { knowsData, knowsQueries } = demand.subject.workload;
  if (knowsData || knowsQueries || unreadForCounts(demand.subject.plan) || outcome.status !== 'unknown')
    return outcome;
  const warning = outcome.conditions.find(({ status }) => status === 'warning');
  return warning?.reason === undefined
    ? undefined
    : { status: 'warning', headline: warning.reason, decidedBy: warning.what };
}

/** Returns the verdict on one objective. If `objectives.survive` is met, its verdict is normally `survival`. */
export function objectiveVerdict(
  described: Description,
  judgement: NamedObjectiveJudgement,
  survival: AnswerOutcome,
  language: Language,
): ObjectiveVerdict {
  const { plan } = described.demand.subject;
  const { objective: key, status, message: judgementText } = judgement;
  // An objective may be met today, while `check` reports that growth or missing headroom will break it. It then gets a
  // warning.
  const laterMiss = missedOnSameLine(described, judgement);
  if (laterMiss !== undefined) {
    const why = laterMiss.message;
    const isEstimate = asStated(described) !== undefined;
    const summary = isEstimate ? messages.byEstimate : messages.runsShort;
    // A reserve that is missing today must not be called enough.
    const hasSummary = laterMiss.cause === 'capacity' && (isEstimate || laterMiss.isLater);
    const capacitySummary = hasSummary ? [message(summary, { why })] : [];
    const outcome = verdictOf(
      [{ what: `objectives.${key}`, trouble: trouble('warning', why, ...capacitySummary) }],
      [],
    );
    const sentence = capacitySummary[0] ?? why;
    return rendered<ObjectiveVerdict>({ ...outcome, key, topic: 'capacity', sentence }, language);
  }
  if (key === 'survive' && status === 'met' && plan?.objectives.survive?.unit !== 'nothing')
    return { ...survival, key, topic: 'failures', sentence: survival.headline };
  const topic = ['survive', 'rpo', 'rto'].includes(key) ? 'failures' : 'capacity';
  const goalMs = key === 'rto' && status === 'met' ? plan?.objectives.rto?.value.mid : undefined;
  const sentence = goalMs
    ? message(messages.withGoal, { said: judgementText, goal: printDuration(goalMs) })
    : judgementText;
  return rendered<ObjectiveVerdict>({ ...judgedOutcome(judgement, key), key, topic, sentence }, language);
}
