/**
 * Finds a cluster's sets of Pods, and the places of their settings. In a `PodSet`, `pods` is the YAML map that
 * describes the Pods, such as `spec.tikv`, and `spec` is the enclosing map.
 */

import type { MapNode, Place, ScalarNode } from '../../base/text/tree/node';
import { asMap, asScalar, find, resolve } from '../../base/text/tree/walk';
import type { Cluster, Role } from '../../input/cluster/cluster';
import type { PodSet } from '../../input/cluster/pod-set';
import { configTree } from '../../input/formats/operator/config/config';

/** Returns the sets with one of these roles, or all sets if no role is given. */
export function podSetsOf(cluster: Cluster, ...roles: readonly Role[]): readonly PodSet[] {
  const sets = cluster.kubernetes?.podSets ?? [];
  return roles.length === 0 ? sets : sets.filter(({ role }) => roles.includes(role));
}

/**
 * Returns a short place at which to report a missing setting. It is the first of these that exists:
 * - the first key in `config`;
 * - the value of `config`, if it is on one line;
 * - the number of Pods.
 */
export function configPlace({ pods, countAt }: PodSet): Place {
  const config = resolve(find(pods, 'config')?.value);
  if (config === undefined) return countAt;
  // A scalar holds the configuration as TOML, which `configTree` parses.
  const firstPair = config.kind === 'scalar' ? configTree(config)?.pairs[0] : asMap(config)?.pairs[0];
  return firstPair?.key ?? (config.to > config.from && !/\n/.test(sourceTextAt(config)) ? config : countAt);
}

function sourceTextAt({ block, from, to }: Place): string {
  return block.text.slice(from, to);
}

/** Returns every value that a setting has in the `pods` or the `spec` of any set. Template placeholders are skipped. */
export function podSettingValues(cluster: Cluster, key: string): readonly ScalarNode[] {
  const maps = new Set<MapNode>(podSetsOf(cluster).flatMap(({ pods, spec }) => [spec, pods]));
  return [...maps].flatMap((map) => {
    const scalar = asScalar(find(map, key)?.value);
    return scalar === undefined || scalar.template ? [] : [scalar];
  });
}

/** Returns a setting of these Pods: the component's own value, or else the cluster's. */
export function podSetting({ pods, spec }: PodSet, key: string): ScalarNode | undefined {
  return asScalar((find(pods, key) ?? find(spec, key))?.value);
}
