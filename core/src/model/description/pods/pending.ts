/** Says which Pods can stay Pending, and what that does to the cluster. */

import { remembered } from '../../../base/collections/remembered';
import { type Role, roleName } from '../../../base/facts/roles';
import { type Message, message, tr } from '../../../base/messages/message';
import type { SchedulingRefusal } from '../../../engines/scheduler/model';
import type { SchedulingOutcome } from '../../../engines/scheduler/outcome';
import { untoleratedTaint } from '../../../engines/scheduler/selectors';
import type { Cluster } from '../../../input/cluster/cluster';
import type { PodSet } from '../../../input/cluster/pod-set';
import { discoveryRefusalOf, podOutcomeOf, zoneListsOf } from '../../../input/formats/operator/pod-outcomes';
import { suspensionTroubleOf } from './suspended';

const messages = {
  certain: tr('{pending} of {count} {role} would stay Pending'),
  possible: tr('Up to {pending} of {count} {role} may stay Pending'),
  discovery: tr('The discovery Pod would stay Pending, so {role} cannot start'),
  unknown: tr('Cannot tell whether every {role} Pod finds a Node'),
};

export interface PendingPods {
  readonly set: PodSet;
  readonly outcome: SchedulingOutcome;
  /** True if as many stay Pending in every placement, on Nodes or in zones that the files name. */
  readonly isCertain: boolean;
  readonly text: Message;
}

/** Returns the sets of which some placement leaves a Pod without a Node. */
export const pendingPodsOf = remembered(({ kubernetes }: Cluster): PendingPods[] =>
  (kubernetes?.podSets ?? []).flatMap((set) => {
    const outcome = kubernetes && podOutcomeOf(kubernetes, set);
    if (!outcome?.pending.most) return [];
    const { least, most } = outcome.pending;
    const isCertain =
      least === most && Boolean(kubernetes?.nodes ?? (kubernetes?.sites?.length || zoneListsOf(set).length));
    const args = { pending: most, count: set.instances.length, role: roleName(set.role) };
    return { set, outcome, isCertain, text: message(isCertain ? messages.certain : messages.possible, args) };
  }),
);

export interface PendingDiscovery {
  /** The set that waits for the discovery service. */
  readonly set: PodSet;
  readonly refusal: SchedulingRefusal;
  /**
   * Why the cluster may start all the same. With `started`, the files show that it runs, and a PD with data does not ask
   * the service again. With `other-nodes`, the Pod may use any Node, and the list has only the cluster's own tainted pools.
   * TiDB Operator itself runs somewhere, so such a list probably leaves out other Nodes.
   */
  readonly excuse: 'started' | 'other-nodes' | undefined;
  readonly text: Message;
}

/** Returns the discovery Pods that fit on none of the listed Nodes. Source: TiDB Operator v1.6.6, pd_start_script.go. */
export const pendingDiscoveryOf = remembered(({ kubernetes, running, shown }: Cluster): PendingDiscovery[] =>
  (kubernetes?.podSets ?? []).flatMap((set) => {
    const refusal = kubernetes && set.instances.length > 0 && discoveryRefusalOf(kubernetes, set);
    if (!refusal) return [];
    // A PD that waits is listed as Running too. The other Pods are created only once PD serves.
    const hasStarted =
      running !== undefined ||
      kubernetes.podSets.some(
        ({ role, spec, instances }) =>
          spec === set.spec &&
          (role === 'tikv' || role === 'tidb') &&
          instances.some((id) => kubernetes.nodeOfPod?.has(id) || shown?.states.get(id)?.state === 'Up'),
      );
    const mayUseOthers =
      refusal.filter === 'taint' &&
      set.discovery?.constraints.allowedNodes.some(({ length }) => length === 0) &&
      kubernetes.nodes?.every((node) =>
        kubernetes.podSets.some(({ constraints }) => !untoleratedTaint(constraints, node)),
      );
    const excuse = mayUseOthers ? 'other-nodes' : hasStarted ? 'started' : undefined;
    return { set, refusal, excuse, text: message(messages.discovery, { role: roleName(set.role) }) };
  }),
);

