/** Converts a TidbCluster manifest to a `Cluster`. */

import type { MapNode, Pair, ParsedFile, Place } from '../../../base/text/tree/node';
import { booleanOf } from '../../../base/text/tree/scalar';
import { asMap, asSequence, find, mapAt, scalarAt, textAt } from '../../../base/text/tree/walk';
import type { Cluster, FileSection, Instance, KubernetesIdentity } from '../../cluster/cluster';
import type { PodSet } from '../../cluster/pod-set';
import type { PastedFacts } from '../../cluster/shown';
import { fromFile, type Sourced } from '../../cluster/source';
import { components, pdServiceRoles } from '../../schemas/operator/tidb-cluster';
import { readReplication } from '../replication';
import { versionIn, versionOf } from '../version';
import { digestOf, mountedConfig } from './config/mounted';
import { jsonType } from './decode';
import { readConstraints } from './pod/constraints';
import { createdPod } from './pod/created-pod';
import { readFailover } from './pod/failover-status';
import { podNames } from './pod/pod-names';
import { firstVersionOf, podVersion } from './pod/version';
import { readClaims } from './pod/volume-status';
import { instanceKey } from './pod-labels';
import { configsOf, readPods } from './pods';
import { withScheduling } from './scheduling';

/** Marks PD's replication settings as unknown (`unseen`), so that their defaults are not taken as facts. */
const pdSettingsUnknown: PastedFacts = {
  unseen: new Set(['max-replicas', 'location-labels']),
  seenRoles: new Set(),
  states: new Map(),
};

/** Reads a TidbCluster. `place` is the place of its YAML document. */
export function readTidbCluster(parsed: ParsedFile, root: MapNode, place: Place): Cluster {
  const metadata = mapAt(root, 'metadata');
  const spec = mapAt(root, 'spec');
  const name = textAt(metadata, 'name') ?? '';
  const namespace = textAt(metadata, 'namespace') ?? '';
  // The Pods take the TidbCluster's own instance label, which Helm sets to the release (tidbcluster.go, GetInstanceName).
  const instanceLabel = scalarAt(mapAt(metadata, 'labels'), instanceKey);
  const instance = instanceLabel === undefined || instanceLabel.template ? name : instanceLabel.text;
  const annotations = mapAt(metadata, 'annotations');
  const instances: Instance[] = [];
  const sections: FileSection[] = [];
  const podSets: PodSet[] = [];
  let lacksPdConfigMap = false;
  for (const { key, role, suffix, port } of components) {
    const pair = find(spec, key);
    if (pair === undefined || spec === undefined) continue;
    sections.push({ role, name: `spec.${key}`, key: pair.key, place: pair });
    const component = asMap(pair.value);
    const hasConfig = jsonType(find(component, 'config')?.value) !== 'null';
    // Without `config`, the settings may be in a ConfigMap. The Helm chart puts a digest into that ConfigMap's name.
    const mounted = hasConfig ? undefined : mountedConfig(parsed, metadata, key);
    // If `metadata` has a digest but the ConfigMap is missing, PD has settings that this file does not show.
    if (role === 'pd') lacksPdConfigMap = !hasConfig && !mounted && digestOf(metadata, key) !== undefined;
    const pod = createdPod({ operator: 'v1', component: suffix, pods: component, spec, instance });
    const { container } = pod;
    const claims = readClaims(root, key);
    const pods = readPods({
      cluster: name,
      suffix,
      role,
      port,
      component,
      container,
      spec,
      pair,
      annotations,
      mounted,
      claims,
    });
    instances.push(...pods);
    if (component === undefined) continue;
    // A `PodSet` holds what the Pods of one component share. Findings about the component point at `head`.
    podSets.push(
      withScheduling(
        {
          ...{ role, name: `spec.${key}`, instances: pods.map(({ id }) => id), head: pair.key },
          countAt: scalarAt(component, 'replicas') ?? pair.key,
          ...(claims.length > 0 && { claims }),
          failover: readFailover(root, key, (count) =>
            podNames(name, suffix, pods.length + count, annotations).slice(pods.length),
          ),
          ...{
            pods: component,
            spec,
            ...configsOf(component, role, mounted),
          },
        },
        { namespace, tidbCluster: name, pod },
      ),
    );
  }
  // Only a TidbCluster with PD, or one that spans Kubernetes clusters, gets a discovery service (tidb_discovery_manager.go).
  const [first] = podSets;
  if (first && (first.role === 'pd' || booleanOf(textAt(spec, 'acrossK8s'), 'kubernetes'))) {
    const pods = mapAt(spec, 'discovery');
    const pod = createdPod({ operator: 'v1', component: 'discovery', pods, spec, instance });
    const constraints = readConstraints({ pods, spec: first.spec }, { namespace, tidbCluster: name, pod });
    podSets[0] = { ...first, discovery: { constraints, container: pod.container } };
  }
  instances.push(...pdServices(name, find(spec, 'pdms')));
  const kubernetes = { ...identityOf(metadata, spec), podSets };
  const hasPdAndTikv = find(spec, 'pd') !== undefined && find(spec, 'tikv') !== undefined;
  const usesExternalPd =
    kubernetes.joins !== undefined || (asSequence(find(spec, 'pdAddresses')?.value)?.items.length ?? 0) > 0;
  const fragment = !hasPdAndTikv || usesExternalPd;
  return {
    kind: 'tidbcluster',
    path: parsed.path,
    name,
    version: versionOf(parsed, statedVersion(spec)),
    instances,
    replication: readReplication([podSets.find(({ role }) => role === 'pd')?.config]),
    sections,
    root,
    fragment,
    missing: fragment ? missingParts(spec, kubernetes) : [],
    place,
    kubernetes,
    ...(lacksPdConfigMap && { shown: pdSettingsUnknown }),
  };
}

