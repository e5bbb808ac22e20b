/**
 * Decides on which nodes the plan's measurements were made. A measurement such as `observed.storeUsed` is a mean over
 * nodes, so it gives a total only together with those nodes. Nodes that were added later share that total.
 */

import { sum } from '../../../base/collections/sum';
import { roleName } from '../../../base/facts/roles';
import type { Message } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import type { Cluster, Instance } from '../../../input/cluster/cluster';
import { isOnOrder } from '../../../input/cluster/stand-ins';
import type { MeasuredRole, Plan } from '../../../input/formats/plan/plan';
import { instancesOf } from '../components';
import { coresOf } from '../core-pools';
import { diskBytesReader } from '../disk-parts';
import { median } from '../hardware';
import { idleNeeds } from '../memory/process-needs';

type Figures = readonly (number | undefined)[];

export interface MeasuredNodes {
  readonly count: number;
  /** The cores of all these nodes. Undefined if no file gives the cores of the role. */
  readonly cores: number | undefined;
}

/** The cluster at the time of the plan's measurements. */
export interface MeasuredOn extends Readonly<Record<MeasuredRole, MeasuredNodes>> {
  /** The bytes of all disks of the measured TiKV. Undefined if one of them is unknown. */
  readonly diskBytes: number | undefined;
  /** The bytes of all block caches of the measured TiKV. Undefined if they are unknown, or no hit rate was measured. */
  readonly cacheBytes: number | undefined;
  /** The mean number of copies that a Region had on TiKV. */
  readonly copies: number;
}

/** Returns the nodes of a role that a measurement is about. If TiFlash keeps its data in S3, these are its Compute Nodes. */
export function measurableNodes(cluster: Cluster, role: MeasuredRole): readonly Instance[] {
  const computeNodes = role === 'tiflash' ? instancesOf(cluster, 'tiflash-compute') : [];
  return computeNodes.length > 0 ? computeNodes : instancesOf(cluster, role);
}

/** Returns those of `measurableNodes` that run today. A node on order was never measured, unless there is no other. */
export function runningNodes(cluster: Cluster, role: MeasuredRole): readonly Instance[] {
  const nodes = measurableNodes(cluster.proposed?.today ?? cluster, role);
  return nodes.every(isOnOrder) ? nodes : nodes.filter((node) => !isOnOrder(node));
}

/**
 * Returns the cluster at the time of the measurements. The plan's `observed.nodes`, `cores`, `blockCaches` and
 * `replicas` decide first. The rest comes from today's cluster if `cluster` is a proposal, and otherwise from `cluster` itself. If the files have
 * more nodes than were measured, the first ones count as measured. `copiesOn` gives the copies that a number of the
 * cluster's stores can hold.
 */
export function measuredOnOf(
  cluster: Cluster,
  plan: Plan | undefined,
  copiesOn: (stores: number) => number,
): MeasuredOn {
  const { proposed } = cluster;
  const { nodes, cores, replicas, cacheHitRate, blockCaches } = plan?.observed ?? {};
  const source = proposed?.today ?? cluster;
  const listed = (role: MeasuredRole) => runningNodes(cluster, role).slice(0, nodes?.[role]?.value);
  // A size that today's files lack describes today, also if only a proposal states it.
  const figuresOf = (role: MeasuredRole, read: (of: Cluster, nodes: readonly Instance[]) => Figures) => {
    const figures = read(source, listed(role));
    const isUnknown = proposed !== undefined && figures.every((figure) => figure === undefined);
    return isUnknown ? read(cluster, measurableNodes(cluster, role).slice(0, figures.length)) : figures;
  };
  const ofRole = (role: MeasuredRole): MeasuredNodes => {
    const count = nodes?.[role]?.value ?? listed(role).length;
    return {
      count,
      cores:
        cores?.[role]?.value.mid ??
        totalOver(
          count,
          figuresOf(role, (_, some) => coresOf(some)),
        ),
    };
  };
  const tikv = ofRole('tikv');
  const disks = figuresOf('tikv', (of, some) => some.map(diskBytesReader(of)));
  const isOfToday = proposed !== undefined && tikv.count === measurableNodes(source, 'tikv').length;
  const caches = () => listed('tikv').map((store) => idleNeeds(source, plan).get(store)?.cacheBytes);
  return {
    tikv,
    tidb: ofRole('tidb'),
    tiflash: ofRole('tiflash'),
    diskBytes: disks.includes(undefined) ? undefined : totalOver(tikv.count, disks),
    cacheBytes: cacheHitRate && (blockCaches?.value.mid ?? totalOver(tikv.count, caches())),
    copies:
      replicas?.value.mid ??
      (isOfToday ? proposed.copies : Math.min(proposed?.copies ?? Infinity, copiesOn(tikv.count))),
  };
}

/** Returns a list such as `6 TiKV and 3 TiDB` for the measured nodes of some roles. */
export function countedRoles(measuredOn: MeasuredOn, roles: readonly MeasuredRole[]): Message {
  return listOf(roles.map((role) => `${measuredOn[role].count} ${roleName(role)}`));
}

/** Returns the total of a figure over `count` nodes. A node without a figure, or one that has been removed, has the median. */
function totalOver(count: number, figures: Figures): number | undefined {
  const typical = median(figures);
  return typical && sum(figures.map((figure) => figure ?? typical)) + (count - figures.length) * typical;
}
