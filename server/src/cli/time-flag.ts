/** This module parses the flags whose value is a duration, such as `--horizon 3y`. */

import {
  type Message,
  message,
  parseQuantity,
  readingsOfDay,
  type Template,
  tr,
  translate,
} from '#core/base';
import { maxHorizonMonths } from '#core/commands';
import { wholeMonths } from '#core/input';
import { type Call, type Flag, isRefusal, refuse, type UsageRefusal } from './command';

const messages = {
  notATime: tr('--{flag} is a time like {example}, not "{value}"{near}'),
  didYouMean: tr('. Did you mean {near}?'),
  horizonExample: tr('18 months or 3y'),
  notADay: tr('--today is a day like 2027-03-01, not "{value}"'),
  twoDays: tr('--today {value} may mean {one} or {other}. Write one of these'),
  tooFar: tr('--horizon is at most 20 years'),
} as const;

export const horizonFlag: Flag = {
  name: 'horizon',
  type: 'text',
  placeholder: 'TIME',
  about: tr('how far to look ahead (default: as in the plan file, or 1 year)'),
};

export const todayFlag: Flag = {
  name: 'today',
  type: 'text',
  placeholder: 'DATE',
  about: tr('judge the amounts that are expected on this day, if the plan file has asOf'),
};

/** Returns `--today` as an ISO day, or undefined if the flag is absent. */
export function readTodayFlag({ flags }: Pick<Call, 'flags'>): string | UsageRefusal | undefined {
  const value = flags.text('today');
  if (value === undefined) return undefined;
  const [one, other] = readingsOfDay(value);
  if (one === undefined) return refuse(message(messages.notADay, { value }));
  return other === undefined ? one : refuse(message(messages.twoDays, { value, one, other }));
}

/** Returns `--horizon` in months, rounded up, or undefined if the flag is absent. */
export function readHorizonFlag(call: Call): number | UsageRefusal | undefined {
  const durationMs = readDurationFlag(call, 'horizon', messages.horizonExample, 'calendar');
  if (durationMs === undefined || isRefusal(durationMs)) return durationMs;
  const months = wholeMonths(durationMs);
  return months > maxHorizonMonths ? refuse(message(messages.tooFar)) : months;
}

/** Returns the duration of a flag in milliseconds, or undefined if the flag is absent. */
export function readDurationFlag(
  { flags, language }: Pick<Call, 'flags' | 'language'>,
  flag: string,
  example: Template = tr('45min or 6 h'),
  context?: 'calendar',
): number | UsageRefusal | undefined {
  const value = flags.text(flag);
  if (value === undefined) return undefined;
  // A quantity may be a range. `mid` is its middle value.
  const parsed = parseQuantity(value, 'duration', context);
  if (parsed.ok && parsed.value.mid >= 0) return parsed.value.mid;
  const suggestion = parsed.ok ? undefined : parsed.problem.suggestions[0];
  return refuse(notATimeMessage(flag, value, suggestion, translate(example, language), language));
}

function notATimeMessage(
  flag: string,
  value: string,
  suggestion: string | undefined,
  example: string,
  language: Call['language'],
): Message {
  const hint =
    suggestion === undefined ? '' : translate(messages.didYouMean, language).replace('{near}', suggestion);
  return message(messages.notATime, { flag, value, example, near: hint });
}
