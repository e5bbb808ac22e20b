/**
 * Searches for the best assignment of peers to placement rules, as PD does: depth first, rule by rule, over every
 * subset of the peers. For one rule, a subset is better if it has more peers, then fewer peers in a wrong role, then
 * a higher isolation score, and then fewer witnesses on its stores. The first result wins a tie. Peers and rules are
 * indexes, so that the search allocates no objects. Source: tikv/pd pkg/schedule/placement/fit.go, fitWorker.
 */

/**
 * The maximum number of subsets to try. At this limit, the search keeps the best assignment so far. Only a Region with
 * dozens of peers reaches it. PD has no limit and would hang.
 */
const maxSubsets = 1 << 16;

export class FitSearch {
  // Inputs, filled in by the caller. The matrices are flat arrays, with a row for each rule and a column for each
  // peer.
  /** 1 if the peer may be assigned to the rule. */
  suits = new Uint8Array(64);
  /** 1 if the peer's role or witness flag differs from the rule's. */
  differs = new Uint8Array(64);
  /** For each rule, true if its peers must be kept apart. */
  readonly isolates: boolean[] = [];
  /** For each rule that keeps its peers apart, a peer-by-peer matrix of the distances between their stores. */
  distances = new Float64Array(256);
  /** For each rule, the number of witnesses on each peer's store. Undefined if witnesses do not count for the rule. */
  readonly witnesses: (readonly number[] | undefined)[] = [];

  // Results.
  /** The number of peers assigned to each rule. */
  readonly sizes: number[] = [];
  /** Each rule's row starts with the peers that are assigned to the rule. */
  chosen = new Uint16Array(64);
  /** For each rule, the number of assigned peers whose role or witness flag differs from the rule's. */
  readonly differing: number[] = [];
  /** For each rule, the sum of the distances between all pairs of its peers. */
  readonly isolationScores: number[] = [];
  /** For each rule, the number of witnesses on the stores of its peers. */
  readonly witnessScores: number[] = [];
  /** The first `orphanCount` entries are the peers that are assigned to no rule. */
  readonly orphans: number[] = [];
  orphanCount = 0;

  private peerCount = 0;
  private rules: readonly { readonly count: number }[] = [];
  private needsIsolation = false;
  private subsetsLeft = 0;
  private isOver = false;
  /** For each rule, true if a best assignment has been recorded. */
  private readonly isFound: boolean[] = [];
  /** For each peer, true if the assignment that is being tried has given it to a rule. */
  private readonly isTaken: boolean[] = [];
  /** Each rule's row starts with the peers that suit the rule and are not taken. */
  private candidates = new Uint16Array(64);
  /** Each rule's row starts with the subset that is being tried, as ascending positions among the candidates. */
  private picks = new Uint16Array(64);
  /** The same subset as in `picks`, as peers. */
  private tried = new Uint16Array(64);

  /** Grows the arrays for a Region with these peers and rules. */
  start(peerCount: number, rules: readonly { readonly count: number }[]): void {
    this.peerCount = peerCount;
    this.rules = rules;
    const cells = peerCount * rules.length;
    if (cells * peerCount > this.distances.length) this.distances = new Float64Array(cells * peerCount);
    if (cells <= this.suits.length) return;
    this.suits = new Uint8Array(cells);
    this.differs = new Uint8Array(cells);
    this.chosen = new Uint16Array(cells);
    this.candidates = new Uint16Array(cells);
    this.picks = new Uint16Array(cells);
    this.tried = new Uint16Array(cells);
  }

  run(): void {
    this.subsetsLeft = maxSubsets;
    this.isOver = false;
    this.needsIsolation = false;
    for (let rule = 0; rule < this.rules.length; rule++) {
      this.isFound[rule] = false;
      if (this.isolates[rule] === true) this.needsIsolation = true;
    }
    for (let peer = 0; peer < this.peerCount; peer++) this.isTaken[peer] = false;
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
    const currentRule = this.rules[rule];
    if (currentRule === undefined) {
      // If no rule needs isolation, the first assignment that satisfies all rules is the best.
      if (!this.needsIsolation && this.isSatisfied()) this.isOver = true;
      return false;
    }
    const rowStart = rule * this.peerCount;
    let candidateCount = 0;
    for (let peer = 0; peer < this.peerCount; peer++) {
      if (this.suits[rowStart + peer] === 1 && this.isTaken[peer] !== true)
        this.candidates[rowStart + candidateCount++] = peer;
    }
    const size = Math.min(currentRule.count, candidateCount);
    for (let position = 0; position < size; position++) this.picks[rowStart + position] = position;
    let isBetter = false;
    do {
      if (this.tryPicks(rule, rowStart, size)) isBetter = true;
      if (--this.subsetsLeft <= 0) this.isOver = true;
    } while (!this.isOver && this.nextPicks(rowStart, size, candidateCount));
    return isBetter;
  }

