/** Finds where two lists of equal rank contradict each other. Neither is believed there. */

import { groupBy } from '../../base/collections/maps';
import type { Cluster } from '../../input/cluster/cluster';
import type { Dispute } from '../../input/cluster/kubectl-sources';
import { stateOfWord } from '../../input/cluster/shown';
import type { ImportedNode } from '../../input/import/inventory';
import type { KubectlNode } from '../../input/import/kubectl/listing';
import type { List } from './choose';

/** Returns the Pods of the cluster whose Node or state differs between two lists, or which only one of them has. */
export function podDisputes(lists: readonly List<ImportedNode>[], { instances }: Cluster): Dispute[] {
  const groupOf = (name: string) => name.slice(0, name.lastIndexOf('-'));
  const ownGroups = new Set(instances.map(({ id }) => groupOf(id.split('.')[0] ?? id)));
  const groupsIn = (pods: readonly ImportedNode[]) =>
    groupBy(
      pods.filter(({ address }) => ownGroups.has(groupOf(address))),
      ({ address }) => groupOf(address),
    );
  return disputesIn(lists, (one, other) => {
    const otherGroups = groupsIn(other);
    const sharesPod = one.some((pod) => other.some((twin) => isSamePod(pod, twin)));
    return [...groupsIn(one)].flatMap(([group, pods]) => {
      const twins = (otherGroups.get(group) ?? []).filter((twin) => pods.some((pod) => isNear(pod, twin)));
      // Lists without a common Pod are parts of one list. But TiDB Operator 2 renames a Pod that it replaces.
      const areRivals =
        twins.length > 0 && (sharesPod || (twins.length > 1 && /-[a-z\d]{6}$/.test(pods[0].address)));
      const lackedBy = (list: readonly ImportedNode[]) => (pod: ImportedNode) =>
        areRivals && !list.some((twin) => isSamePod(pod, twin));
      const differs = (pod: ImportedNode) => {
        const twin = twins.findLast((each) => isSamePod(pod, each));
        return (
          pods.findLast((each) => isSamePod(pod, each)) === pod &&
          (differ(pod.machine, twin?.machine) || differ(stateOfWord(pod.state), stateOfWord(twin?.state)))
        );
      };
      return [...pods.filter(differs), ...pods.filter(lackedBy(twins)), ...twins.filter(lackedBy(pods))].map(
        ({ address }) => address,
      );
    });
  });
}

function isSamePod(one: ImportedNode, other: ImportedNode): boolean {
  return one.address === other.address && isNear(one, other);
}

function isNear(one: ImportedNode, other: ImportedNode): boolean {
  return !differ(one.owner?.namespace || undefined, other.owner?.namespace || undefined);
}

/** Returns the Nodes whose state differs between two lists, or one of their labels with these `keys`. */
export function nodeDisputes(lists: readonly List<KubectlNode>[], keys: readonly string[]): Dispute[] {
  const labelOf = ({ labels, shownKeys }: KubectlNode, key: string) =>
    shownKeys?.includes(key) === false ? undefined : (labels.get(key) ?? '');
  const stateOf = ({ closed, lacksState }: KubectlNode) => (lacksState ? undefined : (closed ?? 'open'));
  // The user may name a list of one pool beside a list of all Nodes. In a folder, one of the two is more likely old.
  const mustBeWhole = lists.every(({ file }) => file.state || file.companion);
  return disputesIn(lists, (one, other) => {
    const twins = new Map(other.map((node) => [node.name, node]));
    const names = new Set(one.map(({ name }) => name));
    const areRivals = mustBeWhole && one.some(({ name }) => twins.has(name));
    const differs = (node: KubectlNode) => {
      const twin = twins.get(node.name);
      if (twin === undefined) return areRivals;
      return (
        differ(stateOf(node), stateOf(twin)) ||
        keys.some((key) => differ(labelOf(node, key), labelOf(twin, key)))
      );
    };
    return [...one.filter(differs), ...other.filter(({ name }) => areRivals && !names.has(name))].map(
      ({ name }) => name,
    );
  });
}

/** Two values differ only if both are known. */
function differ(one: string | undefined, other: string | undefined): boolean {
  return one !== undefined && other !== undefined && one !== other;
}

function disputesIn<Item>(
  lists: readonly List<Item>[],
  disputedNames: (one: readonly Item[], other: readonly Item[]) => string[],
): Dispute[] {
  return lists.flatMap((one, at) =>
    lists.slice(at + 1).flatMap((other) => {
      const names = disputedNames(one.items, other.items);
      return names.length === 0
        ? []
        : { paths: [one.file.parsed.path, other.file.parsed.path] as const, names };
    }),
  );
}
