import { type Language, sanitizeLine } from '#core/base';
import { type Analysis, errorsFirst } from '#core/check';
import { machineSurvival } from '#core/commands';
import { clusterTree, type TreeOptions } from '#core/editor';
import type { Cluster } from '#core/input';
import { type AnswerOutcome, describeCluster, formatOutcome, type Headline, statusMarks } from '#core/model';
import { openIn } from '#core/workspace';
import type { TreeRow } from '../../protocol/clusters';
import type { ReportPlace } from '../../protocol/report-place';
import { rangeIn } from '../convert';
import { keptClusters, namelessKey } from './cache-key';
import { clustersOfDocument } from './document-clusters';
import { RenamedCache } from './renames/renamed-cache';
import { type VerdictJobParams, verdict } from './verdict';

export interface TreeJobParams
  extends VerdictJobParams,
    Pick<TreeOptions, 'down' | 'cutOff' | 'scenarios' | 'takeDowns'> {}

/**
 * Returns the side bar's row for a cluster. A cluster has a survival verdict and a capacity verdict. The row shows the
 * worse one, and its first child shows the other. The remaining children are the failure domains and scenarios.
 */
export function* tree(analysis: Analysis, params: TreeJobParams): Generator<unknown, TreeRow | undefined> {
  const { path } = params;
  const { plans, lines, files } = analysis;
  const cluster = clustersOfDocument(analysis, path)[params.cluster];
  if (cluster === undefined) return undefined;
  // Read the places before the first `yield`. Another job may then analyse a newer text, which changes their offsets.
  const start = rangeIn(path, cluster.place, analysis)?.start ?? { line: 0, character: 0 };
  const children = !openIn(analysis, cluster).ok
    ? []
    : clusterTree(cluster, plans.get(cluster), { ...params, lines, files });
  const overall = yield* verdict(analysis, params, 'simulation');
  if (overall === undefined) return undefined;
  const { status, titles, headline, other, isAboutSurvival } = overall;
  // Without this row, a cluster with guessed zones would look worse than one without any labels.
  const known =
    status === 'unknown' && isAboutSurvival
      ? yield* machineIfSurvived(cluster, analysis, params.language)
      : undefined;
  const verdictRows = [
    ...(other ? [verdictRow(other, other.tab)] : []),
    ...(known ? [verdictRow(known, 'failures')] : []),
  ];
  return {
    kind: 'cluster',
    label: sanitizeLine(cluster.name),
    detail: (titles[0] ?? headline).replace(`${statusMarks[status]} `, ''),
    status,
    verdict: headline,
    at: { path, ...start },
    children: [...verdictRows, ...children],
  };
}

const machineCache = new RenamedCache<AnswerOutcome>(keptClusters);

/** Returns the verdict on the loss of a machine if it is a ✓. */
function* machineIfSurvived(
  cluster: Cluster,
  analysis: Analysis,
  language: Language,
): Generator<unknown, Headline | undefined> {
  const plan = analysis.plans.get(cluster);
  const survival = yield* machineCache.getOrCompute(
    namelessKey(cluster, plan, { language }),
    () => machineSurvival(describeCluster(cluster, plan), language),
    (all) => all,
  );
  const outcome = errorsFirst(survival, cluster, analysis, language);
  return outcome.status === 'ok' ? outcome : undefined;
}

function verdictRow(outcome: Headline, tab: ReportPlace): TreeRow {
  const { status, headline, short: label = headline } = outcome;
  return { kind: 'verdict', label, detail: '', status, verdict: formatOutcome(outcome), tab, children: [] };
}
