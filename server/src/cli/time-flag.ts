import { type Message, message, parseQuantity, type Template, tr, translate } from '#core/base';
import { maxHorizonMonths } from '#core/commands';
import { type Call, type Flag, isRefusal, type Refusal, refuse } from './command';

const messages = {
  notATime: tr('--{flag} is a time like {example}, not "{value}"{near}'),
  near: tr('. Did you mean {near}?'),
  horizon: tr('18 months or 3y'),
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
export function horizonOf(call: Call): number | Refusal | undefined {
  const time = timeOf(call, 'horizon', messages.horizon);
  if (time === undefined || isRefusal(time)) return time;
  const months = Math.ceil(time / monthMs - 1e-9);
  return months > maxHorizonMonths ? refuse(message(messages.tooFar)) : months;
}

/** Returns the duration of a flag in milliseconds, or undefined if the flag is absent. */
export function timeOf(
  { flags, language }: Pick<Call, 'flags' | 'language'>,
  flag: string,
  example: Template = tr('45min or 6 h'),
): number | Refusal | undefined {
  const value = flags.text(flag);
  if (value === undefined) return undefined;
  const parsed = parseQuantity(value, 'duration');
  if (parsed.ok && parsed.value.mid >= 0) return parsed.value.mid;
  const near = parsed.ok ? undefined : parsed.problem.suggestions[0];
  return refuse(notATime(flag, value, near, translate(example, language), language));
}

function notATime(
  flag: string,
  value: string,
  near: string | undefined,
  example: string,
  language: Call['language'],
): Message {
  const hint = near === undefined ? '' : translate(messages.near, language).replace('{near}', near);
  return message(messages.notATime, { flag, value, example, near: hint });
}
