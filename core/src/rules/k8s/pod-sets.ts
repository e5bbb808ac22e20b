/** Finds the sets of Pods of a cluster, and the places of their settings. */

import type { MapNode, Place, ScalarNode } from '../../base/text/tree/node';
import { asMap, asScalar, find, resolve } from '../../base/text/tree/walk';
import type { Cluster, Role } from '../../input/cluster/cluster';
import type { PodSet } from '../../input/cluster/pod-set';
import { configTree } from '../../input/formats/operator/config/config';

export function podSetsOf(cluster: Cluster, ...roles: readonly Role[]): readonly PodSet[] {
  const sets = cluster.kubernetes?.podSets ?? [];
  return roles.length === 0 ? sets : sets.filter(({ role }) => roles.includes(role));
}

/** Returns a short place to report a missing setting at: the start of `config`, or else the number of Pods. */
export function configPlace({ pods, countAt }: PodSet): Place {
  const value = resolve(find(pods, 'config')?.value);
  if (value === undefined) return countAt;
  const first = value.kind === 'scalar' ? configTree(value)?.pairs[0] : asMap(value)?.pairs[0];
  return first?.key ?? (value.to > value.from && !/\n/.test(textAt(value)) ? value : countAt);
}

function textAt({ block, from, to }: Place): string {
  return block.text.slice(from, to);
}

/** Returns every value of a setting, on the components and on their `spec`. Template placeholders are skipped. */
export function settingPlaces(cluster: Cluster, key: string): readonly ScalarNode[] {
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