/** Returns the worst that the scheduler or `suspendAction` does to the cluster's start, or undefined if every Pod runs. */
export function startTroubleOf(cluster: Cluster): StartTrouble | undefined {
  if (cluster.kubernetes === undefined) return undefined;
  const troubles = [suspensionTroubleOf(cluster), pendingTroubleOf(cluster)];
  return ['failed', 'unknown', 'warning'].flatMap((status) =>
    troubles.filter((one) => one?.status === status),
  )[0];
}

interface StartTrouble {
  readonly status: 'failed' | 'unknown' | 'warning';
  readonly text: Message;
  /** Only a suspension has these: its condition, and the trouble as a clause. */
  readonly what?: 'suspended';
  readonly clause?: Message;
}

function pendingTroubleOf(cluster: Cluster): StartTrouble | undefined {
  const all = pendingPodsOf(cluster);
  const fatal =
    all.find(({ set }) => cannotServe(cluster, set.role)) ??
    pendingDiscoveryOf(cluster).find(({ excuse }) => !excuse);
  if (fatal) return { status: 'failed', text: fatal.text };
  const possible = all.find(({ isCertain }) => !isCertain);
  if (possible) return { status: 'unknown', text: possible.text };
  const undecided = undecidedStartOf(cluster);
  if (undecided) return { status: 'unknown', text: undecided };
  return all[0] && { status: 'warning', text: all[0].text };
}

/** Names the first role for which a constraint is unknown, or the search over the listed Nodes reached its limit. */
export function undecidedStartOf({ kubernetes }: Cluster): Message | undefined {
  const undecided =
    kubernetes?.nodes &&
    kubernetes.podSets.find(
      (set) =>
        set.instances.some((id) => !kubernetes.nodeOfPod?.has(id)) &&
        !podOutcomeOf(kubernetes, set)?.isComplete,
    );
  return undecided && message(messages.unknown, { role: roleName(undecided.role) });
}

/** Returns the ids of a role's Pods that never start. A Pod that some output lists keeps the state that it has there. */
function neverStarted(cluster: Cluster, role?: Role): string[] {
  const { kubernetes, shown, running } = cluster;
  const stores = new Set([...(running?.storeOf.keys() ?? [])].map(({ id }) => id));
  const isListed = (id: string, { role: own }: PodSet) =>
    kubernetes?.nodeOfPod?.has(id) ||
    shown?.states.has(id) ||
    shown?.seenRoles.has(own) ||
    (own === 'tikv' ? stores.has(id) : stores.size > 0);
  return pendingPodsOf(cluster).flatMap(({ set, outcome, isCertain }) =>
    (role ?? set.role) === set.role && (isCertain || kubernetes?.nodes)
      ? set.instances
          .filter((id) => !isListed(id, set))
          .reverse()
          .slice(0, outcome.pending.least)
      : [],
  );
}

/** TiDB Operator creates no TiKV without a majority of PD, and no TiDB without a store. */
function cannotServe(cluster: Cluster, role: Role): boolean {
  const count = cluster.instances.filter((pod) => pod.role === role).length;
  const started = count - neverStarted(cluster, role).length;
  return role === 'pd' ? 2 * started <= count : (role === 'tikv' || role === 'tidb') && started === 0;
}

/** Leaves out the Pods that fit on none of the listed Nodes. A cluster that cannot start stays as it is written. */
export function withoutPendingPods(cluster: Cluster): Cluster {
  if (cluster.kubernetes?.nodes === undefined || pendingTroubleOf(cluster)?.status === 'failed')
    return cluster;
  const ids = new Set(neverStarted(cluster));
  return ids.size === 0
    ? cluster
    : { ...cluster, instances: cluster.instances.filter(({ id }) => !ids.has(id)) };
}
