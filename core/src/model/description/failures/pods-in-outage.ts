/**
 * Asks the scheduler's engine which Pods can start while Kubernetes Nodes are lost, and after they return. A lost Node
 * still counts as a domain of a spread. Its Pods stay Terminating, so they count for an anti-affinity but not for a
 * spread (kubernetes/kubernetes, podtopologyspread, countPodsMatchSelector).
 */

import { sum } from '../../../base/collections/sum';
import { nodeFilter, refusalOfEmpty } from '../../../engines/scheduler/filters';
import type { KubernetesNode, KubernetesNodeGroup, Pod } from '../../../engines/scheduler/model';
import { selects } from '../../../engines/scheduler/selectors';
import type { KubernetesIdentity } from '../../../input/cluster/cluster';
import type { PodSet } from '../../../input/cluster/pod-set';
import { schedulingProblemOf, zoneOfNode } from '../../../input/formats/operator/pod-outcomes';
import type { VolumeKind } from '../../../input/formats/operator/volume-kind';

/** What is lost, besides the listed Nodes that are not Ready. */
export interface NodeLoss {
  readonly zones: readonly string[];
  /** The ids of the Pods whose Nodes are lost. */
  readonly pods: ReadonlySet<string>;
}

/** The answers for one set of Pods. Each is worked out when it is asked for. */
export interface SetInOutage {
  readonly set: PodSet;
  /** The number of its Pods on lost Nodes. */
  readonly lost: number;
  /** True if TiDB Operator v2 deals the Pods to topologies. `room` is then that of the worst one. */
  readonly isDealt: boolean;
  /** Returns how many of `count` new Pods start. */
  readonly room: (count: number) => number;
  /** Returns true if more of `count` new Pods start once the lost Node objects are deleted. */
  readonly gainsByDeletion: (count: number) => boolean;
  /** Returns true if a healthy Pod stays Pending once it is recreated. */
  readonly blocksRestart: (volume: VolumeKind) => boolean;
  /** Returns true if `count` failover Pods can keep a lost Pod from returning to its volume. */
  readonly blocksReturn: (count: number, volume: VolumeKind) => boolean;
  /** Returns true if a lost Pod without its volume may return to another zone, once `count` failover Pods run. */
  readonly mayReturnElsewhere: (count: number) => boolean;
}

type Placement = readonly KubernetesNodeGroup[];

const isLost = ({ node }: KubernetesNodeGroup) => node.closed === 'not-ready';
const zoneOf = ({ node }: KubernetesNodeGroup) => zoneOfNode(node);
const asLost = (node: KubernetesNode): KubernetesNode => ({ ...node, closed: 'not-ready' });
const inZone = (zone: string) => (group: KubernetesNodeGroup) => zoneOf(group) === zone;
const onNode = (node: KubernetesNode) => (group: KubernetesNodeGroup) => group.node === node;
const isFree = (volume: VolumeKind) => volume === 'none' || volume === 'shared';
const countOf = (pod: Pod, groups: Placement) =>
  sum(groups.map(({ count, pods }) => count * pods.filter((one) => one === pod).length));

/**
 * Returns the answers for a set, or undefined if it has a constraint that the engine does not know. `zoneByPod` has the
 * known or assumed zones. A Pod without one is put into the zone that has the fewest.
 */
export function podsInOutage(
  kubernetes: KubernetesIdentity,
  loss: NodeLoss,
  zoneByPod: ReadonlyMap<string, string> = new Map(),
): (set: PodSet) => SetInOutage | undefined {
  const lostNames = new Set([...loss.pods].map((id) => kubernetes.nodeOfPod?.get(id)));
  const nodes = kubernetes.nodes?.map((node) => (lostNames.has(node.name) ? asLost(node) : node));
  const sites = [...new Set([...(kubernetes.sites ?? []), ...zoneByPod.values()])];
  const { workloads, groups } = schedulingProblemOf({ ...kubernetes, nodes, sites });
  return (set) => {
    const own = workloads.flatMap((one) => (one.set === set ? one.pod : []));
    if (own.length === 0) return undefined;
    const { affinity, antiAffinity, spread } = set.constraints;
    // Where an unrelated Pod runs is a guess, which must not take the room of this set.
    const related = kubernetes.podSets.filter(
      (other) =>
        other === set ||
        [...affinity, ...antiAffinity, ...spread].some((term) => selects(term, other.constraints)),
    );
    let placement = groups;
    for (const other of related) {
      const pods = workloads.flatMap((one) => (one.set === other ? one.pod : []));
      for (const id of other.instances)
        if (!nodes || !kubernetes.nodeOfPod?.has(id))
          placement = withAssumedPod(placement, pods, zoneByPod.get(id), loss.pods.has(id));
    }
    // Assumed Nodes never run out.
    const during = [...placement, ...(nodes ? [] : groups)].map((group) =>
      loss.zones.includes(zoneOf(group)) ? { ...group, node: asLost(group.node) } : group,
    );
    return answersFor(set, own, during);
  };
}

