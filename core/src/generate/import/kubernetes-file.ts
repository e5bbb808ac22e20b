/** Writes the TidbCluster manifests for imported Pods. */

import { groupBy } from '../../base/collections/maps';
import { type Language, tr, translate } from '../../base/messages/message';
import { commentLine, flowText, stringText } from '../../base/text/edit/render';
import { podNames, podsAnnotation } from '../../input/formats/operator/pod/pod-names';
import type { ImportedNode, PodOwner } from '../../input/import/inventory';
import { componentHead, objectHead } from '../new/sections';
import { isTombstoneNode, type MergedImport, replicationOf } from './merge';
import { ownerName } from './pods';
import { sourceRecordLines, stateComments } from './shown-comments';

/** The comment at the top of the file. */
const heading = tr(
  'Imported by Regionwise, to ask about the cluster. It lacks most settings: do not apply it.',
);

const components = ['pd', 'tidb', 'tiproxy', 'tikv', 'tiflash', 'ticdc', 'pump'] as const;

interface TidbCluster extends PodOwner {
  readonly pods: readonly ImportedNode[];
}

/**
 * Returns one YAML document for each TidbCluster. The TidbCluster that runs PD comes first. The others *join* it: they
 * use its PD.
 */
export function kubernetesFile(merged: MergedImport, language: Language): string {
  const nodes = merged.nodes.filter(
    (node) => !isTombstoneNode(node) && components.some((role) => role === node.component),
  );
  const ownerOfRole = (role: string) =>
    nodes.find(({ component, owner }) => component === role && owner)?.owner;
  const mainOwner = ownerOfRole('pd') ??
    ownerOfRole('tikv') ??
    ownerOfRole('tidb') ?? { name: 'tidb', namespace: merged.namespace ?? '' };
  // A process outside Kubernetes is listed with the first TidbCluster.
  const groups = groupBy(nodes, ({ owner = mainOwner }) => ownerName(owner));
  const mainCluster = { ...mainOwner, pods: groups.get(ownerName(mainOwner)) ?? [] };
  const joiningClusters = [...groups.values()]
    .filter((pods) => pods !== mainCluster.pods)
    .map((pods) => ({ ...(pods[0].owner ?? mainOwner), pods }));
  return [
    commentLine(translate(heading, language)),
    ...sourceRecordLines(merged, language),
    ...documentLines(merged, mainCluster),
    ...joiningClusters.flatMap((joining) => ['---', ...documentLines(merged, joining, mainCluster)]),
    '',
  ].join('\n');
}

/** Returns the manifest of one TidbCluster. `joins` is the TidbCluster whose PD it uses, and is absent for the first. */
function documentLines(merged: MergedImport, cluster: TidbCluster, joins?: PodOwner): string[] {
  const { name, namespace, pods } = cluster;
  const settings = Object.entries(replicationOf(merged)).map(
    ([key, value]) => `      ${key} = ${JSON.stringify(value)}`,
  );
  const sections = components.flatMap((component) => {
    const replicas = pods.filter((pod) => pod.component === component).length;
    const config =
      component === 'pd' && settings.length > 0 && joins === undefined
        ? ['    config: |', '      [replication]', ...settings]
        : ['    config: {}'];
    // The first TidbCluster lists `pd` and `tikv` even without Pods. Otherwise Regionwise would read it as a
    // fragment.
    const isRequired = joins === undefined && (component === 'pd' || component === 'tikv');
    return replicas === 0 && !isRequired
      ? []
      : [
          ...componentHead(component, replicas),
          ...pods
            .flatMap((pod) => (pod.component === component ? stateComments(pod, pod.address) : []))
            .map((comment) => `    ${comment}`),
          ...volumeLines(pods, component),
          ...config,
        ];
  });
  const annotations = components.flatMap((component) => namingLines(cluster, component));
  return [
    ...objectHead('TidbCluster', name, namespace),
    ...(annotations.length === 0 ? [] : ['  annotations:', ...annotations]),
    'spec:',
    ...(joins === undefined
      ? []
      : [
          `  cluster: ${flowText({ name: joins.name, ...(joins.namespace && { namespace: joins.namespace }) })}`,
        ]),
    ...(merged.version === undefined ? [] : [`  version: ${stringText(merged.version)}`]),
    ...(merged.hasTls === true ? ['  tlsCluster: { enabled: true }'] : []),
    ...sections,
  ];
}

/**
 * Returns an annotation that lists the Pods of a role, if the Pods' names cannot be derived from the number of
 * replicas. That happens if the ordinals in the names have a gap, or under TiDB Operator v2.
 */
function namingLines({ name, pods }: TidbCluster, role: string): string[] {
  const ids = pods.flatMap(({ component, address }) => (component === role ? address : []));
  const defaultNames = new Set(podNames(name, role, ids.length));
  return ids.every((id) => defaultNames.has(id))
    ? []
    : [`    ${podsAnnotation(role)}: ${stringText(ids.join(', '))}`];
}

/** Returns the storage request of a role: the largest capacity that PD reported, if any. */
function volumeLines(pods: readonly ImportedNode[], role: string): string[] {
  const bytes = Math.round(
    Math.max(0, ...pods.map(({ component, diskBytes = 0 }) => (component === role ? diskBytes : 0))),
  );
  if (bytes === 0) return [];
  if (role === 'tiflash')
    return [`    storageClaims: [{ resources: { requests: { storage: "${bytes}" } } }]`];
  return role === 'tikv' || role === 'pd' ? [`    requests: { storage: "${bytes}" }`] : [];
}
