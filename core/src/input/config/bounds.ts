/** Checks and prints the bounds of a setting, as the settings catalogue (the list of all known keys) states them. */

import { atLeast } from '../../base/facts/versions';
import { composed, type Template, translate } from '../../base/messages/message';
import type { ConfigKey } from '../schemas/config/catalogue';
import { catalogueText } from '../schemas/config/chinese';
import type { ConfigMap } from './maps';
import { amountOfText } from './value';

/** A number, or a text such as `10ms`, `>0` (exclusive) or `10ms or 0` (zero is allowed too). Undefined means no bound. */
type Bound = number | string | undefined;

/** Returns whether an amount is within the bounds of its key. Bounds that depend on the machine are not checked. */
export function isWithinKeyBounds(amount: number, key: ConfigKey, config: ConfigMap): boolean {
  if (key.boundedSince !== undefined && !atLeast(config.version, key.boundedSince)) return true;
  return (
    satisfiesBound(amount, key.min, 'min', key, config) && satisfiesBound(amount, key.max, 'max', key, config)
  );
}

function satisfiesBound(
  amount: number,
  bound: Bound,
  side: 'min' | 'max',
  key: ConfigKey,
  config: ConfigMap,
): boolean {
  if (bound === undefined) return true;
  if (typeof bound === 'number') return side === 'min' ? amount >= bound : amount <= bound;
  const [, exclusiveSign, limitText = '', orZero] = /^([<>]?)(\S+?)( or 0)?$/.exec(bound) ?? [];
  // A formula such as `10*cores` has no amount, so every value passes.
  const limit = amountOfText(limitText, key, config);
  if (limit === undefined || (orZero !== undefined && amount === 0)) return true;
  if (amount === limit) return exclusiveSign === '';
  return side === 'min' ? amount > limit : amount < limit;
}

/** Returns the bounds as text for a sentence, such as `1 … 16384` or `≥ 10ms or 0`. */
export function boundsText({ min, max }: Pick<ConfigKey, 'min' | 'max'>): Template {
  return composed((language) => {
    const inLanguage = (bound: Bound) =>
      typeof bound === 'string' ? translate(catalogueText(bound), language) : bound;
    return formatBounds(inLanguage(min), inLanguage(max));
  });
}

function formatBounds(min: Bound, max: Bound): string {
  if (min !== undefined && max !== undefined) return `${min} … ${max}`;
  if (min !== undefined) return typeof min === 'string' && min.startsWith('>') ? min : `≥ ${min}`;
  return typeof max === 'string' && max.startsWith('<') ? max : `≤ ${max ?? ''}`;
}