function answersFor(set: PodSet, own: readonly Pod[], during: Placement): SetInOutage {
  const [lost, live] = [during.filter(isLost), during.filter((group) => !isLost(group))];
  const roomOn = (placement: Placement, count: number) =>
    Math.min(...own.map((pod) => withNewPods(placement, pod, count).started));
  const lostZonesOf = (pod: Pod) => [...new Set(lost.filter(({ pods }) => pods.includes(pod)).map(zoneOf))];
  // Failover Pods that are Pending start before the Terminating Pods are created again.
  const afterReturn = (pod: Pod, count: number, home?: KubernetesNodeGroup) => {
    const { placement, started } = withNewPods(during, pod, count);
    const reopen = ({ node }: KubernetesNodeGroup) => ({ ...node, closed: undefined });
    const node = home && reopen(home);
    const reopened = (home ? withNode(placement, home, [], node) : placement).map((group) =>
      isLost(group) ? { ...group, node: reopen(group), pods: [] } : group,
    );
    // Nothing reserves the Node of a local volume, so at worst they start there.
    const isHome = (group: KubernetesNodeGroup) => group.node === node;
    const first = withNewPods(reopened, pod, count - started, isHome);
    return { isHome, ...withNewPods(first.placement, pod, count - started - first.started) };
  };
  const losesZone = (pod: Pod, count: number) =>
    lostZonesOf(pod).some((zone) => {
      const returning = countOf(pod, lost.filter(inZone(zone)));
      return withNewPods(afterReturn(pod, count).placement, pod, returning, inZone(zone)).started < returning;
    });
  const losesNode = (pod: Pod, count: number) =>
    lost.some((home) => {
      if (!home.pods.includes(pod)) return false;
      const { placement, isHome } = afterReturn(pod, count, home);
      return !takers(placement, pod).some(isHome);
    });
  return {
    set,
    lost: sum(own.map((pod) => countOf(pod, lost))),
    isDealt: own.length > 1,
    room: (count) => roomOn(during, count),
    gainsByDeletion: (count) => roomOn(live, count) > roomOn(during, count),
    blocksRestart: (volume) =>
      own.some((pod) =>
        live.some((group) => {
          if (!group.pods.includes(pod)) return false;
          // The copy keeps this Node apart from its equals.
          const node = { ...group.node };
          const without = withNode(during, group, group.pods.toSpliced(group.pods.indexOf(pod), 1), node);
          const reaches = volume === 'local' ? onNode(node) : inZone(zoneOf(group));
          return !takers(without, pod).some((one) => isFree(volume) || reaches(one));
        }),
      ),
    blocksReturn: (count, volume) =>
      !isFree(volume) &&
      own.some((pod) => losesZone(pod, count) || (volume === 'local' && losesNode(pod, count))),
    mayReturnElsewhere: (count) =>
      own.some((pod) =>
        takers(afterReturn(pod, count).placement, pod).some(
          (group) => !lostZonesOf(pod).includes(zoneOf(group)),
        ),
      ),
  };
}

/** Returns the Nodes on which the Pod may start, apart from its volume. */
export function takers(placement: Placement, pod: Pod): KubernetesNodeGroup[] {
  const counted = placement.map((group) => (isLost(group) ? { ...group, pods: [] } : group));
  const filters = [nodeFilter(pod, counted), nodeFilter({ ...pod, spread: [] }, placement)];
  return placement.filter((group) => !filters.some((refuses) => refuses(group)));
}

/** Starts up to `count` Pods, one after another. */
function withNewPods(before: Placement, pod: Pod, count: number, reaches = (_: KubernetesNodeGroup) => true) {
  let [placement, started] = [before, 0];
  for (; started < count; started++) {
    const group = emptiest(takers(placement, pod).filter(reaches), placement, [pod]);
    if (group === undefined) break;
    placement = withNode(placement, group, [...group.pods, pod]);
  }
  return { placement, started };
}

/** Adds a running Pod whose Node no file shows. It is one of `pods`, which differ in their topologies. */
function withAssumedPod(
  placement: Placement,
  pods: readonly Pod[],
  zone: string | undefined,
  isOnLostNode: boolean,
): Placement {
  const podFor = ({ node }: KubernetesNodeGroup) => pods.find((pod) => !refusalOfEmpty(pod, node));
  const allowed = placement.filter((group) => (zone ?? zoneOf(group)) === zoneOf(group) && podFor(group));
  const group = emptiest(allowed, zone === undefined ? placement : [], pods);
  const pod = group && podFor(group);
  if (!group || !pod) return placement;
  return withNode(placement, group, [...group.pods, pod], isOnLostNode ? asLost(group.node) : group.node);
}

/** Returns the emptiest candidate in the zone that has the fewest of these Pods. */
function emptiest(
  candidates: Placement,
  placement: Placement,
  pods: readonly Pod[],
): KubernetesNodeGroup | undefined {
  const counts = new Map<string, number>();
  for (const group of placement)
    for (const pod of group.pods)
      if (pods.includes(pod)) counts.set(zoneOf(group), (counts.get(zoneOf(group)) ?? 0) + group.count);
  const zoneLoad = (group: KubernetesNodeGroup) => counts.get(zoneOf(group)) ?? 0;
  return candidates.toSorted((a, b) => zoneLoad(a) - zoneLoad(b) || a.pods.length - b.pods.length)[0];
}

/** Changes one Node of a group, and keeps equal Nodes together. */
function withNode(
  placement: Placement,
  group: KubernetesNodeGroup,
  pods: readonly Pod[],
  node = group.node,
): Placement {
  const equal = placement.find(
    (one) =>
      one.node === node && one.pods.length === pods.length && one.pods.every((pod, at) => pod === pods[at]),
  );
  return [
    ...placement.filter((one) => one !== group && one !== equal),
    ...(group.count > 1 ? [{ ...group, count: group.count - 1 }] : []),
    { node, pods, count: (equal?.count ?? 0) + 1 },
  ];
}
