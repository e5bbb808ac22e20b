/** Decides whether PD rebuilds the TiFlash replicas that a failure takes. Only other TiFlash stores can hold them. */

import { remembered } from '../../base/collections/remembered';
import { type Message, message, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import { matchesConstraints } from '../../engines/placement/label-constraint';
import { roomAfter } from '../../model/capacity/room-after';
import { isForTiflash } from '../../model/description/classes';
import type { Description } from '../../model/description/describe';
import type { FailureDomain } from '../../model/description/failures/levels';
import type { Node } from '../../model/description/nodes';
import type { DescribedStore } from '../../model/description/stores';
import type { TiflashHealing } from '../../model/results/results';
import type { Service } from '../../model/results/service';
import type { SurvivalModel } from './model';
import { repairStop } from './repair-problem';

const messages = {
  full: tr('PD rebuilds the missing TiFlash replicas on the other TiFlash nodes.'),
  noNode: tr('No TiFlash node is left for the TiFlash replicas.'),
  fewNodes: tr('TiFlash keeps {left} of {wanted} replicas: no TiFlash node is left for the others.'),
  noRoom: tr('The TiFlash disks that are left have no room for all TiFlash replicas.'),
  noPd: tr('PD rebuilds no TiFlash replica without its majority.'),
  unplaced: tr('The location of TiFlash is unknown. If the failure hits it: {why}'),
};

/** The TiFlash replicas of one class of data. */
interface Replicas {
  /** The index of the class of data. */
  readonly part: number;
  /** The stores that the class's TiFlash rule may use. */
  readonly stores: readonly DescribedStore[];
  /** The number of replicas of each Region, limited by the number of stores. */
  readonly count: number;
}

const replicasOf = remembered(({ classes, stores }: Description): readonly Replicas[] =>
  classes.flatMap(({ rules }, part) =>
    rules.filter(isForTiflash).map(({ labelConstraints, count }) => {
      const own = stores.filter(
        ({ node, store }) => node.role === 'tiflash' && matchesConstraints(store, labelConstraints),
      );
      return { part, stores: own, count: Math.min(count, own.length) };
    }),
  ),
);

/** Returns the outcome of TiFlash's repair, or undefined if the failure takes no TiFlash replica of the model's data. */
export function tiflashHealingOf(
  { cluster, where, data, copysets, gone }: SurvivalModel,
  failed: readonly FailureDomain[],
  pd: Service['pd'],
): Unrendered<TiflashHealing> | undefined {
  // If the Regions of a dump are counted, one model covers all classes.
  const asked = replicasOf(cluster).filter(({ part }) => copysets !== undefined || data.parts.has(part));
  if (asked.length === 0) return undefined;
  const domains = [...failed, gone];
  const nodesAt = (indexes: readonly number[]) => indexes.flatMap((at) => where.tiflash[at] ?? []);
  const certain = new Set(nodesAt(domains.flatMap(({ tiflash }) => tiflash)));
  const worst = new Set([...certain, ...nodesAt(domains.flatMap(({ perhaps }) => perhaps.tiflash))]);
  const hitBy = (lost: ReadonlySet<Node>) =>
    asked.filter(({ stores }) => stores.some(({ node }) => lost.has(node)));
  const obstacleOf = (lost: ReadonlySet<Node>) => {
    const hit = hitBy(lost);
    if (hit.length === 0) return undefined;
    const noRoom =
      roomAfter(cluster, lost, 'tiflash')?.state === 'short' ? message(messages.noRoom) : undefined;
    return pd === 'lost'
      ? message(messages.noPd)
      : (repairStop(cluster)?.why ?? fewNodes(hit, lost) ?? noRoom);
  };
  const answer = (outcome: TiflashHealing['outcome'], reason: Message) => ({ outcome, reason });
  const obstacle = obstacleOf(certain);
  if (obstacle !== undefined) return answer('blocked', obstacle);
  const why = worst.size > certain.size ? obstacleOf(worst) : undefined;
  if (why !== undefined) return answer('unknown', message(messages.unplaced, { why }));
  return hitBy(certain).length === 0 ? undefined : answer('full', message(messages.full));
}

/** Returns the stores that can take a replica. A store that is being removed takes none. */
function takers({ stores }: Replicas, lost: ReadonlySet<Node>): DescribedStore[] {
  return stores.filter(({ node, state }) => state === 'Up' && !lost.has(node));
}

function fewNodes(hit: readonly Replicas[], lost: ReadonlySet<Node>): Message | undefined {
  const short = hit.find((replicas) => takers(replicas, lost).length < replicas.count);
  if (short === undefined) return undefined;
  const left = takers(short, lost).length;
  return message(left === 0 ? messages.noNode : messages.fewNodes, { left, wanted: short.count });
}
