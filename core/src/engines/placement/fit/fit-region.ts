/**
 * The best way to give a Region's peers to its rules, as PD finds it.
 * Source: tikv/pd pkg/schedule/placement/fit.go, fitRegion.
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

/** The fit to the rules that apply to the Region; without a rule all peers are orphans. */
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
  /** Those that apply, in order. */
  readonly rules: readonly Rule[];
  /** Those of the Region's peers that PD knows. */
  readonly stores: readonly Store[];
  readonly supportsWitness: boolean;
}

type MaybeStore = Store | undefined;

/** Its arrays serve one fit after the other. */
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

/** A Region's stores mostly come in the order of its peers. */
function storesOf(peers: readonly Peer[], stores: readonly Store[]): readonly MaybeStore[] {
  const found: MaybeStore[] = [];
  for (let at = 0; at < peers.length; at++) {
    const id = peers[at]?.storeId;
    const store = stores[at];
    found.push(store?.id === id ? store : stores.find((other) => other.id === id));
  }
  return found;
}

/** Peers that are down or pending last, so that healthy ones are chosen; then by id. */
function sortedPeers(region: Region): readonly Peer[] {
  const { peers, pendingPeers, downPeers } = region;
  const isWell = pendingPeers.length === 0 && downPeers.length === 0;
  if (isWell && peers.every(({ id }, at) => at === 0 || (peers[at - 1]?.id ?? 0) < id)) return peers;
  const health = (peer: Peer) => {
    if (isDown(region, peer)) return 0;
    return isPending(region, peer) ? 1 : 2;
  };
  // By insertion: for so few, `sort` takes longer to start than this takes to end.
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

/** Tells the search what the peers are to the rule with this number. */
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

/** Whether a peer is another than the rule asks for, by its role or by being a witness or none. */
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
