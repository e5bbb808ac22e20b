/** Answers why a store is empty, or fuller than the others: its share of the copies and leaders, and the cause. */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import type { Store } from '../../engines/placement/model/store';
import type { StoreShare, StoreWhy } from '../../model/results/why-result';
import type { Hypothesis } from './hypothesis';
import { proofOf, type SymptomCause } from './symptoms/cause';
import { largeDisk } from './symptoms/causes/disks';
import { ruleExcludes, stillFilling, unevenZones } from './symptoms/causes/regions';
import { storeWeight } from './symptoms/causes/scheduling';
import type { Evidence } from './symptoms/evidence';
import { fewLeaders } from './symptoms/few-leaders';
import { fewRegions } from './symptoms/few-regions';
import { manyLeaders } from './symptoms/many-leaders';

/** A share that differs from another by less than this part counts as equal. The sample is not more exact. */
const tolerance = 0.15;

const differs = (share: number, from: number) => Math.abs(share - from) > tolerance * from;

/** Returns the share of a TiKV store that is up, or undefined for any other store or if the list lacks its leaders. */
export function storeShareOf(
  { layout }: Hypothesis,
  evidence: Evidence,
  why: Unrendered<StoreWhy>,
): Unrendered<StoreShare> | undefined {
  const { up: stores, isMeasured } = evidence;
  const store = stores.find(({ id }) => id === why.id);
  if (store === undefined || (isMeasured && !evidence.given('leaderCount'))) return undefined;
  const shareBy = (countOf: (one: Store) => number) => countOf(store) / (sum(stores.map(countOf)) || 1);
  const peers = groupBy(
    layout.regions.flatMap((region) => region.peers),
    ({ storeId }) => storeId,
  );
  const leaders = groupBy(layout.regions, ({ leader }) => leader?.storeId);
  // PD's score ignores the space of a tiny disk, but TiKV cannot store what PD sends.
  const holdsRegion =
    store.capacityBytes === 0 || store.capacityBytes >= evidence.described.demand.subject.regionBytes;
  const settled = holdsRegion ? shareBy(({ id }) => peers.get(id)?.length ?? 0) : 0;
  const shares = {
    copies: isMeasured ? shareBy(({ regionCount }) => regionCount) : settled,
    leaders: shareBy(({ id, leaderCount }) => (isMeasured ? leaderCount : (leaders.get(id)?.length ?? 0))),
    even: 1 / stores.length,
  };
  const { copies, even } = shares;
  // Returns the first cause of a share that differs from the even one.
  const causeOf = (share: number, ifLess: readonly SymptomCause[], ifMore: readonly SymptomCause[]) => {
    const [has, causes] = share < even ? (['less', ifLess] as const) : (['more', ifMore] as const);
    const proofs = differs(share, even)
      ? causes.map((cause) => proofOf(cause, evidence, { store, has }))
      : [];
    return proofs.flatMap((proof) => (typeof proof === 'object' ? proof.text : [])).slice(0, 1);
  };
  const lasting = fewRegions.causes.filter((cause) => cause !== stillFilling);
  const ofCopies = causeOf(copies, lasting, [ruleExcludes, storeWeight('region'), unevenZones, largeDisk]);
  const causes = [...ofCopies, ...causeOf(shares.leaders, fewLeaders.causes, manyLeaders.causes)];
  const isEmpty = copies < tolerance * even && (!isMeasured || ofCopies.length > 0);
  return { ...shares, isEmpty, ...(causes.length > 0 && { cause: paragraph(causes) }) };
}
