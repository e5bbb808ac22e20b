/** Defines the costs under PD's store limit, which is a token bucket that limits how fast a store gains or loses peers. */

/** The default store limits, in peers per minute. */
export const defaultPeersPerMinute = { tikv: 15, tiflash: 30 } as const;

const tokensPerRegion = 1000;
const tokensPerSmallRegion = 200;
const smallRegionMib = 20;
const emptyRegionMib = 1;

/** PD sets this store limit to drain a store that is being removed. It means no limit, as do higher values and 0. */
export const unlimitedPeersPerMinute = 1e8;

/** Returns the store-limit tokens that moving a Region costs: fewer for a small Region, and none for an empty one. */
export function storeLimitCost(regionSizeMib: number): number {
  if (regionSizeMib <= emptyRegionMib) return 0;
  return regionSizeMib <= smallRegionMib ? tokensPerSmallRegion : tokensPerRegion;
}

/** Returns the tokens that removing a peer costs. On a down store it costs at most as much as a small Region. */
export function removalCost(regionSizeMib: number, isDownStore: boolean): number {
  return isDownStore
    ? Math.min(storeLimitCost(regionSizeMib), tokensPerSmallRegion)
    : storeLimitCost(regionSizeMib);
}
