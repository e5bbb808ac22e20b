/**
 * Decides on which nodes the plan's measurements were made. A measurement such as `observed.storeUsed` is a mean over
 * nodes, so it gives a total only together with those nodes. Nodes that were added later share that total.
 */

import { sum } from '../../../base/collections/sum';
import { roleName } from '../../../base/facts/roles';
import type { Message } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import type { Cluster, Instance } from '../../../input/cluster/cluster';
import type { MeasuredRole, Plan } from '../../../input/formats/plan/plan';
import { instancesOf } from '../components';
import { coresOf } from '../core-pools';
import { diskBytesReader } from '../disk-parts';
import { median } from '../hardware';
import { idleNeeds } from '../memory/process-needs';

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
  const listed = (role: MeasuredRole) => measurableNodes(source, role).slice(0, nodes?.[role]?.value);
  const ofRole = (role: MeasuredRole): MeasuredNodes => {
    const count = nodes?.[role]?.value ?? listed(role).length;
    return { count, cores: cores?.[role]?.value.mid ?? totalOver(count, coresOf(listed(role))) };
  };
  const tikv = ofRole('tikv');
  const disks = listed('tikv').map(diskBytesReader(source));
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
function totalOver(count: number, figures: readonly (number | undefined)[]): number | undefined {
  const typical = median(figures);
  return typical && sum(figures.map((figure) => figure ?? typical)) + (count - figures.length) * typical;
}
