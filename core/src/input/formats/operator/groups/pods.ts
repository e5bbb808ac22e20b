/** Converts a group of TiDB Operator v2, such as a TiKVGroup, to one instance for each of its Pods. */

import type { MapNode } from '../../../../base/text/tree/node';
import { find, mapAt, scalarAt } from '../../../../base/text/tree/walk';
import type { Instance, Label } from '../../../cluster/cluster';
import type { Container } from '../../../cluster/pod-set';
import type { GroupKind } from '../../../schemas/operator/groups';
import { withDirCapacities } from '../../tiflash-capacity';
import { readLabels } from '../../tiup/labels';
import { configTree } from '../config/config';
import { integerAt } from '../decode';
import { podNames } from '../pod/pod-names';
import { podCount, podsOf } from '../pods';
import { groupDisk, podResources, podThrottles } from '../resources';
import type { GroupObject } from './objects';

/** Returns the Pods of a group. `podSpec` is the group's `spec.template.spec`. */
export function readGroupPods(
  group: GroupObject,
  { role, suffix, port }: GroupKind,
  podSpec: MapNode,
  container: Container,
): Instance[] {
  const replicas = scalarAt(mapAt(group.root, 'spec'), 'replicas');
  const configs = groupConfigs(podSpec, role);
  return podsOf(podNames(group.name, suffix, podCount(replicas)), {
    ...configs,
    role,
    section: sectionOf(group),
    port: (role === 'pd' && integerAt(mapAt(podSpec, 'server', 'ports', 'client'), 'port')) || port,
    labels: labelsOf(podSpec, role === 'tikv' ? configs.config : configs.learnerConfig, role),
    resources: withDirCapacities(
      role,
      configs.config,
      podResources(container, groupDisk(podSpec, role), podThrottles(podSpec, role, suffix, configs.config)),
    ),
    place: group.root,
    // `head` is the place at which findings about a Pod are shown.
    head: replicas ?? scalarAt(mapAt(group.root, 'metadata'), 'name') ?? group.root,
    node: podSpec,
  });
}

/** Returns a group's configuration. For TiFlash, `learnerConfig` is the configuration of its embedded TiKV. */
export function groupConfigs(podSpec: MapNode, role: Instance['role']) {
  return {
    config: configTree(find(podSpec, 'config')?.value),
    learnerConfig: role === 'tiflash' ? configTree(find(podSpec, 'proxyConfig')?.value) : undefined,
  };
}

/** Returns the name by which messages refer to a group's part of the file. */
export function sectionOf({ kind, name }: GroupObject): string {
  return `${kind} ${name}`;
}

/** Returns the store labels from the template's `server.labels`, and from the same key in `config`. */
function labelsOf(podSpec: MapNode, config: MapNode | undefined, role: Instance['role']): Label[] {
  const templateLabels = readLabels(mapAt(podSpec, 'server'), 'labels', 'store-labels');
  if (role === 'tikv') return [...templateLabels, ...readLabels(config, 'server.labels', 'config')];
  return role === 'tiflash'
    ? [...templateLabels, ...readLabels(config, 'server.labels', 'learner-config')]
    : templateLabels;
}
