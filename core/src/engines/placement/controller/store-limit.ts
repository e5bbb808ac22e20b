/** Peers a minute; TiFlash is given twice as many. */
export const defaultPeersPerMinute = { tikv: 15, tiflash: 30 } as const;

const tokensPerRegion = 1000;
const tokensPerSmallRegion = 200;
const smallRegionMib = 20;
const emptyRegionMib = 1;

/** From here on, and at 0, there is no limit; draining a store that is removed uses it. */
export const unlimitedPeersPerMinute = 1e8;

/** What moving a Region costs: hardly anything for a small one, nothing for an empty one. */
export function limitCost(regionSizeMib: number): number {
  if (regionSizeMib <= emptyRegionMib) return 0;
  return regionSizeMib <= smallRegionMib ? tokensPerSmallRegion : tokensPerRegion;
}

/** A removal from a store that is down costs no more than that of a small Region. */
export function removalCost(regionSizeMib: number, isDownStore: boolean): number {
  return isDownStore ? Math.min(limitCost(regionSizeMib), tokensPerSmallRegion) : limitCost(regionSizeMib);
}
