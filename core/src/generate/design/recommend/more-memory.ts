/** Says what more memory would do for a design whose disks must be faster than an ordinary SSD. */

import { memorySizesOf } from '../../../answers/size/memory/sizes';
import { type Message, message, tr } from '../../../base/messages/message';
import { printHardwareBytes } from '../../../base/units/print';
import type { FoundDesign } from '../attempt';

const enough = tr(
  'With {bytes} of memory for each TiKV, an ordinary SSD would carry the reads with all nodes up.',
);

/**
 * Returns that sentence if twice or four times the memory helps. Machines that state the speed of their disks need
 * none, because the search has weighed their memory against that speed.
 */
export function moreMemoryAdvice({ described, size }: FoundDesign, horizon: number): Message[] {
  const isTooSlow = size.outcome.conditions.some(
    ({ what, status }) => what === 'disk-speed' && status === 'unknown',
  );
  if (!isTooSlow) return [];
  const larger = memorySizesOf(described, size.needs, horizon, [2, 4]).find(({ status }) => status === 'ok');
  return larger ? [message(enough, { bytes: printHardwareBytes(larger.memoryBytes) })] : [];
}
