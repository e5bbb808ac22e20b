/** Computes the ranges for expanding a selection: token, pair, instance, section and file. */

import type { ParsedFile, Place } from '../base/text/tree/node';
import { containsOffset, stepsTo } from './context/path-at';

/**
 * Returns the places that contain an offset, the largest first: the YAML document, its root, and each pair and value
 * on the way down.
 */
export function placesAround(parsed: ParsedFile, offset: number): readonly Place[] {
  return parsed.documents
    .flatMap(({ root, place }) => [
      place,
      root,
      ...stepsTo(root, offset).flatMap(({ pair, node }) => [pair, node ?? pair?.key]),
    ])
    .filter((place): place is Place => place !== undefined && containsOffset(place, offset));
}
