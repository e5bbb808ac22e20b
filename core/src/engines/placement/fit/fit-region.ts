/**
 * Finds the "fit" of a Region: the best assignment of its peers to its placement rules, as PD computes it. This file
 * fills in the input matrices of `FitSearch`, and converts its result. The matrices are flat arrays, with a row for
 * each rule and a column for each peer. Source: tikv/pd pkg/schedule/placement/fit.go, fitRegion.
 */
import { mapped } from '../../../base/collections/mapped';
import { matchesConstraints } from '../label-constraint';
import { type LocationCode, locationCodes } from '../location-codes';
import { type ClusterView, regionStores } from '../model/cluster-view';
import { isDown, isLeader, isLearner, isPending, type Peer, type Region } from '../model/region';
import type { PdRule, RuleRole } from '../model/rule';
import type { Store } from '../model/store';
import { FitSearch } from './fit-search';
import type { RegionFit, RuleFit } from './region-fit';

/**
 * Returns the fit of a Region to the rules that apply to it. If no rule applies, all peers are orphans, which means
 * that they are assigned to no rule.
 */
export function fitRegion(view: ClusterView, region: Region): RegionFit {
  const rules = view.rules.rulesFor(region.startKey, region.endKey);
  return fitPeers({
    region,
    rules,
    stores: regionStores(view, region),
    supportsWitness: view.config.schedule.enableWitness,
  });
}

export interface FitInput {
  readonly region: Region;
  /** The rules that apply to the Region, in order. */
  readonly rules: readonly PdRule[];
  /** The stores of the Region's peers, if PD knows them. */
  readonly stores: readonly Store[];
  readonly supportsWitness: boolean;
}

type MaybeStore = Store | undefined;

/** One shared search, so that every fit reuses its arrays. */
const search = new FitSearch();

export function fitPeers({ region, rules, stores, supportsWitness }: FitInput): RegionFit {
  const peers = sortedPeers(region);
  const peerStores = storesOf(peers, stores);
  search.start(peers.length, rules);
  for (let index = 0; index < rules.length; index++) {
    const rule = rules[index];
    if (rule !== undefined) fillSearchRow(index, rule, region, peers, peerStores, supportsWitness);
  }
  search.run();
  const ruleFits = mapped(rules, (rule, index) => ruleFitOf(index, rule, peers, peerStores));
  const orphanPeers: Peer[] = [];
  for (let index = 0; index < search.orphanCount; index++) {
    const peer = peers[search.orphans[index] ?? 0];
    if (peer !== undefined) orphanPeers.push(peer);
  }
  return { ruleFits, orphanPeers, regionStores: stores };
}

/** Returns the store of each peer. It checks the same index first, because the two lists are usually in the same order. */
function storesOf(peers: readonly Peer[], stores: readonly Store[]): readonly MaybeStore[] {
  const peerStores: MaybeStore[] = [];
  for (let index = 0; index < peers.length; index++) {
    const id = peers[index]?.storeId;
    const store = stores[index];
    peerStores.push(store?.id === id ? store : stores.find((other) => other.id === id));
  }
  return peerStores;
}

/** Returns the peers sorted by health and then by id, so that healthy peers are chosen before pending or down ones. */
function sortedPeers(region: Region): readonly Peer[] {
  const { peers, pendingPeers, downPeers } = region;
  const areAllHealthy = pendingPeers.length === 0 && downPeers.length === 0;
  if (areAllHealthy && peers.every(({ id }, index) => index === 0 || (peers[index - 1]?.id ?? 0) < id))
    return peers;
  const healthRank = (peer: Peer) => {
    if (isDown(region, peer)) return 0;
    return isPending(region, peer) ? 1 : 2;
  };
  // Insertion sort is faster than `sort` for so few elements.
  const sorted = peers.slice();
  for (let next = 1; next < sorted.length; next++) {
    for (let index = next; index > 0; index--) {
      const before = sorted[index - 1];
      const peer = sorted[index];
      if (!before || !peer) break;
      const belongsEarlier = (healthRank(peer) - healthRank(before) || before.id - peer.id) > 0;
      if (!belongsEarlier) break;
      sorted[index - 1] = peer;
      sorted[index] = before;
    }
  }
  return sorted;
}

