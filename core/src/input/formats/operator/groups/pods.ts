/** Converts the Pods of a group to instances. */

import type { MapNode } from '../../../../base/text/tree/node';
import { find, mapAt, scalarAt } from '../../../../base/text/tree/walk';
import type { Instance, Label } from '../../../cluster/cluster';
import type { GroupKind } from '../../../schemas/operator/groups';
import { readLabels } from '../../tiup/labels';
import { configTree } from '../config/config';
import { podNames } from '../pod-names';
import { podCount, podsOf } from '../pods';
import { groupContainer, groupDisk, podResources } from '../resources';
import type { GroupObject } from './objects';

/** Returns the Pods of a group. `pods` is its `spec.template.spec`. */
export function readGroupPods(
  group: GroupObject,
  { role, suffix, port }: GroupKind,
  pods: MapNode,
): Instance[] {
  const replicas = scalarAt(mapAt(group.root, 'spec'), 'replicas');
  const configs = groupConfigs(pods, role);
  return podsOf(podNames(group.name, suffix, podCount(replicas)), {
    ...configs,
    role,
    section: sectionOf(group),
    port,
    labels: labelsOf(pods, role === 'tikv' ? configs.config : configs.learnerConfig, role),
    resources: podResources(groupContainer(pods, suffix), groupDisk(pods, role)),
    place: group.root,
    head: replicas ?? scalarAt(mapAt(group.root, 'metadata'), 'name') ?? group.root,
    node: pods,
  });
}

/** Returns a group's configuration, and for TiFlash also its learner's configuration. */
export function groupConfigs(pods: MapNode, role: Instance['role']) {
  return {
    config: configTree(find(pods, 'config')?.value),
    learnerConfig: role === 'tiflash' ? configTree(find(pods, 'proxyConfig')?.value) : undefined,
  };
}

export function sectionOf({ kind, name }: GroupObject): string {
  return `${kind} ${name}`;
}

/** Returns the labels from the template's `server.labels` and from the configuration. */
function labelsOf(pods: MapNode, config: MapNode | undefined, role: Instance['role']): Label[] {
  const own = readLabels(mapAt(pods, 'server'), 'labels', 'store-labels');
  if (role === 'tikv') return [...own, ...readLabels(config, 'server.labels', 'config')];
  return role === 'tiflash' ? [...own, ...readLabels(config, 'server.labels', 'learner-config')] : own;
}
