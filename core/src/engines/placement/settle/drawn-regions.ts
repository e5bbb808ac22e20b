import type { Choose } from '../choice';
import type { Region } from '../model/region';
import type { KeyRange } from '../ranges';
import { type PeerClass, RegionIndex } from '../schedulers/region-index';
import { maxTries } from '../schedulers/scheduling';

/**
 * An index that returns a few random Regions of each class on a store, drawn with repetition, as PD's schedulers see
 * them. Source: tikv/pd pkg/core/region_tree.go, RandomRegions.
 */
export class DrawnRegions extends RegionIndex {
  constructor(
    regions: readonly Region[],
    private readonly choose: Choose,
  ) {
    super(regions);
  }

  override on(storeId: number, peerClass: PeerClass, ranges: readonly KeyRange[]): readonly Region[] {
    const all = this.placesOn(storeId, peerClass, ranges);
    const drawn: number[] = [];
    for (let tries = 0; tries < maxTries; tries++) {
      const storeIndex = this.choose(all);
      if (storeIndex !== undefined && !drawn.includes(storeIndex)) drawn.push(storeIndex);
    }
    return this.regionsAt(drawn);
  }
}
