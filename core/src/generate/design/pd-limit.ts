/**
 * Checks the two limits of the single PD leader that a larger machine does not raise: the number of Regions, and the
 * timestamps that it can issue.
 */

import { type Message, message, tr } from '../../base/messages/message';
import { printBytes, printShare } from '../../base/units/print';
import { exactly } from '../../base/units/quantity';
import { isBeyond } from '../../model/capacity/usage';
import { sources } from '../../model/sizing/assumptions';
import type { Demand } from '../../model/sizing/demand';
import { maxRegionsPerPd } from '../../rules/resources/region-heartbeats';

const messages = {
  timestamps: tr('The load needs {use} of the timestamps that one PD leader gives'),
  regionSize: tr('With `coprocessor.region-split-size` at {size}, the Regions stay below a million.'),
};

/** The Region sizes that may be advised, in bytes. Larger Regions take too long to move. */
const regionSizes = [0.25, 0.5, 1, 2, 4, 8].map((gib) => gib * 1024 ** 3);

/** Advises the smallest Region size that keeps the number of Regions within PD's limit. Empty if no size does. */
export function largerRegionsAdvice({ sheet }: Demand): Message[] {
  const size = regionSizes.find((bytes) => {
    const sheetWithSize = sheet.with([
      ['region_size', { value: exactly(bytes), source: sources.assumption }],
    ]);
    return (sheetWithSize.value('regions_count')?.mid ?? 0) <= maxRegionsPerPd;
  });
  return size === undefined ? [] : [message(messages.regionSize, { size: printBytes(size, 'binary') })];
}

/** Returns a message if the middle estimate for `month` needs more timestamps than PD can issue, otherwise undefined. */
export function pdTimestampProblem({ works, subject }: Demand, month: number): Message | undefined {
  const work = works.find(({ resource }) => resource === 'timestamps');
  const shareOfLimit =
    work === undefined ? 0 : work.amount({ month, end: 'mid' }, subject.stores) / work.limit;
  return isBeyond(shareOfLimit, 1)
    ? message(messages.timestamps, { use: printShare(shareOfLimit) })
    : undefined;
}
