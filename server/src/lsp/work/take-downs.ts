import { judgingTakeDowns, type TakeDown } from '#core/answers';
import type { Analysis } from '#core/check';
import { describeCluster, resolveFailure } from '#core/model';
import { openIn, unreadParts } from '#core/workspace';
import { isLink } from '../../protocol/run-name';
import { keptClusters, namelessKey } from './cache-key';
import { clustersOfDocument } from './document-clusters';
import { RenamedCache } from './renames/renamed-cache';
import type { VerdictJobParams } from './verdict';

export interface TakeDownsJobParams extends VerdictJobParams {
  /** The failure domains that are down in the editor's current simulation, in the syntax of `--fail`. */
  readonly fail: readonly string[];
}

type TakeDownsByNodeId = ReadonlyMap<string, TakeDown>;

const takeDownCache = new RenamedCache<TakeDownsByNodeId>(keptClusters);

/**
 * Returns whether each machine can be taken down now, by node id. Returns an empty map if a file was not fully read, or
 * if a link is cut, because the answer would then overlook the cut.
 */
export function* takeDowns(
  analysis: Analysis,
  params: TakeDownsJobParams,
): Generator<unknown, TakeDownsByNodeId> {
  const { path, language, fail } = params;
  const cluster = clustersOfDocument(analysis, path)[params.cluster];
  if (cluster === undefined || cluster.fragment || cluster.kind === 'tiup-scale-out') return new Map();
  if (!openIn(analysis, cluster).ok || unreadParts(cluster, analysis).length > 0) return new Map();
  if (fail.some(isLink)) return new Map();
  const plan = analysis.plans.get(cluster);
  return yield* takeDownCache.getOrCompute(
    namelessKey(cluster, plan, { language, fail }),
    () => {
      const described = describeCluster(cluster, plan);
      const resolvedFailures = fail.map((failurePath) => resolveFailure(described, failurePath));
      const downDomains = resolvedFailures.flatMap((domains) => (domains.ok ? domains.result : []));
      return judgingTakeDowns(described, downDomains, language);
    },
    (all) => all,
  );
}
