/** Builds the interim Pods, which hold the data of a set of stores while that set is created anew. */

import { asObject, type Json, type JsonObject, valueAt } from '../../../base/text/json/value';
import type { Instance } from '../../../input/cluster/cluster';
import { components } from '../../../input/schemas/operator/tidb-cluster';
import type { Description } from '../../../model/description/describe';
import type { Node } from '../../../model/description/nodes';
import { withNodesOf } from '../../../model/description/with-stores';
import type { Difference } from '../../../model/difference/difference';
import { mergePatch, withValueAt } from '../../../model/difference/kubectl-objects';
import { manifestsOf } from '../../../model/difference/manifests';
import { type PodMove, podMovesOf } from '../../../model/difference/pod-moves';
import type { PodWorkload } from '../../actions/kubectl';

/** The interim Pods of one set of stores. There are as many as the set is to have. */
export interface Interim extends PodWorkload {
  readonly move: PodMove;
  readonly ids: readonly string[];
}

/** The most characters taken from the original's name, because the names of Pods and Services grow from it. */
const maxStem = 20;

/** Returns the interim Pods for each set of stores that is replaced. */
export function interimsOf(difference: Difference): Interim[] {
  const taken = new Set([difference.before, difference.after].flatMap(manifestsOf).map(({ name }) => name));
  return podMovesOf(difference)
    .filter(({ isReplaced, set }) => isReplaced && set.role !== 'pd')
    .map((move) => {
      const { kind, namespace } = move.object;
      const { role, instances } = move.set;
      const stem = `${move.object.name.slice(0, maxStem) || role}-interim`;
      let name = stem;
      for (let n = 2; taken.has(name); n++) name = `${stem}${n}`;
      taken.add(name);
      return {
        move,
        object: { kind, name, ...(namespace && { namespace }) },
        path: kind === 'tidbcluster' ? [role] : [],
        ids: instances.map((_, ordinal) => `${name}-${role}-${ordinal}`),
      };
    });
}

/** Returns the id of each interim Pod, by the id of the wanted Pod that it stands for. */
function interimIdsOf(difference: Difference): Map<string, string | undefined> {
  return new Map(
    interimsOf(difference).flatMap(({ move, ids }) =>
      move.set.instances.map((id, index) => [id, ids[index]]),
    ),
  );
}

/** Returns the interim Pods as instances. */
export function interimInstances(difference: Difference): Instance[] {
  const ids = interimIdsOf(difference);
  return difference.after.instances.flatMap((instance) => {
    const id = ids.get(instance.id);
    return id === undefined ? [] : { ...instance, id };
  });
}

/** Appends the interim Pods to a description. Each is like a wanted Pod, on a Node of its own. */
export function withInterimPods(
  described: Description,
  wanted: Description,
  difference: Difference,
): Description {
  const ids = interimIdsOf(difference);
  if (ids.size === 0) return described;
  const renamed = (value: string) => ids.get(value) ?? value;
  const relabelled = (labels: Node['labels']) =>
    labels.map(({ key, value }) => ({ key, value: renamed(value) }));
  const twins = new Map(
    wanted.nodes
      .filter(({ id }) => ids.has(id))
      .map((node): [string, Node] => {
        const id = renamed(node.id);
        const domains = new Map([...node.domains].map(([key, value]) => [key, renamed(value)]));
        return [
          node.id,
          {
            ...node,
            id,
            name: id,
            machine: `pod ${id}`,
            machineName: id,
            isDown: false,
            labels: relabelled(node.labels),
            domains,
          },
        ];
      }),
  );
  const stores = wanted.stores.flatMap((one) => {
    const node = twins.get(one.node.id);
    return node === undefined
      ? []
      : { ...one, node, store: { ...one.store, labels: relabelled(one.store.labels) } };
  });
  const hardware = new Map([...wanted.hardware].map(([id, machine]) => [renamed(id), machine]));
  return withNodesOf(described, { ...wanted, nodes: [...twins.values()], stores, hardware });
}

/** Returns the manifest of the interim Pods. `original` is the object of their set, with the wanted scheduling. */
export function interimManifest({ object, path, ids, move }: Interim, original: Json): JsonObject {
  const { name, instanceLabel = name } = move.object;
  const ownSpec = valueAt(original, ['spec']);
  const otherKeys = [...components.map(({ key }) => key), 'pdms'].filter((key) => key !== path[0]);
  const clusterDomain = valueAt(ownSpec, ['clusterDomain']) ?? null;
  const joining = {
    ...Object.fromEntries(otherKeys.map((key) => [key, null])),
    cluster: valueAt(ownSpec, ['cluster']) ?? { name, clusterDomain },
  };
  const spec = withValueAt(
    mergePatch(ownSpec, path.length === 0 ? {} : joining),
    [...path, 'replicas'],
    ids.length,
  );
  // Labels can choose the operator that manages an object, so they are kept.
  const metadata = mergePatch(valueAt(original, ['metadata']), { name: object.name, annotations: null });
  const copy = { ...asObject(original), metadata, spec };
  return asObject(withOwnLabels(copy, [name, instanceLabel], object.name)) ?? {};
}

/** The labels whose value is the name of a TidbCluster or of a group. */
const nameLabels: readonly unknown[] = ['app.kubernetes.io/instance', 'pingcap.com/group'];

/** Renames an object in labels and selectors, so that the copy's Pods keep apart from each other as the original's do. */
function withOwnLabels(json: Json, from: readonly Json[], to: string, isName = false): Json {
  if (Array.isArray(json)) return json.map((item) => withOwnLabels(item, from, to, isName));
  const object = asObject(json);
  if (object === undefined) return isName && from.includes(json) ? to : json;
  return Object.fromEntries(
    Object.entries(object).map(([key, value]) => [
      key,
      withOwnLabels(value, from, to, nameLabels.includes(key === 'values' ? object.key : key)),
    ]),
  );
}
