/** Works out at which sites the Regions have their leaders and their other replicas, from the model of mean shares. */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { matchesConstraints } from '../../engines/placement/label-constraint';
import type { PdRule } from '../../engines/placement/model/rule';
import type { StoreLabel } from '../../engines/placement/model/store';
import { isMachineLevel } from '../../input/cluster/level-names';
import { type CopyRule, mergedRules } from '../mean-shares/copy-rule';
import { type EqualStores, spreadCopies, spreadLeaders } from '../mean-shares/spread';
import { combined, type Holder, type ReplicaSet, replicaSetsOf } from './replica-sets';
import { type LocatedNode, type Site, type SiteShare, type Sites, sharesBySite } from './sites';

export interface Replica {
  readonly site: Site;
  /** False for a learner. */
  readonly isVoter: boolean;
}

/** The Regions whose replicas are at the same sites. */
export interface RegionPlace {
  /** Their share of the Regions that have a leader. */
  readonly share: number;
  readonly leader: Site;
  /** The other replicas that are up. */
  readonly followers: readonly Replica[];
  /** How many voting followers must confirm a write, so that they and the leader are a majority. */
  readonly confirmations: number;
}

export interface PlacementFacts {
  readonly nodes: readonly LocatedNode[];
  /** The rules for the data's replicas on TiKV. */
  readonly rules: readonly PdRule[];
  /** PD's property `reject-leader`: stores with one of these labels have no leaders. */
  readonly rejectLeader: readonly StoreLabel[];
}

/** Stores that are alike for placement, and at the same site. */
interface StoreKind extends EqualStores {
  readonly sites: readonly Site[];
  readonly isDown: boolean;
  readonly mayLead: boolean;
}

/** A replica before it is known which one leads. */
export interface Slot extends Replica {
  readonly isDown: boolean;
}

/**
 * Returns the places of the Regions that have a majority. Stores that are down keep their replicas, as before a repair.
 * With `leaderSites`, the leaders are at those sites, whatever the rules say.
 */
export function regionPlacesOf(
  facts: PlacementFacts,
  sites: Sites,
  leaderSites?: readonly Site[],
): RegionPlace[] {
  const meanShares = meanSharesOf(facts, sites);
  const { rules, stores, holdings } = meanShares;
  const sets = rules.reduce<ReplicaSet<Slot>[]>(
    (earlier, rule) => {
      const holders = stores.flatMap((store, index) =>
        holdersOf(store, rule, holdings[index]?.get(rule) ?? 0),
      );
      return combined(earlier, replicaSetsOf(holders, Math.round(sum(holders.map(({ mean }) => mean)))));
    },
    [{ places: [], share: 1 }],
  );
  return leaderSites?.length
    ? withLeaders(sets, sharesBySite(leaderSites.map((site) => [site, 1])), false)
    : withLeaders(sets, leadersOf(meanShares));
}

/** Returns each site's share of the leaders, as PD balances them. */
export function leaderSitesOf(facts: PlacementFacts, sites: Sites): SiteShare[] {
  return leadersOf(meanSharesOf(facts, sites));
}

function meanSharesOf(facts: PlacementFacts, sites: Sites) {
  const data = { component: 'tikv', dataClass: 0, share: 1 } as const;
  const rules = [...groupBy(facts.rules, ({ role }) => role === 'learner').values()].flatMap((some) =>
    mergedRules(some, data),
  );
  const stores = storeKindsOf(facts, rules, sites);
  const holdings = spreadCopies(stores, rules, { byDisk: false, isCrowded: false });
  return { rules, stores, holdings };
}

function leadersOf({ rules, stores, holdings }: ReturnType<typeof meanSharesOf>): SiteShare[] {
  const leadersAmong = (counts: (store: StoreKind) => boolean) => {
    const held = holdings.map((holding, index) =>
      stores[index] && counts(stores[index]) ? holding : new Map(),
    );
    const leaders = spreadLeaders(stores, held, rules);
    return sharesBySite(
      stores.flatMap(({ sites: own, group }, index) =>
        own.map((site) => [site, ((leaders[index] ?? 0) * group.count) / own.length] as const),
      ),
    );
  };
  // Raft still elects a store that rejects leaders if no other is left.
  const wanted = leadersAmong(({ isDown, mayLead }) => !isDown && mayLead);
  return wanted.length > 0 ? wanted : leadersAmong(({ isDown }) => !isDown);
}

/** Returns the Regions of these sets that have a majority, with their leaders in the shares of `leading`. */
function withLeaders(
  sets: readonly ReplicaSet<Slot>[],
  leading: readonly SiteShare[],
  mayLeadElsewhere = true,
): RegionPlace[] {
  const places = leading.flatMap(({ site, share }) =>
    scaled(
      sets.flatMap((set) => ledFrom(site, set)),
      share,
    ),
  );
  // A Region without a living voter at those sites elects any other of its voters.
  const elsewhere = !mayLeadElsewhere
    ? []
    : sets
        .filter((set) => !set.places.some((slot) => canLeadAt(slot, leading)))
        .flatMap((set) => scaled(ledFromAnywhere(set), set.share));
  if (elsewhere.length === 0) return scaled(places, 1);
  const ledAsWanted = sets.filter((set) => leading.some(({ site }) => ledFrom(site, set).length > 0));
  return scaled([...scaled(places, sum(ledAsWanted.map(({ share }) => share))), ...elsewhere], 1);
}

