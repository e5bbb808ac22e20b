import type { Choose } from '../choice';
import type { Region } from '../model/region';
import type { KeyRange } from '../ranges';
import { type PeerClass, RegionIndex } from '../schedulers/region-index';
import { maxRegionDraws } from '../schedulers/scheduling';

/**
 * A `RegionIndex` that returns only a few of a store's matching Regions, as PD does for its schedulers. It makes
 * `maxRegionDraws` random draws and drops the duplicates. Source: tikv/pd pkg/core/region_tree.go, RandomRegions.
 */
export class DrawnRegions extends RegionIndex {
  constructor(
    regions: readonly Region[],
    private readonly choose: Choose,
  ) {
    super(regions);
  }

  override on(storeId: number, peerClass: PeerClass, ranges: readonly KeyRange[]): readonly Region[] {
    const positions = this.positionsOn(storeId, peerClass, ranges);
    const drawnPositions: number[] = [];
    for (let tries = 0; tries < maxRegionDraws; tries++) {
      const position = this.choose(positions);
      if (position !== undefined && !drawnPositions.includes(position)) drawnPositions.push(position);
    }
    return this.regionsAt(drawnPositions);
  }
}
