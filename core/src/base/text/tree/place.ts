import type { Place } from './node';

/** The offset of `place` in its file, now. The only way from block offsets to file offsets. */
export function absolute(place: Place): { readonly from: number; readonly to: number } {
  return { from: place.block.start + place.from, to: place.block.start + place.to };
}
