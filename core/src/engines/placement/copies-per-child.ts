/** Counts the copies of a Region in the fullest of some failure domains. */

/**
 * Returns the most copies of a Region that one child gets if `copies` are spread evenly. PD's isolation score is
 * highest when the children differ by at most one. Source: tikv/pd pkg/schedule/placement/fit.go, isolationScore.
 */
export function maxCopiesPerChild(
  children: readonly { readonly count: number; readonly slots: number }[],
  copies: number,
): number {
  let copiesPerChild = 0;
  for (let placed = 0; placed < copies; copiesPerChild++) {
    const before = placed;
    for (const { count, slots } of children) if (slots > copiesPerChild) placed += count;
    if (placed === before) break;
  }
  return copiesPerChild;
}
