/** Handles close reads, which are reads from the replica in TiDB's own zone: their effect on a design, and their savings. */

import { costIn } from '../../../answers/size/bill';
import { type Message, message, tr } from '../../../base/messages/message';
import type { Steps } from '../../../base/steps';
import { costMessage, type Found, type Search } from '../attempt';
import type { Role } from '../catalogue';
import { changed, type Wish } from '../wish';

const messages = {
  offer: tr('`replicaRead: closest-replicas` saves {saved}: the cheapest design then costs {cost}.'),
  set: tr("Once the cluster is up, run SET GLOBAL tidb_replica_read = '{mode}'."),
  adaptive: tr(
    'The bill counts all reads as local. With closest-adaptive, results under 4 KiB still come from the leader.',
  ),
  oneZone: tr('The design does not use workload.replicaRead: all its nodes are in one zone.'),
};

/**
 * The smallest saving that justifies close reads, as a fraction of the bill. Each such read asks the leader for a
 * read index.
 */
const savingLeast = 0.05;

/** Returns true if the plan reads from the closest replicas. */
export function readsClose({ plan }: Wish): boolean {
  return plan.workload.replicaRead?.value.startsWith('closest') === true;
}

/**
 * Rounds TiDB's machines up to the same number in each zone if reads are close. A zone's stores then serve the reads
 * of its TiDB servers, so only equal zones keep the load even.
 */
export function inEveryZone(wish: Wish, zones: number, role: Role, machines: number): number {
  const isSpread = role === 'tidb' && readsClose(wish) && wish.plan.workload.zone === undefined;
  return isSpread ? zones * Math.ceil(machines / zones) : machines;
}

/**
 * Returns the wish with close reads. Returns undefined if the plan sets `replicaRead` or `zone`, or traffic has no
 * price.
 */
export function withCloseReads(wish: Wish): Wish | undefined {
  const { prices, workload } = wish.plan;
  return prices.traffic === undefined || workload.replicaRead !== undefined || workload.zone !== undefined
    ? undefined
    : changed(wish, { 'workload.replicaRead': 'closest-replicas' });
}

/** Searches again with close reads, and offers them if the cheapest design becomes clearly cheaper. */
export function* closeReadsOffer(wish: Wish, usual: Found, search: Search): Steps<Message[]> {
  const { design } = usual;
  const close =
    costIn(design, 'traffic') > savingLeast * design.costPerMonth ? withCloseReads(wish) : undefined;
  const found = close && (yield* search({ ...close, isTrial: true })).found;
  if (found === undefined || !paysOff(usual, found)) return [];
  const cost = found.design.costPerMonth;
  const saved = design.costPerMonth - cost;
  const args = { cost: costMessage(cost, 'USD'), saved: costMessage(saved, 'USD') };
  return [message(messages.offer, args)];
}

/** Returns true if the design with `close` reads is clearly cheaper than the `usual` one. */
export function paysOff(usual: Found, close: Found): boolean {
  return close.design.costPerMonth < (1 - savingLeast) * usual.design.costPerMonth;
}

/** Returns the notes for a plan with close reads, such as the SQL statement that the user has to run. */
export function closeReadsNotes(wish: Wish, { cluster, design }: Found): Message[] {
  if (!readsClose(wish)) return [];
  const mode = cluster.demand.subject.plan?.workload.replicaRead?.value;
  if (mode === undefined) return [message(messages.oneZone)];
  const isOptimistic = mode === 'closest-adaptive' && costIn(design, 'traffic') > 0;
  return [message(messages.set, { mode }), ...(isOptimistic ? [message(messages.adaptive)] : [])];
}
