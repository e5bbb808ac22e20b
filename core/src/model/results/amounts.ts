import { type Language, type Template, tr, trAs, translate } from '../../base/messages/message';

interface Step {
  readonly below: number;
  readonly divisor: number;
  readonly unit: Template;
  readonly digits: number;
}

const minute = tr('min');
const day = tr('days');

const steps: readonly Step[] = [
  { below: 9_950, divisor: 1000, unit: tr('s'), digits: 1 },
  { below: 90_000, divisor: 1000, unit: tr('s'), digits: 0 },
  { below: 120 * 60_000, divisor: 60_000, unit: minute, digits: 0 },
  { below: 72 * 3_600_000, divisor: 3_600_000, unit: tr('h'), digits: 1 },
  { below: Number.POSITIVE_INFINITY, divisor: 86_400_000, unit: day, digits: 1 },
];

/** A time as a person reads it, in the unit that suits it: `11 s`, `42 min`, `11.0 h`, `3.5 days`. */
export function printDuration(ms: number, language: Language = 'en'): string {
  const step = steps.find(({ below }) => ms < below);
  if (step === undefined) return '∞';
  return `${(ms / step.divisor).toFixed(step.digits)} ${translate(step.unit, language)}`;
}

const dayMs = 86_400_000;

/** A twelfth of a year of 365 days, as in a plan. */
export const monthMs = (365 * dayMs) / 12;

/** The same for times that may be long: `41 days`, `14.5 months`. */
export function printLongDuration(ms: number, language: Language = 'en'): string {
  if (ms < 10 * dayMs) return printDuration(ms, language);
  if (ms >= 91 * dayMs) return printMonths(ms, language);
  return `${Math.round(ms / dayMs)} ${translate(day, language)}`;
}

/** `1 month`, `14.5 months`. */
export function printMonths(ms: number, language: Language): string {
  const months = Math.round((10 * ms) / monthMs) / 10;
  return `${months} ${translate(months === 1 ? trAs('after a number', 'month') : trAs('after a number', 'months'), language)}`;
}

/** The same for whole minutes: `1 min`, not `60 s`. */
export function printMinutes(minutes: number, language: Language): string {
  return minutes < 2
    ? `${minutes} ${translate(minute, language)}`
    : printDuration(minutes * 60_000, language);
}

/** Bytes in decimal units with three digits that count: `712 GB`, `1.07 TB`. */
export function printBytes(bytes: number): string {
  const units = ['B', 'kB', 'MB', 'GB', 'TB', 'PB'];
  let value = bytes;
  let unit = 0;
  while (value >= 999.5 && unit < units.length - 1) {
    value /= 1000;
    unit++;
  }
  const digits = value >= 99.95 || unit === 0 ? 0 : value >= 9.995 ? 1 : 2;
  return `${value.toFixed(digits)} ${units[unit]}`;
}
