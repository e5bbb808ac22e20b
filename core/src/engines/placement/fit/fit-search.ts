/**
 * Searches for the best assignment of peers to rules, as PD does: depth first, rule by rule, over every subset. The
 * first result wins a tie. Peers and rules are indexes, so that the search allocates no objects; the caller fills in
 * how they relate. Source: tikv/pd pkg/schedule/placement/fit.go, fitWorker.
 */

/**
 * The limit on tried subsets. Only a Region with dozens of peers reaches it, and gets the best fit so far; PD would
 * hang.
 */
const maxChoices = 1 << 16;

export class FitSearch {
  // Inputs, filled in by the caller. The matrices have a row for each rule and a column for each peer.
  /** 1 if the peer may be assigned to the rule. */
  suits = new Uint8Array(64);
  /** 1 if the peer's role or witness flag differs from the rule's. */
  differs = new Uint8Array(64);
  /** For each rule, true if its peers must be kept apart. `distances` then has a peer-by-peer matrix for the rule. */
  readonly isolates: boolean[] = [];
  distances = new Float64Array(256);
  /** For each rule, the number of witnesses on each peer's store. Undefined if witnesses do not count for the rule. */
  readonly witnesses: (readonly number[] | undefined)[] = [];

  // Results.
  /** The number of peers assigned to each rule. Their indexes are at the start of the rule's row in `chosen`. */
  readonly sizes: number[] = [];
  chosen = new Uint16Array(64);
  readonly differing: number[] = [];
  readonly scores: number[] = [];
  readonly witnessScores: number[] = [];
  /** The first `orphanCount` entries are the peers that are assigned to no rule. */
  readonly orphans: number[] = [];
  orphanCount = 0;

  private peers = 0;
  private rules: readonly { readonly count: number }[] = [];
  private needsIsolation = false;
  private choicesLeft = 0;
  private isOver = false;
  /** For each rule, true if a best assignment has been recorded. */
  private readonly isFound: boolean[] = [];
  private readonly isTaken: boolean[] = [];
  /**
   * Each rule's row holds its eligible peers (`candidates`), positions among those (`picks`) and the picked peers
   * (`tried`).
   */
  private candidates = new Uint16Array(64);
  private picks = new Uint16Array(64);
  private tried = new Uint16Array(64);

  /** Grows the arrays for a Region with these peers and rules. */
  start(peers: number, rules: readonly { readonly count: number }[]): void {
    this.peers = peers;
    this.rules = rules;
    const cells = peers * rules.length;
    if (cells * peers > this.distances.length) this.distances = new Float64Array(cells * peers);
    if (cells <= this.suits.length) return;
    this.suits = new Uint8Array(cells);
    this.differs = new Uint8Array(cells);
    this.chosen = new Uint16Array(cells);
    this.candidates = new Uint16Array(cells);
    this.picks = new Uint16Array(cells);
    this.tried = new Uint16Array(cells);
  }

  run(): void {
    this.choicesLeft = maxChoices;
    this.isOver = false;
    this.needsIsolation = false;
    for (let rule = 0; rule < this.rules.length; rule++) {
      this.isFound[rule] = false;
      if (this.isolates[rule] === true) this.needsIsolation = true;
    }
    for (let peer = 0; peer < this.peers; peer++) this.isTaken[peer] = false;
    this.orphanCount = 0;
    this.fitRule(0);
    if (this.rules.length === 0) this.noteOrphans();
  }

  /** Returns true if every rule has all its peers in the right roles, and there are no orphans. */
  isSatisfied(): boolean {
    for (let rule = 0; rule < this.rules.length; rule++) {
      if (this.sizes[rule] !== this.rules[rule]?.count || this.differing[rule] !== 0) return false;
    }
    return this.rules.length > 0 && this.orphanCount === 0;
  }

