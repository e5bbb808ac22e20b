/** Validates a date in a plan file. */

import { type Finding, fixTo } from '../../../base/findings/finding';
import { tr } from '../../../base/messages/message';
import type { ScalarNode } from '../../../base/text/tree/node';
import { firstYear, lastYear, readingsOfDay } from '../../../base/units/day';
import { printDay } from '../../../base/units/print-day';
import { type Codes, schemaError } from './messages';

const messages = {
  none: tr('“{text}” is not a day from {firstYear} to {lastYear}; write it as in 2027-03-01'),
  two: tr('“{text}” may mean {oneName} or {otherName}; write {one} or {other}'),
};

/** Returns an error unless the text means exactly one day. A wrong guess would move a deadline by months. */
export function dayErrors(scalar: ScalarNode, codes: Codes): Finding[] {
  const { text } = scalar;
  const [one, other] = readingsOfDay(text);
  if (one === undefined)
    return [
      schemaError(codes.value, scalar, messages.none, {
        text,
        firstYear: `${firstYear}`,
        lastYear: `${lastYear}`,
      }),
    ];
  if (other === undefined) return [];
  const args = { text, one, other, oneName: printDay(one), otherName: printDay(other) };
  const fixes = [one, other].map((day) => fixTo(scalar, day));
  return [{ ...schemaError(codes.value, scalar, messages.two, args), fixes }];
}
