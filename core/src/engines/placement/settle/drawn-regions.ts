import type { Choose } from '../choice';
import type { Region } from '../model/region';
import type { KeyRange } from '../ranges';
import { type PeerClass, RegionIndex } from '../schedulers/region-index';
import { maxRegionDraws } from '../schedulers/scheduling';

/**
 * An index of Regions whose method `on` returns only a few of the matching Regions of a store, drawn at random with
 * repetition. That is how PD's schedulers see the Regions of a store. Source: tikv/pd pkg/core/region_tree.go,
 * RandomRegions.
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
