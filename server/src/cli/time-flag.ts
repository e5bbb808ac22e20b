/** This module parses the flags whose value is a duration, such as `--horizon 3y`. */

import { type Message, message, parseQuantity, type Template, tr, translate } from '#core/base';
import { maxHorizonMonths } from '#core/commands';
import { type Call, type Flag, isRefusal, type Refusal, refuse } from './command';

const messages = {
  notATime: tr('--{flag} is a time like {example}, not "{value}"{near}'),
  didYouMean: tr('. Did you mean {near}?'),
  horizonExample: tr('18 months or 3y'),
  tooFar: tr('--horizon is at most 20 years'),
} as const;

const monthMs = (365 * 86_400_000) / 12;

export const horizonFlag: Flag = {
  name: 'horizon',
  type: 'text',
  placeholder: 'TIME',
  about: tr('how far to look ahead (default: 1 year)'),
};

/** Returns `--horizon` in months, rounded up, or undefined if the flag is absent. */
export function readHorizonFlag(call: Call): number | Refusal | undefined {
  const durationMs = readDurationFlag(call, 'horizon', messages.horizonExample, 'calendar');
  if (durationMs === undefined || isRefusal(durationMs)) return durationMs;
  // Subtract a tiny amount, so that a floating-point error does not add a month.
  const months = Math.ceil(durationMs / monthMs - 1e-9);
  return months > maxHorizonMonths ? refuse(message(messages.tooFar)) : months;
}

/** Returns the duration of a flag in milliseconds, or undefined if the flag is absent. */
export function readDurationFlag(
  { flags, language }: Pick<Call, 'flags' | 'language'>,
  flag: string,
  example: Template = tr('45min or 6 h'),
  context?: 'calendar',
): number | Refusal | undefined {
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
