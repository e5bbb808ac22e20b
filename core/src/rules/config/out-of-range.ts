import { message, tr } from '../../base/messages/message';
import { boundsText, isWithinKeyBounds } from '../../input/config/bounds';
import { amountOf } from '../../input/config/value';
import {
  hasSeparateRangeCheck,
  isUnsigned,
  refusesRange,
  takesZeroAsUnset,
} from '../../input/schemas/config/reactions';
import type { Rule } from '../rule';
import { refusalsOf } from './refusals';
import { eachValue, programName } from './setting-checks';
import { boundFixes } from './value-fixes';

export const outOfRange: Rule = {
  code: 'config/out-of-range',
  severity: 'error',
  onFragments: true,
  title: tr('A configuration value out of its bounds'),
  check: (cluster, context) => [
    ...checkCatalogueBounds(cluster, context),
    ...refusalsOf('config/out-of-range', cluster, context),
  ],
};

/** Checks each value against the bounds in the catalogue of keys, and against 0 if its type is unsigned. */
const checkCatalogueBounds = eachValue((setting, config) => {
  const { entry, key } = setting;
  // Skip the bounds if the start-up validation checks this key's range, because `refusalsOf` then reports it.
  const hasBounds =
    (key.min !== undefined || key.max !== undefined) && !hasSeparateRangeCheck(config.component, key.key);
  if (entry.value === undefined || !(hasBounds || isUnsigned(key))) return undefined;
  const amount = amountOf(entry, key, config);
  if (amount === undefined || (amount === 0 && takesZeroAsUnset(key))) return undefined;
  const isNegative = amount < 0 && isUnsigned(key);
  const isOutside = hasBounds && !isWithinKeyBounds(amount, key, config);
  if (!isNegative && !isOutside) return undefined;
  const isRefused = isNegative || refusesRange(config.component, key.key, config.version);
  const bounds = boundsText(isOutside ? key : { min: 0 });
  return {
    at: entry.value,
    template: isRefused
      ? tr('{key} must be {bounds}: {program} refuses to start.')
      : tr('{key} should be {bounds}: {program} does not work with this value as written.'),
    args: { program: programName(config.component), key: entry.key, bounds: message(bounds) },
    severity: isRefused ? 'error' : 'warning',
    fixes: boundFixes(setting, config, amount),
  };
});
