/** More nodes than any cluster has: whoever needs them has another problem. */
export const nodesMost = 1_000_000;

/** The smallest number from `least` on that is enough, where more is never worse. `nodesMost` where none is. */
export function fewest(isEnough: (count: number) => boolean, least: number): number {
  if (isEnough(least)) return least;
  let low = least;
  let high = least + 1;
  while (!isEnough(high)) {
    if (high >= nodesMost) return nodesMost;
    low = high;
    high = Math.min(nodesMost, high * 2);
  }
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if (isEnough(middle)) high = middle;
    else low = middle;
  }
  return high;
}
