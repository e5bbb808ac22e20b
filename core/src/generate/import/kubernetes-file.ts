/** Writes the TidbCluster manifests for imported Pods. */

import { groupBy } from '../../base/collections/maps';
import { type Language, tr, translate } from '../../base/messages/message';
import { commentLine, flowText, stringText } from '../../base/text/edit/render';
import { podNames, podsAnnotation } from '../../input/formats/operator/pod-names';
import type { ImportedNode, PodOwner } from '../../input/import/inventory';
import { componentHead, objectHead } from '../new/sections';
import { type Found, isGone, replicationOf } from './merge';
import { ownerName } from './pods';
import { shownLines, stateComments } from './shown-comments';

const about = tr(
  'Imported by Regionwise, to ask about the cluster. It lacks most settings: do not apply it.',
);

const components = ['pd', 'tidb', 'tiproxy', 'tikv', 'tiflash', 'ticdc', 'pump'] as const;

interface TidbCluster extends PodOwner {
  readonly pods: readonly ImportedNode[];
}

/** Returns one document for each TidbCluster. The first is the one with PD, if there is any, and the others join it. */
export function kubernetesFile(found: Found, language: Language): string {
  const nodes = found.nodes.filter(
    (node) => !isGone(node) && components.some((role) => role === node.component),
  );
  const owned = (role: string) => nodes.find(({ component, owner }) => component === role && owner)?.owner;
  const first = owned('pd') ??
    owned('tikv') ??
    owned('tidb') ?? { name: 'tidb', namespace: found.namespace ?? '' };
  // A process outside Kubernetes is listed with the first TidbCluster.
  const groups = groupBy(nodes, ({ owner = first }) => ownerName(owner));
  const base = { ...first, pods: groups.get(ownerName(first)) ?? [] };
  const parts = [...groups.values()]
    .filter((pods) => pods !== base.pods)
    .map((pods) => ({ ...(pods[0].owner ?? first), pods }));
  return [
    commentLine(translate(about, language)),
    ...shownLines(found, language),
    ...documentLines(found, base),
    ...parts.flatMap((part) => ['---', ...documentLines(found, part, base)]),
    '',
  ].join('\n');
}

function documentLines(found: Found, cluster: TidbCluster, joins?: PodOwner): string[] {
  const { name, namespace, pods } = cluster;
  const settings = Object.entries(replicationOf(found)).map(
    ([key, value]) => `      ${key} = ${JSON.stringify(value)}`,
  );
  const sections = components.flatMap((component) => {
    const replicas = pods.filter((pod) => pod.component === component).length;
    const config =
      component === 'pd' && settings.length > 0 && joins === undefined
        ? ['    config: |', '      [replication]', ...settings]
        : ['    config: {}'];
    // With both `pd` and `tikv`, the manifest is read as a whole cluster and not as a patch.
    const isNeeded = joins === undefined && (component === 'pd' || component === 'tikv');
    return replicas === 0 && !isNeeded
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
    ...(found.version === undefined ? [] : [`  version: ${stringText(found.version)}`]),
    ...(found.hasTls === true ? ['  tlsCluster: { enabled: true }'] : []),
    ...sections,
  ];
}

/**
 * Returns an annotation that lists the Pods if their names do not follow from their count: after a gap, or under TiDB
 * Operator 2.
 */
function namingLines({ name, pods }: TidbCluster, role: string): string[] {
  const ids = pods.flatMap(({ component, address }) => (component === role ? address : []));
  const usual = new Set(podNames(name, role, ids.length));
  return ids.every((id) => usual.has(id))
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
