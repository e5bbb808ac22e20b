/**
 * Converts objects of TiDB Operator v2 to clusters, and joins the parts of a cluster from several files. In v2, a
 * cluster consists of a `Cluster` object and of groups, such as a TiKVGroup. Each group becomes one `PodSet`.
 */

import { groupBy } from '../../../../base/collections/maps';
import type { ParsedFile } from '../../../../base/text/tree/node';
import { find, mapAt, scalarAt } from '../../../../base/text/tree/walk';
import type { Cluster, FileSection, Instance } from '../../../cluster/cluster';
import type { PodSet } from '../../../cluster/pod-set';
import type { Sourced } from '../../../cluster/source';
import { groupKinds } from '../../../schemas/operator/groups';
import { readReplication } from '../../replication';
import { versionOf } from '../../version';
import { configTree } from '../config/config';
import { createdPod } from '../pod/created-pod';
import { firstVersionOf } from '../pod/version';
import { withScheduling } from '../scheduling';
import type { GroupObject } from './objects';
import { groupConfigs, readGroupPods, sectionOf } from './pods';

const groupKindByName = new Map(groupKinds.map((kind) => [kind.kind, kind]));

/** Returns each cluster that the objects of a file belong to, even if it is incomplete. */
export function readGroups(parsed: ParsedFile, objects: readonly GroupObject[]): Cluster[] {
  const clusterObjects = objects.filter(
    ({ cluster, kind }) => cluster !== '' && (kind === 'Cluster' || groupKindByName.has(kind)),
  );
  const byCluster = groupBy(clusterObjects, ({ namespace, cluster }) => `${namespace}/${cluster}`);
  return [...byCluster.values()].map((members) => readCluster(parsed, members, members[0]));
}

/** Builds a cluster from its objects in one file. `first` is the first of them, and supplies the name and the namespace. */
function readCluster(parsed: ParsedFile, objects: readonly GroupObject[], first: GroupObject): Cluster {
  const instances: Instance[] = [];
  const sections: FileSection[] = [];
  const podSets: PodSet[] = [];
  for (const object of objects) {
    const kind = groupKindByName.get(object.kind);
    const spec = mapAt(object.root, 'spec');
    // `podSpec` is the spec of the group's Pod template.
    const podSpec = mapAt(spec, 'template', 'spec');
    if (kind === undefined || spec === undefined || podSpec === undefined) continue;
    const pod = createdPod({
      operator: 'v2',
      component: kind.suffix,
      pods: podSpec,
      instance: object.cluster,
      group: object.name,
    });
    const groupInstances = readGroupPods(object, kind, podSpec, pod.container);
    // Findings about the group point at its name.
    const head = scalarAt(mapAt(object.root, 'metadata'), 'name') ?? object.root;
    const { role } = kind;
    instances.push(...groupInstances);
    sections.push({ role, name: sectionOf(object), key: head, place: object.root });
    podSets.push(
      withScheduling(
        {
          ...{ role, name: sectionOf(object), instances: groupInstances.map(({ id }) => id), head },
          countAt: scalarAt(spec, 'replicas') ?? head,
          ...{
            pods: podSpec,
            spec,
            ...groupConfigs(podSpec, role),
          },
        },
        { namespace: object.namespace, pod },
      ),
    );
  }
  const pd = podSets.find(({ role }) => role === 'pd');
  const clusterObject = objects.find(({ kind }) => kind === 'Cluster');
  return withMissingGroupsMarked({
    kind: 'operator-v2',
    path: parsed.path,
    name: first.cluster,
    version: versionOf(parsed, statedVersion(podSets)),
    instances,
    replication: readReplication([configTree(find(pd?.pods, 'config')?.value)]),
    sections,
    root: clusterObject?.root,
    fragment: false,
    missing: [],
    place: (clusterObject ?? first).place,
    kubernetes: { namespace: first.namespace, podSets },
    parts: objects
      .filter((object) => object !== clusterObject)
      .map(({ root }) => ({ root, path: parsed.path })),
  });
}

/** Returns the cluster's version for the rules: TiKV's version, or else that of the first group that states one. */
function statedVersion(podSets: readonly PodSet[]): Sourced<string> | undefined {
  const tikv = podSets.filter(({ role }) => role === 'tikv');
  return firstVersionOf([...tikv, ...podSets]);
}

/** Marks a cluster as a fragment if it lacks a PD group or a TiKV group, and records which is missing. */
function withMissingGroupsMarked(cluster: Cluster): Cluster {
  const hasGroup = (role: Instance['role']) => cluster.kubernetes?.podSets.some((set) => set.role === role);
  const missingKinds = (['pd', 'tikv'] as const).flatMap((role) =>
    hasGroup(role) ? [] : [role === 'pd' ? 'PDGroup' : 'TiKVGroup'],
  );
  return { ...cluster, fragment: missingKinds.length > 0, missing: missingKinds };
}

/**
 * Joins the parts of one cluster from several files. PD's settings come from the part with the PD group. The other
 * cluster-wide values, except the version, come from the part with the `Cluster` object.
 */
export function joinGroups(parts: readonly [Cluster, ...Cluster[]]): Cluster {
  const [first] = parts;
  const mainPart = parts.find(({ root }) => root !== undefined) ?? first;
  const pdPart = parts.find(({ kubernetes }) => kubernetes?.podSets.some(({ role }) => role === 'pd'));
  const partsWithVersion = parts.filter(({ version }) => version.origin !== 'default');
  const tikvPart = partsWithVersion.find(({ instances }) => instances.some(({ role }) => role === 'tikv'));
  // A directive is a comment in a file that states the version. It overrides the manifests.
  const directivePart = partsWithVersion.find(({ version }) => version.origin === 'directive');
  return withMissingGroupsMarked({
    ...mainPart,
    version: (directivePart ?? tikvPart ?? partsWithVersion[0] ?? mainPart).version,
    instances: parts.flatMap(({ instances }) => instances),
    replication: (pdPart ?? mainPart).replication,
    sections: parts.flatMap(({ sections }) => sections),
    kubernetes: {
      namespace: mainPart.kubernetes?.namespace ?? '',
      podSets: parts.flatMap(({ kubernetes }) => kubernetes?.podSets ?? []),
    },
    parts: parts.flatMap((part) => part.parts ?? []),
  });
}
