/** Converts the Pods that a TiDB Operator manifest describes to instances. */

import { limits } from '../../../base/text/tree/limits';
import type { MapNode, Pair, ScalarNode, YamlNode } from '../../../base/text/tree/node';
import { asMap, find, scalarAt } from '../../../base/text/tree/walk';
import type { Instance, Role } from '../../cluster/cluster';
import type { Label } from '../../cluster/label';
import type { Claims, Container, PodSet } from '../../cluster/pod-set';
import { byDefault } from '../../cluster/source';
import { configComponents } from '../../schemas/config/catalogue';
import { withDirCapacities } from '../tiflash-capacity';
import { tiflashModeIn } from '../tiflash-mode';
import { readLabels } from '../tiup/labels';
import { configTree } from './config/config';
import { keptConfig } from './config/dropped';
import { decodeReplicas } from './decode';
import { podNames } from './pod/pod-names';
import { componentDisk, podResources, podThrottles } from './resources';

/**
 * The properties shared by a set of Pods: one component of a TidbCluster, one group of TiDB Operator v2, or one
 * TidbMonitor. `node` is the YAML map that describes the Pods, and `head` is the token to underline in a finding about
 * them.
 */
export type PodTemplate = Pick<Instance, 'role' | 'resources' | 'place' | 'head' | 'node'> &
  Partial<Configs> & {
    readonly section: string;
    readonly port: number;
    readonly labels: readonly Label[];
  };

/** A Pod's configuration. TiFlash has a second one for its learner, the TiKV that it embeds. */
export type Configs = Pick<PodSet, 'config' | 'learnerConfig'>;

/** Returns an instance for each Pod name. The instances have no host, because Kubernetes chooses their Nodes later. */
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

/** One component of a TidbCluster, with all that is needed to read its Pods. */
export interface PodSource {
  /** The name of the TidbCluster. */
  readonly cluster: string;
  /** The component's part of the Pod names, such as `tikv` in `basic-tikv-0`. */
  readonly suffix: string;
  readonly role: Role;
  readonly port: number;
  readonly component: MapNode | undefined;
  readonly container: Container;
  /** The cluster's spec. It is the fallback for settings that the component lacks. */
  readonly spec?: MapNode;
  /** The component's key and value in the TidbCluster's `spec`. */
  readonly pair: Pair;
  /** The TidbCluster's annotations, which can change the Pod names. */
  readonly annotations?: MapNode | undefined;
  /** The settings in a mounted Kubernetes ConfigMap, for a component without `config`. */
  readonly mounted?: YamlNode | undefined;
  /** The volumes of the Pods that exist. */
  readonly claims?: readonly Claims[];
}

/** Returns the Pods of a component of a TidbCluster. */
export function readPods(source: PodSource): Instance[] {
  const { component, role, suffix, pair } = source;
  const replicas = scalarAt(component, 'replicas');
  const configs = configsOf(component, role, source.mounted);
  const throttles = podThrottles(component, role, suffix, configs.config);
  const resourcesWith = (claims?: Claims) =>
    withDirCapacities(
      role,
      configs.config,
      podResources(source.container, componentDisk(component, role, source.spec, claims), throttles),
    );
  const pods = podsOf(podNames(source.cluster, suffix, podCount(replicas), source.annotations), {
    ...configs,
    role,
    section: `spec.${pair.key.text}`,
    port: source.port,
    labels:
      role === 'tiflash'
        ? readLabels(configs.learnerConfig, 'server.labels', 'learner-config')
        : readLabels(configs.config, role === 'tikv' ? 'server.labels' : 'labels', 'config'),
    resources: resourcesWith(),
    place: pair,
    head: replicas ?? pair.key,
    node: component,
  });
  return pods.map((pod, index) => {
    const claims = source.claims?.[index];
    return claims === undefined ? pod : { ...pod, resources: resourcesWith(claims) };
  });
}

/**
 * Returns how many Pods `replicas` asks for, or 0 if it is unreadable. Accepts a quoted number, although Kubernetes
 * does not.
 */
export function requestedPods(replicas: ScalarNode | undefined): number {
  return decodeReplicas(replicas && { ...replicas, style: 'plain' }) ?? 0;
}

/**
 * Returns how many Pods to model. Returns 1 if the count is above Regionwise's limit, because such a cluster is
 * rejected later anyway.
 */
export function podCount(replicas: ScalarNode | undefined): number {
  const count = requestedPods(replicas);
  return count > limits.pods ? 1 : count;
}

/**
 * Returns the part of a component's configuration that TiDB Operator passes to the server. For TiFlash,
 * `config.config` configures TiFlash itself and `config.proxy` configures its learner.
 */
export function configsOf(component: MapNode | undefined, role: Role, mounted?: YamlNode) {
  const config = mounted ?? find(component, 'config')?.value;
  if (role !== 'tiflash') {
    const program = configComponents.find((name) => name === role);
    const serverConfig = program === undefined ? configTree(config) : keptConfig(config, program);
    return { config: serverConfig, learnerConfig: undefined };
  }
  const tiflashConfigs = asMap(config);
  return {
    config: keptConfig(find(tiflashConfigs, 'config')?.value, 'tiflash'),
    learnerConfig: keptConfig(find(tiflashConfigs, 'proxy')?.value, 'tiflash-learner'),
  };
}
