/** Converts objects of TiDB Operator v2 to clusters, and joins the parts of a cluster from several files. */

import { groupBy } from '../../../../base/collections/maps';
import type { ParsedFile } from '../../../../base/text/tree/node';
import { find, mapAt, scalarAt } from '../../../../base/text/tree/walk';
import type { Cluster, Instance, Section } from '../../../cluster/cluster';
import type { PodSet } from '../../../cluster/pod-set';
import type { Sourced } from '../../../cluster/source';
import { groupKinds } from '../../../schemas/operator/groups';
import { readReplication } from '../../replication';
import { versionIn, versionOf } from '../../version';
import { configTree } from '../config/config';
import { groupContainer } from '../resources';
import type { GroupObject } from './objects';
import { groupConfigs, readGroupPods, sectionOf } from './pods';
import { readGroupScheduling } from './scheduling';

const kinds = new Map(groupKinds.map((kind) => [kind.kind, kind]));

/** Returns each cluster that the objects of a file belong to, even if it is incomplete. */
export function readGroups(parsed: ParsedFile, objects: readonly GroupObject[]): Cluster[] {
  const parts = objects.filter(
    ({ cluster, kind }) => cluster !== '' && (kind === 'Cluster' || kinds.has(kind)),
  );
  const byCluster = groupBy(parts, ({ namespace, cluster }) => `${namespace}/${cluster}`);
  return [...byCluster.values()].map((own) => readCluster(parsed, own, own[0]));
}

function readCluster(parsed: ParsedFile, objects: readonly GroupObject[], first: GroupObject): Cluster {
  const instances: Instance[] = [];
  const sections: Section[] = [];
  const podSets: PodSet[] = [];
  for (const object of objects) {
    const kind = kinds.get(object.kind);
    const spec = mapAt(object.root, 'spec');
    const pods = mapAt(spec, 'template', 'spec');
    if (kind === undefined || spec === undefined || pods === undefined) continue;
    const found = readGroupPods(object, kind, pods);
    const head = scalarAt(mapAt(object.root, 'metadata'), 'name') ?? object.root;
    const { role } = kind;
    instances.push(...found);
    sections.push({ role, name: sectionOf(object), key: head, place: object.root });
    podSets.push({
      ...{ role, name: sectionOf(object), instances: found.map(({ id }) => id), head },
      countAt: scalarAt(spec, 'replicas') ?? head,
      container: groupContainer(pods, kind.suffix),
      ...{ pods, spec, scheduling: readGroupScheduling(spec, pods), ...groupConfigs(pods, role) },
    });
  }
  const pd = podSets.find(({ role }) => role === 'pd');
  const own = objects.find(({ kind }) => kind === 'Cluster');
  return completed({
    kind: 'operator-v2',
    path: parsed.path,
    name: first.cluster,
    version: versionOf(parsed, statedVersion(podSets)),
    instances,
    replication: readReplication([configTree(find(pd?.pods, 'config')?.value)]),
    sections,
    root: own?.root,
    fragment: false,
    missing: [],
    place: (own ?? first).place,
    kubernetes: { namespace: first.namespace, podSets },
    parts: objects.filter((object) => object !== own).map(({ root }) => ({ root, path: parsed.path })),
  });
}

/** Returns the cluster's version for the rules: TiKV's version, or else that of the first group that states one. */
function statedVersion(podSets: readonly PodSet[]): Sourced<string> | undefined {
  const tikv = podSets.filter(({ role }) => role === 'tikv');
  return versionIn([...tikv, ...podSets].map(({ pods }) => pods));
}

/** Marks a cluster as a fragment if it lacks a PD group or a TiKV group, and records which is missing. */
function completed(cluster: Cluster): Cluster {
  const has = (role: Instance['role']) => cluster.kubernetes?.podSets.some((set) => set.role === role);
  const missing = (['pd', 'tikv'] as const).flatMap((role) =>
    has(role) ? [] : [role === 'pd' ? 'PDGroup' : 'TiKVGroup'],
  );
  return { ...cluster, fragment: missing.length > 0, missing };
}

/** Joins the parts of one cluster from several files. Each cluster-wide value comes from the first part that states it. */
export function joinGroups(parts: readonly [Cluster, ...Cluster[]]): Cluster {
  const [first] = parts;
  const main = parts.find(({ root }) => root !== undefined) ?? first;
  const withPd = parts.find(({ kubernetes }) => kubernetes?.podSets.some(({ role }) => role === 'pd'));
  const stated = parts.filter(({ version }) => version.origin !== 'default');
  const byTikv = stated.find(({ instances }) => instances.some(({ role }) => role === 'tikv'));
  const directive = stated.find(({ version }) => version.origin === 'directive');
  return completed({
    ...main,
    version: (directive ?? byTikv ?? stated[0] ?? main).version,
    instances: parts.flatMap(({ instances }) => instances),
    replication: (withPd ?? main).replication,
    sections: parts.flatMap(({ sections }) => sections),
    kubernetes: {
      namespace: main.kubernetes?.namespace ?? '',
      podSets: parts.flatMap(({ kubernetes }) => kubernetes?.podSets ?? []),
    },
    parts: parts.flatMap((part) => part.parts ?? []),
  });
}
