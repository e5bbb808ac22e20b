/**
 * Finds the "fit" of a Region: the best assignment of its peers to its rules, as PD computes it. Source: tikv/pd
 * pkg/schedule/placement/fit.go, fitRegion.
 */
import { mapped } from '../../../base/collections/mapped';
import { matchesConstraints } from '../label-constraint';
import { type LocationCode, locationCodes } from '../location-codes';
import { type ClusterView, regionStores } from '../model/cluster-view';
import { isDown, isLeader, isLearner, isPending, type Peer, type Region } from '../model/region';
import type { Rule, RuleRole } from '../model/rule';
import type { Store } from '../model/store';
import { FitSearch } from './fit-search';
import type { RegionFit, RuleFit } from './region-fit';

/** Returns the fit of a Region to the rules that apply to it. If no rule applies, all peers are orphans. */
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
  readonly rules: readonly Rule[];
  /** The stores of the Region's peers, if PD knows them. */
  readonly stores: readonly Store[];
  readonly supportsWitness: boolean;
}

type MaybeStore = Store | undefined;

/** One shared search, so that every fit reuses its arrays. */
const search = new FitSearch();

export function fitPeers({ region, rules, stores, supportsWitness }: FitInput): RegionFit {
  const peers = sortedPeers(region);
  const own = storesOf(peers, stores);
  search.start(peers.length, rules);
  for (let at = 0; at < rules.length; at++) {
    const rule = rules[at];
    if (rule !== undefined) fillIn(at, rule, region, peers, own, supportsWitness);
  }
  search.run();
  const ruleFits = mapped(rules, (rule, at) => ruleFitOf(at, rule, peers, own));
  const orphanPeers: Peer[] = [];
  for (let at = 0; at < search.orphanCount; at++) {
    const peer = peers[search.orphans[at] ?? 0];
    if (peer !== undefined) orphanPeers.push(peer);
  }
  return { ruleFits, orphanPeers, regionStores: stores };
}

/** Returns the store of each peer. It checks the same index first, because the two lists are usually in the same order. */
function storesOf(peers: readonly Peer[], stores: readonly Store[]): readonly MaybeStore[] {
  const found: MaybeStore[] = [];
  for (let at = 0; at < peers.length; at++) {
    const id = peers[at]?.storeId;
    const store = stores[at];
    found.push(store?.id === id ? store : stores.find((other) => other.id === id));
  }
  return found;
}

/** Returns the peers sorted by health and then by id, so that healthy peers are chosen before pending or down ones. */
function sortedPeers(region: Region): readonly Peer[] {
  const { peers, pendingPeers, downPeers } = region;
  const isWell = pendingPeers.length === 0 && downPeers.length === 0;
  if (isWell && peers.every(({ id }, at) => at === 0 || (peers[at - 1]?.id ?? 0) < id)) return peers;
  const health = (peer: Peer) => {
    if (isDown(region, peer)) return 0;
    return isPending(region, peer) ? 1 : 2;
  };
  // Insertion sort is faster than `sort` for so few elements.
  const sorted = peers.slice();
  for (let next = 1; next < sorted.length; next++) {
    for (let at = next; at > 0; at--) {
      const before = sorted[at - 1];
      const peer = sorted[at];
      if (!before || !peer || (health(peer) - health(before) || before.id - peer.id) <= 0) break;
      sorted[at - 1] = peer;
      sorted[at] = before;
    }
  }
  return sorted;
}

/** Fills the search's row for rule `at`: which peers suit the rule, which have another role, and their distances. */
function fillIn(
  at: number,
  rule: Rule,
  region: Region,
  peers: readonly Peer[],
  stores: readonly MaybeStore[],
  supportsWitness: boolean,
): void {
  const row = at * peers.length;
  const countsWitnesses = supportsWitness && rule.isWitness;
  for (let column = 0; column < peers.length; column++) {
    const peer = peers[column];
    if (peer === undefined) continue;
    const leads = isLeader(region, peer);
    const suits = matchesConstraints(stores[column], rule.labelConstraints) && !(leads && countsWitnesses);
    search.suits[row + column] = suits ? 1 : 0;
    const isOther = differs(rule, isLearner(peer), peer.isWitness, leads, supportsWitness);
    search.differs[row + column] = isOther ? 1 : 0;
  }
  search.isolates[at] = rule.locationLabels.length > 0;
  if (rule.locationLabels.length > 0) fillInDistances(row, rule.locationLabels, stores);
  search.witnesses[at] = countsWitnesses ? stores.map((store) => store?.witnessCount ?? 0) : undefined;
}

function fillInDistances(
  row: number,
  locationLabels: readonly string[],
  stores: readonly MaybeStore[],
): void {
  const codes = locationCodes(locationLabels);
  const places: LocationCode[] = [];
  for (let one = 0; one < stores.length; one++) {
    const store = stores[one];
    const place = store === undefined ? [] : codes.of(store);
    for (let other = 0; other < one; other++) {
      const score = codes.pairScore(place, places[other] ?? []);
      search.distances[(row + one) * stores.length + other] = score;
      search.distances[(row + other) * stores.length + one] = score;
    }
    places.push(place);
  }
}

function ruleFitOf(at: number, rule: Rule, peers: readonly Peer[], stores: readonly MaybeStore[]): RuleFit {
  const row = at * peers.length;
  const own: Peer[] = [];
  const onStores: Store[] = [];
  const others: Peer[] = [];
  for (let place = row; place < row + (search.sizes[at] ?? 0); place++) {
    const column = search.chosen[place] ?? 0;
    const peer = peers[column];
    const store = stores[column];
    if (peer === undefined || store === undefined) continue;
    own.push(peer);
    onStores.push(store);
    if (search.differs[row + column] === 1) others.push(peer);
  }
  return {
    rule,
    peers: own,
    stores: onStores,
    peersWithDifferentRole: others,
    isolationScore: search.scores[at] ?? 0,
    witnessScore: search.witnessScores[at] ?? 0,
  };
}

/** Returns true if a peer's role or witness flag differs from what the rule requires. */
function differs(
  rule: Pick<Rule, 'role' | 'isWitness'>,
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
