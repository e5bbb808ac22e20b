/**
 * A close read is served by the replica in TiDB's own zone. This file computes how such reads change a design and its
 * cost.
 */

import { costIn } from '../../../answers/size/prices/bill';
import { type Message, message, tr } from '../../../base/messages/message';
import type { Steps } from '../../../base/steps';
import { asksForClosest } from '../../../model/network/replica-reads';
import { costMessage, type DesignSearch, type FoundDesign } from '../attempt';
import type { DesignRole } from '../catalogue';
import { type Wish, withPlanChanges } from '../wish';

const messages = {
  offer: tr('`replicaRead: closest-replicas` saves {saved}: the cheapest design then costs {cost}.'),
  set: tr("Once the cluster is up, run SET GLOBAL tidb_replica_read = '{mode}'."),
  oneZone: tr('The design does not use workload.replicaRead: all its nodes are in one zone.'),
};

/**
 * The smallest saving that justifies close reads, as a fraction of the bill. Close reads add latency, because each
 * one first asks the leader for a read index.
 */
const minSaving = 0.05;

/** Returns true if the plan reads from the closest replicas. */
export function usesCloseReads({ plan }: Wish): boolean {
  return asksForClosest(plan.workload.replicaRead?.value);
}

/**
 * Rounds the number of TiDB machines up to a multiple of `zoneCount` if the plan has close reads. Each zone's stores
 * then serve that zone's TiDB servers, so their load is even only if all zones have equally many servers.
 */
export function roundedUpForCloseReads(
  wish: Wish,
  zoneCount: number,
  role: DesignRole,
  machineCount: number,
): number {
  const needsEqualZones = role === 'tidb' && usesCloseReads(wish) && wish.plan.workload.zone === undefined;
  return needsEqualZones ? zoneCount * Math.ceil(machineCount / zoneCount) : machineCount;
}

/**
 * Returns the wish with close reads. Returns undefined if the plan sets `replicaRead` or `zone`, or traffic has no
 * price.
 */
export function withCloseReads(wish: Wish): Wish | undefined {
  const { prices, workload } = wish.plan;
  return prices.traffic === undefined || workload.replicaRead !== undefined || workload.zone !== undefined
    ? undefined
    : withPlanChanges(wish, { 'workload.replicaRead': 'closest-replicas' });
}

/** Searches again with close reads, and offers them if the cheapest design becomes clearly cheaper. */
export function* closeReadsOffer(
  wish: Wish,
  withLeaderReads: FoundDesign,
  search: DesignSearch,
): Steps<Message[]> {
  const { design } = withLeaderReads;
  // Close reads save only traffic, so the search is skipped unless traffic is a large enough part of the bill.
  const closeReadsWish =
    costIn(design, 'traffic') > minSaving * design.costPerMonth ? withCloseReads(wish) : undefined;
  // `isTrial` skips the examination of failures, because this design is needed only for its cost.
  const cheaperDesign = closeReadsWish && (yield* search({ ...closeReadsWish, isTrial: true })).found;
  if (cheaperDesign === undefined || !closeReadsPayOff(withLeaderReads, cheaperDesign)) return [];
  const cost = cheaperDesign.design.costPerMonth;
  const saved = design.costPerMonth - cost;
  const args = { cost: costMessage(cost, 'USD'), saved: costMessage(saved, 'USD') };
  return [message(messages.offer, args)];
}

/** Returns true if the design with close reads is clearly cheaper than the design with reads from the leaders. */
export function closeReadsPayOff(withLeaderReads: FoundDesign, withCloseReads: FoundDesign): boolean {
  return withCloseReads.design.costPerMonth < (1 - minSaving) * withLeaderReads.design.costPerMonth;
}

/** Returns the notes for a plan with close reads, such as the SQL statement that the user has to run. */
export function closeReadsNotes(wish: Wish, { described }: FoundDesign): Message[] {
  if (!usesCloseReads(wish)) return [];
  const mode = described.demand.subject.plan?.workload.replicaRead?.value;
  if (mode === undefined) return [message(messages.oneZone)];
  return [message(messages.set, { mode })];
}
