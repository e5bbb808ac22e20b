/**
 * The fit of `fit/fit-region.ts` over packed Regions, without an object made. A Region that has one rule and just the
 * peers for it, which is nearly every one, goes a straight path.
 */
import { FitSearch } from '../fit/fit-search';
import { differs } from '../fit/role';
import {
  downFlag,
  learnerRole,
  maxPeers,
  pendingFlag,
  type RegionTable,
  roleMask,
  witnessFlag,
} from './region-table';
import type { PackedRule, RuleTable } from './rule-table';
import type { PairMatrix } from './store-table';

const unwell = pendingFlag | downFlag;

export class PackedFitter {
  /** For each rule, bits over the peers in the order of the report. */
  readonly chosen: number[] = [];
  readonly different: number[] = [];
  readonly scores: number[] = [];
  readonly witnessScores: number[] = [];
  orphans = 0;
  isSatisfied = false;

  private readonly count: number;
  private readonly search = new FitSearch();
  /** The peers of the Region at hand by their place in the report, healthy ones first, then by id. */
  private readonly order = new Int32Array(maxPeers);
  private readonly keys = new Float64Array(maxPeers);

  constructor(
    private readonly table: RegionTable,
    private readonly supportsWitness: boolean,
  ) {
    this.count = table.stores.count;
  }

  /** Fits a row; the result stands in the public fields until the next call. True where all rules are satisfied. */
  fit(row: number, { rules }: RuleTable): boolean {
    const only = rules[0];
    if (rules.length === 1 && only !== undefined && this.fitStraight(row, only)) return this.isSatisfied;
    const shape = this.table.shape[row] ?? 0;
    const peers = shape & 0xf;
    this.sortPeers(row, peers);
    this.search.start(peers, rules);
    for (let at = 0; at < rules.length; at++) {
      const rule = rules[at];
      if (rule !== undefined) this.fillIn(at, rule, row * maxPeers, peers, shape >> 4);
    }
    this.search.run();
    this.take(rules.length, peers);
    return this.isSatisfied;
  }

  /** One rule and just as many peers, all on stores that it may use: there is nothing to choose. */
  private fitStraight(row: number, rule: PackedRule): boolean {
    const { table, count } = this;
    const shape = table.shape[row] ?? 0;
    const peers = shape & 0xf;
    if (peers !== rule.count || (rule.isWitness && this.supportsWitness)) return false;
    const first = row * maxPeers;
    const { places, flags } = table;
    const { matching, pairs } = rule;
    let score = 0;
    let seen = 0;
    for (let at = 0; at < peers; at++) {
      const place = places[first + at] ?? 0;
      if (matching[place] !== 1) return false;
      seen |= flags[first + at] ?? 0;
      if (pairs === undefined) continue;
      const line = place * count;
      for (let before = 0; before < at; before++) score += pairs[line + (places[first + before] ?? 0)] ?? 0;
    }
    const isPlain = rule.role === 'voter' && (seen & (roleMask | witnessFlag)) === 0;
    const different = isPlain ? 0 : this.differentRoles(first, peers, shape >> 4, rule);
    this.chosen[0] = (1 << peers) - 1;
    this.different[0] = different;
    this.scores[0] = score;
    this.witnessScores[0] = 0;
    this.orphans = 0;
    this.isSatisfied = different === 0;
    return true;
  }

  private differentRoles(first: number, peers: number, leader: number, rule: PackedRule): number {
    let different = 0;
    for (let at = 0; at < peers; at++) {
      if (this.isOther(this.table.flags[first + at] ?? 0, at === leader, rule)) different |= 1 << at;
    }
    return different;
  }

  private isOther(flags: number, leads: boolean, rule: PackedRule): boolean {
    const isLearner = (flags & roleMask) === learnerRole;
    return differs(rule, isLearner, (flags & witnessFlag) !== 0, leads, this.supportsWitness);
  }

  private sortPeers(row: number, peers: number): void {
    const { table, order, keys } = this;
    const first = row * maxPeers;
    for (let at = 0; at < peers; at++) {
      const key = sortKey(table.flags[first + at] ?? 0, table.peerIds[first + at] ?? 0);
      let to = at;
      while (to > 0 && key < (keys[to - 1] ?? 0)) {
        order[to] = order[to - 1] ?? 0;
        keys[to] = keys[to - 1] ?? 0;
        to--;
      }
      order[to] = at;
      keys[to] = key;
    }
  }

  /** Tells the search what the peers of the row that starts at `first` are to the rule with this number. */
  private fillIn(at: number, rule: PackedRule, first: number, peers: number, leader: number): void {
    const { table, order, search } = this;
    const countsWitnesses = this.supportsWitness && rule.isWitness;
    for (let column = 0; column < peers; column++) {
      const peer = order[column] ?? 0;
      const leads = peer === leader;
      const suits = rule.matching[table.places[first + peer] ?? 0] === 1 && !(leads && countsWitnesses);
      search.suits[at * peers + column] = suits ? 1 : 0;
      const isOther = this.isOther(table.flags[first + peer] ?? 0, leads, rule);
      search.differs[at * peers + column] = isOther ? 1 : 0;
    }
    search.isolates[at] = rule.pairs !== undefined;
    if (rule.pairs !== undefined) this.fillInDistances(at * peers, rule.pairs, first, peers);
    search.witnesses[at] = countsWitnesses
      ? Array.from(order.subarray(0, peers), (peer) => {
          const store = table.stores.stores[table.places[first + peer] ?? 0];
          return store?.witnessCount ?? 0;
        })
      : undefined;
  }

  private fillInDistances(row: number, pairs: PairMatrix, first: number, peers: number): void {
    const { places } = this.table;
    for (let one = 0; one < peers; one++) {
      const line = (places[first + (this.order[one] ?? 0)] ?? 0) * this.count;
      for (let other = 0; other < peers; other++) {
        const score = pairs[line + (places[first + (this.order[other] ?? 0)] ?? 0)] ?? 0;
        this.search.distances[(row + one) * peers + other] = score;
      }
    }
  }

  /** What the search found, in the order of the report. */
  private take(rules: number, peers: number): void {
    const { search, order } = this;
    for (let rule = 0; rule < rules; rule++) {
      const row = rule * peers;
      let chosen = 0;
      let different = 0;
      for (let at = row; at < row + (search.sizes[rule] ?? 0); at++) {
        const column = search.chosen[at] ?? 0;
        const bit = 1 << (order[column] ?? 0);
        chosen |= bit;
        if (search.differs[row + column] === 1) different |= bit;
      }
      this.chosen[rule] = chosen;
      this.different[rule] = different;
      this.scores[rule] = search.scores[rule] ?? 0;
      this.witnessScores[rule] = search.witnessScores[rule] ?? 0;
    }
    this.orphans = 0;
    for (let at = 0; at < search.orphanCount; at++) {
      this.orphans |= 1 << (order[search.orphans[at] ?? 0] ?? 0);
    }
    this.isSatisfied = search.isSatisfied();
  }
}

/** By health, then by id, which is below 2^32. */
function sortKey(flags: number, id: number): number {
  if ((flags & unwell) === 0) return id;
  return ((flags & downFlag) !== 0 ? 2 ** 33 : 2 ** 32) + id;
}
