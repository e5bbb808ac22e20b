import type { Finding } from '#core/base/findings/finding';
import type { Cluster } from '#core/input/cluster/cluster';
import { runRulesOn } from '#core/rules/run';

/** Runs every rule over every cluster, without plans. */
export function runRules(clusters: readonly Cluster[]): Finding[] {
  return clusters.flatMap((cluster) => runRulesOn(cluster, { clusters }));
}
