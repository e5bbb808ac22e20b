/** Decides whether PD rebuilds the TiFlash replicas lost in a failure. Only other TiFlash stores can hold them. */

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
  readonly classIndex: number;
  /** The stores that the class's TiFlash rule may use. */
  readonly stores: readonly DescribedStore[];
  /** The number of replicas of each Region, limited by the number of stores. */
  readonly count: number;
}

const replicasOf = remembered(({ classes, stores }: Description): readonly Replicas[] =>
  classes.flatMap(({ rules }, classIndex) =>
    rules.filter(isForTiflash).map(({ labelConstraints, count }) => {
      const matchingStores = stores.filter(
        ({ node, store }) => node.role === 'tiflash' && matchesConstraints(store, labelConstraints),
      );
      return { classIndex, stores: matchingStores, count: Math.min(count, matchingStores.length) };
    }),
  ),
);

/** Returns the outcome of TiFlash's repair, or undefined if the modelled data loses no TiFlash replica. */
export function tiflashHealingOf(
  { described, byRole, dataClass, copysets, alreadyFailed, needsSample }: SurvivalModel,
  failed: readonly FailureDomain[],
  pd: Service['pd'],
): Unrendered<TiflashHealing> | undefined {
  // A survival model normally covers one data class. If it was built from a dump of Regions, it has `copysets` and
  // covers all classes.
  const modelReplicas = replicasOf(described).filter(
    ({ classIndex }) => copysets !== undefined || dataClass.classIndexes.has(classIndex),
  );
  if (modelReplicas.length === 0) return undefined;
  const domains = [...failed, alreadyFailed];
  const nodesAt = (indexes: readonly number[]) => indexes.flatMap((index) => byRole.tiflash[index] ?? []);
  const certainlyLost = new Set(nodesAt(domains.flatMap(({ tiflash }) => tiflash)));
  // The worst case adds the nodes of unknown location, which may be in a failed domain.
  const lostAtWorst = new Set([
    ...certainlyLost,
    ...nodesAt(domains.flatMap(({ possibleMembers }) => possibleMembers.tiflash)),
  ]);
  const replicasAffectedBy = (lost: ReadonlySet<Node>) =>
    modelReplicas.filter(({ stores }) => stores.some(({ node }) => lost.has(node)));
  const obstacleOf = (lost: ReadonlySet<Node>) => {
    const affected = replicasAffectedBy(lost);
    if (affected.length === 0) return undefined;
    const noRoom =
      roomAfter({ described, needsSample }, lost, 'tiflash')?.state === 'short'
        ? message(messages.noRoom)
        : undefined;
    return pd === 'lost'
      ? message(messages.noPd)
      : (repairStop(described)?.why ?? tooFewNodesMessage(affected, lost) ?? noRoom);
  };
  const answer = (outcome: TiflashHealing['outcome'], reason: Message) => ({ outcome, reason });
  const obstacle = obstacleOf(certainlyLost);
  if (obstacle !== undefined) return answer('blocked', obstacle);
  const worstCaseObstacle = lostAtWorst.size > certainlyLost.size ? obstacleOf(lostAtWorst) : undefined;
  if (worstCaseObstacle !== undefined)
    return answer('unknown', message(messages.unplaced, { why: worstCaseObstacle }));
  return replicasAffectedBy(certainlyLost).length === 0 ? undefined : answer('full', message(messages.full));
}

/** Returns the stores that can take a replica. A store that is being removed takes none. */
function targetStores({ stores }: Replicas, lost: ReadonlySet<Node>): DescribedStore[] {
  return stores.filter(({ node, state }) => state === 'Up' && !lost.has(node));
}

/** Returns a message if too few TiFlash stores are left for the replicas of some class. */
function tooFewNodesMessage(affected: readonly Replicas[], lost: ReadonlySet<Node>): Message | undefined {
  const lackingStores = affected.find((replicas) => targetStores(replicas, lost).length < replicas.count);
  if (lackingStores === undefined) return undefined;
  const left = targetStores(lackingStores, lost).length;
  return message(left === 0 ? messages.noNode : messages.fewNodes, { left, wanted: lackingStores.count });
}