  /**
   * Advances to the next subset of the same size, and returns false if there is none. The order is PD's, that of
   * ascending bit masks: {0,1}, {0,2}, {1,2}, {0,3}, and so on.
   */
  private nextPicks(rowStart: number, size: number, candidateCount: number): boolean {
    const { picks } = this;
    // Find the lowest pick whose next position is free. Move it there, and reset all lower picks.
    let pickToMove = 0;
    while (pickToMove < size) {
      const upperBound = pickToMove + 1 < size ? (picks[rowStart + pickToMove + 1] ?? 0) : candidateCount;
      if ((picks[rowStart + pickToMove] ?? 0) + 1 < upperBound) break;
      pickToMove++;
    }
    if (pickToMove === size) return false;
    picks[rowStart + pickToMove] = (picks[rowStart + pickToMove] ?? 0) + 1;
    for (let position = 0; position < pickToMove; position++) picks[rowStart + position] = position;
    return true;
  }

  /**
   * Keeps the picked subset if it beats the best so far, or if it ties and the following rules then fit better.
   * Returns true if it kept the subset.
   */
  private tryPicks(rule: number, rowStart: number, size: number): boolean {
    const { isTaken, tried, candidates, picks, differs } = this;
    let differing = 0;
    for (let cell = rowStart; cell < rowStart + size; cell++) {
      const peer = candidates[rowStart + (picks[cell] ?? 0)] ?? 0;
      tried[cell] = peer;
      differing += differs[rowStart + peer] ?? 0;
    }
    const isFirst = this.isFound[rule] !== true;
    // Each comparison is positive if this subset is better than the best so far, and 0 for a tie.
    const peerComparison = isFirst
      ? 1
      : size - (this.sizes[rule] ?? 0) || (this.differing[rule] ?? 0) - differing;
    if (peerComparison < 0) return false;
    const score = this.isolationScoreOf(rule, rowStart, size);
    const witnesses = this.witnessesOf(rule, rowStart, size);
    const comparison =
      peerComparison ||
      score - (this.isolationScores[rule] ?? 0) ||
      (this.witnessScores[rule] ?? 0) - witnesses;
    if (comparison < 0) return false;
    if (comparison > 0) {
      this.keep(rule, rowStart, size, differing, score, witnesses);
      for (let later = rule + 1; later < this.rules.length; later++) this.isFound[later] = false;
    }
    for (let cell = rowStart; cell < rowStart + size; cell++) isTaken[tried[cell] ?? 0] = true;
    const laterRulesFitBetter = this.fitRule(rule + 1);
    if (comparison > 0 && rule + 1 === this.rules.length) this.noteOrphans();
    for (let cell = rowStart; cell < rowStart + size; cell++) isTaken[tried[cell] ?? 0] = false;
    if (comparison === 0 && laterRulesFitBetter) this.keep(rule, rowStart, size, differing, score, witnesses);
    return laterRulesFitBetter || comparison > 0;
  }

  private keep(
    rule: number,
    rowStart: number,
    size: number,
    differing: number,
    score: number,
    witnesses: number,
  ): void {
    this.isFound[rule] = true;
    this.sizes[rule] = size;
    this.differing[rule] = differing;
    this.isolationScores[rule] = score;
    this.witnessScores[rule] = witnesses;
    const { chosen, tried } = this;
    for (let cell = rowStart; cell < rowStart + size; cell++) chosen[cell] = tried[cell] ?? 0;
  }

  private isolationScoreOf(rule: number, rowStart: number, size: number): number {
    if (this.isolates[rule] !== true) return 0;
    const { tried, distances } = this;
    let score = 0;
    for (let cell = rowStart + 1; cell < rowStart + size; cell++) {
      const distanceRowStart = (rowStart + (tried[cell] ?? 0)) * this.peerCount;
      for (let earlierCell = rowStart; earlierCell < cell; earlierCell++)
        score += distances[distanceRowStart + (tried[earlierCell] ?? 0)] ?? 0;
    }
    return score;
  }

  private witnessesOf(rule: number, rowStart: number, size: number): number {
    const witnesses = this.witnesses[rule];
    if (witnesses === undefined) return 0;
    let sum = 0;
    for (let cell = rowStart; cell < rowStart + size; cell++) sum += witnesses[this.tried[cell] ?? 0] ?? 0;
    return sum;
  }

  private noteOrphans(): void {
    this.orphanCount = 0;
    for (let peer = 0; peer < this.peerCount; peer++) {
      if (this.isTaken[peer] !== true) this.orphans[this.orphanCount++] = peer;
    }
  }
}