  /** Assigns peers to this rule and the following ones. Returns true if the result beats the best so far. */
  private fitRule(rule: number): boolean {
    if (this.isOver) return false;
    const asked = this.rules[rule];
    if (asked === undefined) {
      // If no rule needs isolation, the first assignment that satisfies all rules is the best.
      if (!this.needsIsolation && this.isSatisfied()) this.isOver = true;
      return false;
    }
    const row = rule * this.peers;
    let found = 0;
    for (let peer = 0; peer < this.peers; peer++) {
      if (this.suits[row + peer] === 1 && this.isTaken[peer] !== true) this.candidates[row + found++] = peer;
    }
    const size = Math.min(asked.count, found);
    for (let at = 0; at < size; at++) this.picks[row + at] = at;
    let isBetter = false;
    do {
      if (this.tryPicks(rule, row, size)) isBetter = true;
      if (--this.choicesLeft <= 0) this.isOver = true;
    } while (!this.isOver && this.nextPicks(row, size, found));
    return isBetter;
  }

  /** Advances to the next subset in bit-mask order, with the first candidate as the lowest bit. Returns false at the end. */
  private nextPicks(row: number, size: number, found: number): boolean {
    const { picks } = this;
    let moved = 0;
    while (moved < size) {
      const next = moved + 1 < size ? (picks[row + moved + 1] ?? 0) : found;
      if ((picks[row + moved] ?? 0) + 1 < next) break;
      moved++;
    }
    if (moved === size) return false;
    picks[row + moved] = (picks[row + moved] ?? 0) + 1;
    for (let at = 0; at < moved; at++) picks[row + at] = at;
    return true;
  }

  /** Keeps the picked subset if it beats the best so far, or if it ties and the following rules then fit better. */
  private tryPicks(rule: number, row: number, size: number): boolean {
    const { isTaken, tried, candidates, picks, differs } = this;
    let differing = 0;
    for (let at = row; at < row + size; at++) {
      const peer = candidates[row + (picks[at] ?? 0)] ?? 0;
      tried[at] = peer;
      differing += differs[row + peer] ?? 0;
    }
    const isFirst = this.isFound[rule] !== true;
    const byPeers = isFirst ? 1 : size - (this.sizes[rule] ?? 0) || (this.differing[rule] ?? 0) - differing;
    if (byPeers < 0) return false;
    const score = this.scoreOf(rule, row, size);
    const witnesses = this.witnessesOf(rule, row, size);
    const order = byPeers || score - (this.scores[rule] ?? 0) || (this.witnessScores[rule] ?? 0) - witnesses;
    if (order < 0) return false;
    if (order > 0) {
      this.keep(rule, row, size, differing, score, witnesses);
      for (let later = rule + 1; later < this.rules.length; later++) this.isFound[later] = false;
    }
    for (let at = row; at < row + size; at++) isTaken[tried[at] ?? 0] = true;
    const isBetter = this.fitRule(rule + 1);
    if (order > 0 && rule + 1 === this.rules.length) this.noteOrphans();
    for (let at = row; at < row + size; at++) isTaken[tried[at] ?? 0] = false;
    if (order === 0 && isBetter) this.keep(rule, row, size, differing, score, witnesses);
    return isBetter || order > 0;
  }

  private keep(
    rule: number,
    row: number,
    size: number,
    differing: number,
    score: number,
    witnesses: number,
  ): void {
    this.isFound[rule] = true;
    this.sizes[rule] = size;
    this.differing[rule] = differing;
    this.scores[rule] = score;
    this.witnessScores[rule] = witnesses;
    const { chosen, tried } = this;
    for (let at = row; at < row + size; at++) chosen[at] = tried[at] ?? 0;
  }

  private scoreOf(rule: number, row: number, size: number): number {
    if (this.isolates[rule] !== true) return 0;
    const { tried, distances } = this;
    let score = 0;
    for (let at = row + 1; at < row + size; at++) {
      const line = (row + (tried[at] ?? 0)) * this.peers;
      for (let before = row; before < at; before++) score += distances[line + (tried[before] ?? 0)] ?? 0;
    }
    return score;
  }

  private witnessesOf(rule: number, row: number, size: number): number {
    const witnesses = this.witnesses[rule];
    if (witnesses === undefined) return 0;
    let sum = 0;
    for (let at = row; at < row + size; at++) sum += witnesses[this.tried[at] ?? 0] ?? 0;
    return sum;
  }

  private noteOrphans(): void {
    this.orphanCount = 0;
    for (let peer = 0; peer < this.peers; peer++) {
      if (this.isTaken[peer] !== true) this.orphans[this.orphanCount++] = peer;
    }
  }
}
