/**
 * Decides which outage is certain although labels or locations are unknown. It only counts stores and voters, because a
 * store holds at most one voter of a Region wherever it stands.
 *
 * An unseen `max-replicas` is taken to be 3, and no other value would prevent an outage that is found here. With fewer
 * voters, every store is needed. With more, a quorum still needs two stores and three failure domains.
 */

import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { spareMembers } from '../../base/facts/majority';
import { podsWithAssumedZone } from '../../input/formats/operator/domains';
import { type FailureDomain, type FailureLevel, membersAmong } from '../../model/description/failures/levels';
import { leavesNoQuorum, losesQuorum } from './by-counts';
import { failedCopyBounds } from './copies/rule-parts';
import type { Shares } from './copies/shares';
import { regionDamageOf } from './damage';
import type { SurvivalModel } from './model';

/** The fractions of the Regions without a quorum, and without any replica. */
type Outage = Pick<Shares, 'unavailable' | 'lost'>;

/**
 * Returns the outage that no labels and no locations can prevent, or undefined if some can. The size of a partial outage
 * is an estimate. Stores that are already down count as failed, and stores of unknown location as surviving.
 */
export function certainOutage(
  model: SurvivalModel,
  failed: readonly FailureDomain[],
  equivalentFailures: readonly (readonly FailureDomain[])[] = [failed],
): Outage | undefined {
  const { byRole, down, copysets } = model;
  const stores = new Set([...down, ...failed.flatMap((domain) => domain.stores)]);
  const voters = votersOf(model);
  if (stores.size === 0 || voters === 0) return undefined;
  // A dump of the Regions shows where the replicas are, so the labels do not matter.
  const isCounted = copysets !== undefined;
  const stopsAll = !isCounted && stopsEveryRegion(model, stores);
  if (!(isCounted || stopsAll || needsEveryVoter(model) || isWorstOfFatalLevel(model, failed)))
    return undefined;
  const possibleMembers = membersAmong(byRole, []);
  const located = (domains: readonly FailureDomain[]) => domains.map((one) => ({ ...one, possibleMembers }));
  const { shares } = regionDamageOf(model, located(failed), equivalentFailures.map(located));
  const unavailable = stopsAll ? 1 : shares.unavailable;
  // Labels can keep a replica of each Region on another store, unless there is only one replica or no other store.
  const isLossCertain = isCounted || voters === 1 || stores.size === byRole.stores.length;
  return unavailable === 0 ? undefined : { unavailable, lost: isLossCertain ? shares.lost : 0 };
}

/** Returns true if a Region has at most two voters, so that the loss of any store with one of them breaks its quorum. */
export function needsEveryVoter(model: SurvivalModel): boolean {
  return spareMembers(votersOf(model)) === 0;
}

/** Returns the most voters that a Region can have. A rule that matches no store counts, because unknown labels may match it. */
const votersOf = remembered(({ dataClass, byRole }: SurvivalModel): number =>
  Math.min(
    byRole.stores.length,
    sum(dataClass.rules.map(({ role, count }) => (role === 'learner' ? 0 : count))),
  ),
);

/** Returns true if too few stores are left for a quorum, in the whole cluster or among those that the rules allow. */
function stopsEveryRegion(model: SurvivalModel, failed: ReadonlySet<number>): boolean {
  const voters = votersOf(model);
  const fewestLost = sum(
    model.ruleParts.map((part) => (part.votes ? failedCopyBounds(part, failed, true).least : 0)),
  );
  return leavesNoQuorum(failed.size, model.byRole.stores.length, voters) || losesQuorum(fewestLost, voters);
}

/**
 * Returns true if the loss is that of the largest domain on a level that no placement survives, such as one of two zones.
 * Labels can then only shift the outage between the domains, and PD's balance puts the most voters into the largest.
 */
function isWorstOfFatalLevel(model: SurvivalModel, [domain, other]: readonly FailureDomain[]): boolean {
  return domain !== undefined && other === undefined && fatalDomains(model).has(domain.stores.join());
}

/** The stores of each such domain, as text. A named loss can have another path than the same domain of a level. */
const fatalDomains = remembered((model: SurvivalModel): ReadonlySet<string> => {
  // A guessed zone proves nothing.
  const levels = podsWithAssumedZone(model.described.demand.subject.cluster).length > 0 ? [] : model.levels;
  const domains = levels.flatMap((level) => (isFatal(model, level) ? largestDomains(model, level) : []));
  return new Set(domains.map(({ stores }) => stores.join()));
});

/** Returns true if some domain must have more voters of a Region than it can spare. An unlocated store may be anywhere. */
function isFatal(model: SurvivalModel, { domains }: FailureLevel): boolean {
  const voters = votersOf(model);
  const excess = sum(domains.map(({ stores }) => Math.max(0, stores.length - spareMembers(voters))));
  return model.byRole.stores.length - excess < voters;
}

/** Returns the domains with the most stores. Machines count first, because a label `host` keeps voters off one machine. */
function largestDomains(model: SurvivalModel, { domains }: FailureLevel): FailureDomain[] {
  const { stores: all } = model.byRole;
  const spare = spareMembers(votersOf(model));
  const sizes = domains.map(({ stores }) => {
    const machines = new Set(stores.map((store) => all[store]?.machine)).size;
    return stores.length <= spare ? 0 : Math.min(machines, spare + 1) * all.length + stores.length;
  });
  const largest = Math.max(...sizes);
  return domains.filter((_, index) => sizes[index] === largest);
}