/**
 * Fills the search's row for one rule: which peers suit the rule, which have the wrong role for it, and how far apart
 * their stores are.
 */
function fillSearchRow(
  ruleIndex: number,
  rule: PdRule,
  region: Region,
  peers: readonly Peer[],
  stores: readonly MaybeStore[],
  supportsWitness: boolean,
): void {
  const rowStart = ruleIndex * peers.length;
  const wantsWitness = supportsWitness && rule.isWitness;
  for (let column = 0; column < peers.length; column++) {
    const peer = peers[column];
    if (peer === undefined) continue;
    const leads = isLeader(region, peer);
    // A witness holds no data, so the leader cannot become one.
    const suits = matchesConstraints(stores[column], rule.labelConstraints) && !(leads && wantsWitness);
    search.suits[rowStart + column] = suits ? 1 : 0;
    const hasDifferentRole = differsFromRule(rule, isLearner(peer), peer.isWitness, leads, supportsWitness);
    search.differs[rowStart + column] = hasDifferentRole ? 1 : 0;
  }
  // `isolates` says whether the rule's peers must be kept apart. `witnesses` has the witness count of each peer's
  // store.
  search.isolates[ruleIndex] = rule.locationLabels.length > 0;
  if (rule.locationLabels.length > 0) fillInDistances(rowStart, rule.locationLabels, stores);
  search.witnesses[ruleIndex] = wantsWitness ? stores.map((store) => store?.witnessCount ?? 0) : undefined;
}

/** Fills the rule's peer-by-peer matrix with PD's score for the distance between each pair of stores. */
function fillInDistances(
  rowStart: number,
  locationLabels: readonly string[],
  stores: readonly MaybeStore[],
): void {
  const codes = locationCodes(locationLabels);
  const locations: LocationCode[] = [];
  for (let index = 0; index < stores.length; index++) {
    const store = stores[index];
    const location = store === undefined ? [] : codes.of(store);
    for (let earlierIndex = 0; earlierIndex < index; earlierIndex++) {
      const score = codes.pairScore(location, locations[earlierIndex] ?? []);
      search.distances[(rowStart + index) * stores.length + earlierIndex] = score;
      search.distances[(rowStart + earlierIndex) * stores.length + index] = score;
    }
    locations.push(location);
  }
}

/**
 * Reads the search's result for one rule. `search.sizes` says how many peers the rule got. Their indexes are at the
 * start of the rule's row in `search.chosen`.
 */
function ruleFitOf(
  ruleIndex: number,
  rule: PdRule,
  peers: readonly Peer[],
  stores: readonly MaybeStore[],
): RuleFit {
  const rowStart = ruleIndex * peers.length;
  const assignedPeers: Peer[] = [];
  const assignedStores: Store[] = [];
  const peersWithDifferentRole: Peer[] = [];
  for (let cell = rowStart; cell < rowStart + (search.sizes[ruleIndex] ?? 0); cell++) {
    const column = search.chosen[cell] ?? 0;
    const peer = peers[column];
    const store = stores[column];
    if (peer === undefined || store === undefined) continue;
    assignedPeers.push(peer);
    assignedStores.push(store);
    if (search.differs[rowStart + column] === 1) peersWithDifferentRole.push(peer);
  }
  return {
    rule,
    peers: assignedPeers,
    stores: assignedStores,
    peersWithDifferentRole,
    isolationScore: search.isolationScores[ruleIndex] ?? 0,
    witnessScore: search.witnessScores[ruleIndex] ?? 0,
  };
}

/** Returns true if a peer's role or witness flag differs from what the rule requires. */
function differsFromRule(
  rule: Pick<PdRule, 'role' | 'isWitness'>,
  isLearner: boolean,
  isWitness: boolean,
  leads: boolean,
  supportsWitness: boolean,
): boolean {
  const wantsWitness = supportsWitness && rule.isWitness;
  return isWitness !== wantsWitness || !hasRole(isLearner, leads, rule.role);
}

function hasRole(isLearner: boolean, leads: boolean, role: RuleRole): boolean {
  switch (role) {
    case 'voter':
      return !isLearner;
    case 'leader':
      return leads;
    case 'follower':
      return !isLearner && !leads;
    case 'learner':
      return isLearner;
  }
}
