/** The Pods of a component as instances of the model. */

import { limits } from '../../../base/text/tree/limits';
import type { MapNode, Pair, Place, ScalarNode, YamlNode } from '../../../base/text/tree/node';
import { asMap, asScalar, find, scalarAt } from '../../../base/text/tree/walk';
import type { Instance, Role, TiFlashMode } from '../../cluster/cluster';
import { byDefault } from '../../cluster/source';
import { configComponents } from '../../schemas/config/catalogue';
import { findPath } from '../keys';
import { readLabels } from '../tiup/labels';
import { configTree } from './config/config';
import { keptConfig } from './config/dropped';
import { decodeReplicas } from './decode';
import { podNames } from './pod-names';
import { componentContainer, componentDisk, podResources } from './resources';

export interface PodSource {
  readonly cluster: string;
  readonly suffix: string;
  readonly role: Role;
  readonly port: number;
  readonly component: MapNode | undefined;
  /** What holds where the component says nothing. */
  readonly spec?: MapNode;
  readonly pair: Pair;
  readonly annotations?: MapNode | undefined;
  /** The settings in a ConfigMap, for a component without its own. */
  readonly mounted?: YamlNode | undefined;
}

/** One instance a replica, without a host: Kubernetes decides on the node later. */
export function readPods(source: PodSource): Instance[] {
  const { component, role } = source;
  const replicas = scalarAt(component, 'replicas');
  const { config, learnerConfig } = configsOf(component, role, source.mounted);
  const labels =
    role === 'tiflash'
      ? readLabels(learnerConfig, 'server.labels', 'learner-config')
      : readLabels(config, role === 'tikv' ? 'server.labels' : 'labels', 'config');
  const head: Place = replicas ?? source.pair.key;
  const resources = podResources(
    componentContainer(component, source.suffix),
    componentDisk(component, role, source.spec),
  );
  const mode = role === 'tiflash' ? modeOf(config) : undefined;
  return podNames(source.cluster, source.suffix, podCount(replicas), source.annotations).map((id) => {
    return {
      role,
      section: `spec.${source.pair.key.text}`,
      id,
      host: undefined,
      port: byDefault(source.port),
      ...(role === 'pd' ? { name: { value: id, origin: 'derived' } as const } : {}),
      labels,
      misplacedLabels: [],
      ...(mode === undefined ? {} : { tiflashMode: mode }),
      resources,
      place: source.pair,
      head,
      node: component,
      config,
      ...(learnerConfig === undefined ? {} : { learnerConfig }),
    };
  });
}

/** How many Pods `replicas` asks for; none where it cannot be read. A number in quotes is refused, but what it means is plain. */
export function requestedPods(replicas: ScalarNode | undefined): number {
  return decodeReplicas(replicas && { ...replicas, style: 'plain' }) ?? 0;
}

/** How many Pods to model. Above the limit the cluster is refused (`exceededLimits`), and one Pod stands for the component. */
export function podCount(replicas: ScalarNode | undefined): number {
  const count = requestedPods(replicas);
  return count > limits.pods ? 1 : count;
}

/** TiFlash has two: its own under `config.config`, its learner's under `config.proxy`. */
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

export function modeOf(config: MapNode | undefined): TiFlashMode {
  const mode = asScalar(findPath(config, 'flash.disaggregated_mode')?.value)?.text;
  if (mode === 'tiflash_write') return 'write';
  return mode === 'tiflash_compute' ? 'compute' : 'coupled';
}
