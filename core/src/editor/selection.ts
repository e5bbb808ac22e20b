/** What is selected when a selection grows: token, pair, instance, section, file. */

import type { ParsedFile, Place } from '../base/text/tree/node';
import { holds, stepsTo } from './context/path-at';

/** The places that hold an offset, the largest first. */
export function placesAround(parsed: ParsedFile, offset: number): readonly Place[] {
  return parsed.documents
    .flatMap(({ root, place }) => [
      place,
      root,
      ...stepsTo(root, offset).flatMap(({ pair, node }) => [pair, node ?? pair?.key]),
    ])
    .filter((place): place is Place => place !== undefined && holds(place, offset));
}
