/** Prints a figure for a table: an estimate with two digits, and its range apart from it. */

import { formatIn, type Language, render, tr } from '../../../../base/messages/message';
import { byteUnitOf, printDuration, printNumber, printShare } from '../../../../base/units/print';
import { type Interval, isExact } from '../../../../base/units/quantity';
import type { ByteFamily } from '../../../../base/units/unit';
import { printFigure } from '../../../../engines/formula/derivation';

const messages = {
  about: tr('about {value}'),
  range: tr('{low} to {high}'),
  rate: tr('{value} a second'),
  monthly: tr('{value} a month'),
  cores: tr('{cores} cores'),
};

/** The end of the unit of a cost, after its currency. */
const monthly = '/month';

/** A range matters if one of its ends is further from the estimate than this share of it. */
const notableSpread = 0.25;

/** Returns `about 66,000 a second` and `15,000 to 350,000`. The range is empty if it does not matter. */
export function printEstimate(
  interval: Interval,
  unit: string,
  family: ByteFamily,
  language: Language,
): { value: string; range: string } {
  const format = formatIn(language);
  const { low, mid, high } = interval;
  if (isExact(interval)) return { value: withUnit(mid, unit, family, language), range: '' };
  const value = roughly(mid, unit, family, language);
  // A unit in words would make the table too wide, and the value beside the range has it.
  const rangeUnit = unit === '/s' || unit === 'cores' || unit.endsWith(monthly) ? 'count' : unit;
  const [from = '', to = ''] = [low, high].map((end) => roughly(end, rangeUnit, family, language));
  const matters = from !== to && Math.max(high - mid, mid - low) > notableSpread * mid;
  return {
    value: mid === 0 ? value : format(messages.about, { value }),
    range: matters ? format(messages.range, { low: withoutSharedUnit(from, to), high: to }) : '',
  };
}

function roughly(value: number, unit: string, family: ByteFamily, language: Language): string {
  if (unit === 'share' && value >= 0.01) return render(printShare(value, 'rough'), language);
  if (unit === 's') return render(printDuration(1000 * value), language);
  const step = unit === 'B' || unit === 'B/s' ? byteUnitOf(value, family).size : 1;
  // A bill keeps its digits.
  const rounded = unit.endsWith(monthly) ? value : step * Number((value / step).toPrecision(2));
  return withUnit(rounded, unit, family, language);
}

function withUnit(value: number, unit: string, family: ByteFamily, language: Language): string {
  const format = formatIn(language);
  if (unit === '/s') return format(messages.rate, { value: printNumber(value) });
  if (unit.endsWith(monthly))
    return format(messages.monthly, { value: printFigure(value, unit.slice(0, -monthly.length)) });
  if (unit === 'share') return render(printShare(value, 'exact'), language);
  if (unit === 'cores') return format(messages.cores, { cores: printNumber(value) });
  if (unit === 's') return render(printDuration(1000 * value, 'exact'), language);
  return printFigure(value, unit, family);
}

function withoutSharedUnit(low: string, high: string): string {
  const unit = high.replace(/^[\d.,]+/, '');
  return low.replace(/^[\d.,]+/, '') === unit ? low.slice(0, low.length - unit.length) : low;
}
