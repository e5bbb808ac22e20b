/** Finds similar words, for messages that ask "did you mean". */

/**
 * Returns the fewest insertions, deletions, replacements and swaps of adjacent letters that turn `a` into `b`. If that
 * exceeds `limit`, it may stop early and return any number above `limit`.
 *
 * The package `damerau-levenshtein` cannot stop early. It takes over twice as long to compare a misspelt setting with
 * all known ones, which happens while the user types.
 */
export function editDistance(a: string, b: string, limit = Number.POSITIVE_INFINITY): number {
  // Entry `j` of row `i` is the distance between the first `i` letters of `a` and the first `j` letters of `b`.
  let twoRowsBack: number[] = [];
  let previousRow: number[] = [];
  for (let j = 0; j <= b.length; j++) previousRow.push(j);
  for (let i = 1; i <= a.length; i++) {
    const row = [i];
    for (let j = 1; j <= b.length; j++) {
      const isSameLetter = a[i - 1] === b[j - 1];
      let cost = Math.min(
        (previousRow[j] ?? 0) + 1,
        (row[j - 1] ?? 0) + 1,
        (previousRow[j - 1] ?? 0) + (isSameLetter ? 0 : 1),
      );
      const isSwap = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      if (isSwap) cost = Math.min(cost, (twoRowsBack[j - 2] ?? 0) + 1);
      row.push(cost);
    }
    // The entries never fall along the diagonal that ends in the result.
    const diagonal = i + b.length - a.length;
    if (diagonal >= 0 && (row[diagonal] ?? 0) > limit) return limit + 1;
    twoRowsBack = previousRow;
    previousRow = row;
  }
  return previousRow[b.length] ?? 0;
}

/** Returns the candidates that differ from `word` in at most a third of their letters, nearest first. Ignores case. */
export function nearestWords(word: string, candidates: readonly string[]): string[] {
  const lowerCaseWord = word.toLowerCase();
  return candidates
    .flatMap((candidate) => {
      const limit = Math.floor(Math.max(word.length, candidate.length) / 3);
      const distance = editDistance(lowerCaseWord, candidate.toLowerCase(), limit);
      return distance <= limit ? { candidate, distance } : [];
    })
    .sort((a, b) => a.distance - b.distance)
    .map(({ candidate }) => candidate);
}