/**
 * Works like `withLeaders` for sets whose shares are known, and keeps those. A site's part of the leaders is divided
 * among its voters, and each Region chooses by those weights.
 */
export function withLeadersOfSets(
  sets: readonly ReplicaSet<Slot>[],
  leading: readonly SiteShare[],
): RegionPlace[] {
  const weights = leading.map(({ site, share }) => ({
    site,
    weight: share / sum(sets.flatMap((set) => ledFrom(site, set)).map((region) => region.share)),
  }));
  return sets.flatMap((set) => {
    const wanted = weights.flatMap(({ site, weight }) =>
      ledFrom(site, set).map((region) => ({ ...region, share: region.share * weight })),
    );
    return scaled(wanted.length > 0 ? wanted : ledFromAnywhere(set), set.share);
  });
}

function ledFromAnywhere(set: ReplicaSet<Slot>): RegionPlace[] {
  return [...new Set(set.places.map(({ site }) => site))].flatMap((site) => ledFrom(site, set));
}

function canLeadAt({ site, isVoter, isDown }: Slot, leading: readonly { readonly site: Site }[]): boolean {
  return isVoter && !isDown && leading.some((one) => one.site === site);
}

/** Groups the TiKV stores. A cluster without any gets one at each site for each replica. */
function storeKindsOf(
  { nodes, rejectLeader }: PlacementFacts,
  rules: readonly CopyRule[],
  sites: Sites,
): StoreKind[] {
  const levels = new Set(rules.flatMap((rule) => rule.locationLabels.map((key) => key.toLowerCase())));
  const stores = nodes.flatMap((node) => {
    if (node.role !== 'tikv') return [];
    // A Pod gets the labels of its Node only when it starts, so its location stands for them.
    const labels = [...node.labels, ...[...node.domains].map(([key, value]) => ({ key, value }))];
    const store = { labels };
    return {
      sites: sites.of(node),
      isDown: node.isDown,
      mayLead: !rejectLeader.some(({ key, value }) =>
        labels.some((one) => one.key === key && one.value === value),
      ),
      labels: [...node.domains].filter(([key]) => levels.has(key) && !isMachineLevel(key)),
      rules: rules.flatMap((rule, index) => (matchesConstraints(store, rule.labelConstraints) ? index : [])),
    };
  });
  if (stores.length === 0) {
    const process = { labels: new Map(), rules: rules.map((_, index) => index), diskWeight: 1 };
    const group = { count: sum(rules.map(({ count }) => count)) };
    return [{ group, process, sites: sites.all, isDown: false, mayLead: true }];
  }
  const kinds = groupBy(stores, (one) =>
    [one.sites.map(({ name, part }) => [name, part]), one.isDown, one.mayLead, one.labels, one.rules].join(
      ' ',
    ),
  );
  return [...kinds.values()].map((alike) => {
    const [{ labels, rules: ruleIndexes, ...rest }] = alike;
    const process = { labels: new Map(labels), rules: ruleIndexes, diskWeight: 1 };
    return { group: { count: alike.length }, process, ...rest };
  });
}

/** Divides the replicas of some stores among the sites at which those may be. `each` is the mean on one store. */
function holdersOf({ sites, isDown, group }: StoreKind, rule: CopyRule, each: number): Holder<Slot>[] {
  const isVoter = Number.isFinite(rule.leaderPriority);
  return (each > 0 ? sites : []).map((site) => ({
    place: { site, isVoter, isDown },
    path: [site.city, site.name, `${isDown} ${site.part}`],
    mean: (each * group.count) / sites.length,
  }));
}

/** Returns the Regions of a set whose leader is at a site. The list is empty without a voter there, or without a majority. */
function ledFrom(leader: Site, { places, share }: ReplicaSet<Slot>): RegionPlace[] {
  const up = places.filter(({ isDown }) => !isDown);
  const isCandidate = ({ site, isVoter }: Slot) => isVoter && site === leader;
  const confirmations = Math.floor(places.filter(({ isVoter }) => isVoter).length / 2);
  const leaderIndex = up.findIndex(isCandidate);
  const followers = up.filter((_, index) => index !== leaderIndex);
  if (leaderIndex < 0 || followers.filter(({ isVoter }) => isVoter).length < confirmations) return [];
  return [{ share: share * up.filter(isCandidate).length, leader, followers, confirmations }];
}

function scaled(places: readonly RegionPlace[], total: number): RegionPlace[] {
  const factor = total / sum(places.map(({ share }) => share));
  return places.map((place) => ({ ...place, share: place.share * factor }));
}