/** Returns the sets of Pods without settings of their own whose ConfigMap is in this file. */
export function setsConfiguredBy({ kind, root, kubernetes }: Cluster, file: ParsedFile): PodSet[] {
  if (kind !== 'tidbcluster' || kubernetes === undefined) return [];
  return kubernetes.podSets.filter(
    ({ role, pods, config }) =>
      !config && !find(pods, 'config') && mountedConfig(file, mapAt(asMap(root), 'metadata'), role),
  );
}

/** Marks the sets of Pods whose ConfigMap is in one of these other files. PD's settings then count as unknown. */
export function withConfigElsewhere(cluster: Cluster, files: readonly ParsedFile[]): Cluster {
  const { kubernetes, shown = pdSettingsUnknown } = cluster;
  const sets = files.flatMap((file) => setsConfiguredBy(cluster, file));
  if (kubernetes === undefined || sets.length === 0) return cluster;
  const podSets = kubernetes.podSets.map(
    (set): PodSet => (sets.includes(set) ? { ...set, hasConfigElsewhere: true } : set),
  );
  return {
    ...cluster,
    kubernetes: { ...kubernetes, podSets },
    ...(sets.some(({ role }) => role === 'pd') && { shown }),
  };
}

/** Returns the Pods of PD's microservices. `pair` is `spec.pdms`. */
function pdServices(clusterName: string, pair: Pair | undefined): Instance[] {
  if (pair === undefined) return [];
  return (asSequence(pair.value)?.items ?? []).map(asMap).flatMap((component) => {
    const name = textAt(component, 'name') ?? '';
    const role = pdServiceRoles[name] ?? 'other';
    const { container } = createdPod({ operator: 'v1', component: name, pods: component });
    return readPods({ cluster: clusterName, suffix: name, role, port: 2379, component, container, pair });
  });
}

/** Returns the cluster's namespace. If `spec.cluster` names another TidbCluster, also returns that cluster as `joins`. */
function identityOf(
  metadata: MapNode | undefined,
  spec: MapNode | undefined,
): Omit<KubernetesIdentity, 'podSets'> {
  const namespace = textAt(metadata, 'namespace') ?? '';
  const joinedCluster = mapAt(spec, 'cluster');
  const name = scalarAt(joinedCluster, 'name');
  if (name === undefined || name.text === '') return { namespace };
  const joinedNamespace = textAt(joinedCluster, 'namespace') ?? '';
  return {
    namespace,
    joins: {
      name: fromFile(name.text, name),
      namespace: joinedNamespace === '' ? namespace : joinedNamespace,
    },
  };
}

/** Returns `spec.version` if PD or TiKV runs it, or else the version that TiKV or PD does run. */
function statedVersion(spec: MapNode | undefined): Sourced<string> | undefined {
  const sets = ['tikv', 'pd'].flatMap((key) => mapAt(spec, key) ?? []).map((pods) => ({ pods, spec }));
  const shared = versionIn([spec]);
  const isRun = sets.some((set) => podVersion(set)?.text === shared?.value);
  return (isRun ? shared : undefined) ?? firstVersionOf(sets) ?? shared;
}

/** Returns the names of what a fragment lacks: the TidbCluster that it joins, or else its missing components. */
function missingParts(spec: MapNode | undefined, { joins }: Pick<KubernetesIdentity, 'joins'>): string[] {
  if (joins !== undefined) return [joins.name.value];
  return ['pd', 'tikv'].filter((key) => find(spec, key) === undefined).map((key) => `spec.${key}`);
}
