/** The Pods of a group as instances of the model. */

import type { MapNode } from '../../../../base/text/tree/node';
import { asScalar, find, mapAt, scalarAt } from '../../../../base/text/tree/walk';
import type { Instance, Label } from '../../../cluster/cluster';
import { byDefault } from '../../../cluster/source';
import type { GroupKind } from '../../../schemas/operator/groups';
import { readLabels } from '../../tiup/labels';
import { configTree } from '../config/config';
import { modeOf, podCount } from '../pods';
import { groupContainer, groupDisk, podResources } from '../resources';
import type { GroupObject } from './objects';

/** One instance a replica; `pods` is the group's `spec.template.spec`. */
export function readGroupPods(group: GroupObject, kind: GroupKind, pods: MapNode): Instance[] {
  const { role, suffix, port } = kind;
  const spec = mapAt(group.root, 'spec');
  const replicas = scalarAt(spec, 'replicas');
  const { config, learnerConfig } = groupConfigs(pods, role);
  const mode = role === 'tiflash' ? modeOf(config) : undefined;
  const labels = labelsOf(pods, role === 'tikv' ? config : learnerConfig, role);
  const resources = podResources(groupContainer(pods, suffix), groupDisk(pods, role));
  const name = find(mapAt(group.root, 'metadata'), 'name');
  return Array.from({ length: podCount(replicas) }, (_, ordinal) => {
    const id = `${group.name}-${suffix}-${ordinal}`;
    return {
      role,
      section: sectionOf(group),
      id,
      host: undefined,
      port: byDefault(port),
      ...(role === 'pd' ? { name: { value: id, origin: 'derived' } as const } : {}),
      labels,
      misplacedLabels: [],
      ...(mode === undefined ? {} : { tiflashMode: mode }),
      resources,
      place: group.root,
      head: replicas ?? asScalar(name?.value) ?? group.root,
      node: pods,
      config,
      ...(learnerConfig === undefined ? {} : { learnerConfig }),
    };
  });
}

/** TiFlash has two texts: its own, and its learner's. */
export function groupConfigs(pods: MapNode, role: Instance['role']) {
  return {
    config: configTree(find(pods, 'config')?.value),
    learnerConfig: role === 'tiflash' ? configTree(find(pods, 'proxyConfig')?.value) : undefined,
  };
}

export function sectionOf({ kind, name }: GroupObject): string {
  return `${kind} ${name}`;
}

/** `server.labels` of the template, and those that the configuration has of itself. */
function labelsOf(pods: MapNode, config: MapNode | undefined, role: Instance['role']): Label[] {
  const own = readLabels(mapAt(pods, 'server'), 'labels', 'store-labels');
  if (role === 'tikv') return [...own, ...readLabels(config, 'server.labels', 'config')];
  return role === 'tiflash' ? [...own, ...readLabels(config, 'server.labels', 'learner-config')] : own;
}
