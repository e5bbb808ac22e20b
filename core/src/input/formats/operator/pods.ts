/** Converts the Pods of a component to instances. */

import { limits } from '../../../base/text/tree/limits';
import type { MapNode, Pair, ScalarNode, YamlNode } from '../../../base/text/tree/node';
import { asMap, find, scalarAt } from '../../../base/text/tree/walk';
import type { Instance, Role } from '../../cluster/cluster';
import type { Label } from '../../cluster/label';
import type { PodSet } from '../../cluster/pod-set';
import { byDefault } from '../../cluster/source';
import { configComponents } from '../../schemas/config/catalogue';
import { tiflashModeIn } from '../tiflash-mode';
import { readLabels } from '../tiup/labels';
import { configTree } from './config/config';
import { keptConfig } from './config/dropped';
import { decodeReplicas } from './decode';
import { podNames } from './pod-names';
import { componentContainer, componentDisk, podResources } from './resources';

/** What all Pods of a component, a group or a TidbMonitor have in common. */
export type PodTemplate = Pick<Instance, 'role' | 'resources' | 'place' | 'head' | 'node'> &
  Partial<Configs> & {
    readonly section: string;
    readonly port: number;
    readonly labels: readonly Label[];
  };

/** TiFlash has two configurations: its own, and that of its learner. */
export type Configs = Pick<PodSet, 'config' | 'learnerConfig'>;

/** Returns an instance for each name. It has no host, because Kubernetes chooses the Node later. */
export function podsOf(
  ids: readonly string[],
  { port, config, learnerConfig, ...template }: PodTemplate,
): Instance[] {
  return ids.map((id) => ({
    ...template,
    id,
    host: undefined,
    port: byDefault(port),
    misplacedLabels: [],
    config,
    ...(learnerConfig && { learnerConfig }),
    ...(template.role === 'pd' && { name: { value: id, origin: 'derived' } as const }),
    ...(template.role === 'tiflash' && { tiflashMode: tiflashModeIn(config) ?? 'coupled' }),
  }));
}

export interface PodSource {
  readonly cluster: string;
  readonly suffix: string;
  readonly role: Role;
  readonly port: number;
  readonly component: MapNode | undefined;
  /** The cluster's spec. It is the fallback for settings that the component lacks. */
  readonly spec?: MapNode;
  readonly pair: Pair;
  readonly annotations?: MapNode | undefined;
  /** The settings in a ConfigMap, for a component without its own. */
  readonly mounted?: YamlNode | undefined;
}

/** Returns the Pods of a component of a TidbCluster. */
export function readPods(source: PodSource): Instance[] {
  const { component, role, suffix, pair } = source;
  const replicas = scalarAt(component, 'replicas');
  const configs = configsOf(component, role, source.mounted);
  return podsOf(podNames(source.cluster, suffix, podCount(replicas), source.annotations), {
    ...configs,
    role,
    section: `spec.${pair.key.text}`,
    port: source.port,
    labels:
      role === 'tiflash'
        ? readLabels(configs.learnerConfig, 'server.labels', 'learner-config')
        : readLabels(configs.config, role === 'tikv' ? 'server.labels' : 'labels', 'config'),
    resources: podResources(
      componentContainer(component, suffix),
      componentDisk(component, role, source.spec),
    ),
    place: pair,
    head: replicas ?? pair.key,
    node: component,
  });
}

/** Returns how many Pods `replicas` asks for, or 0 if it is unreadable. A quoted number counts, although it is an error. */
export function requestedPods(replicas: ScalarNode | undefined): number {
  return decodeReplicas(replicas && { ...replicas, style: 'plain' }) ?? 0;
}

/** Returns how many Pods to model. Above the limit it returns 1, because `exceededLimits` rejects the cluster anyway. */
export function podCount(replicas: ScalarNode | undefined): number {
  const count = requestedPods(replicas);
  return count > limits.pods ? 1 : count;
}

/**
 * Returns a component's configuration. TiFlash has its own under `config.config`, and its learner's under
 * `config.proxy`.
 */
export function configsOf(component: MapNode | undefined, role: Role, mounted?: YamlNode) {
  const config = mounted ?? find(component, 'config')?.value;
  if (role !== 'tiflash') {
    const program = configComponents.find((each) => each === role);
    const own = program === undefined ? configTree(config) : keptConfig(config, program);
    return { config: own, learnerConfig: undefined };
  }
  const both = asMap(config);
  return {
    config: keptConfig(find(both, 'config')?.value, 'tiflash'),
    learnerConfig: keptConfig(find(both, 'proxy')?.value, 'tiflash-learner'),
  };
}
