import { message, tr } from '../../base/messages/message';
import { boundsText, isWithin } from '../../input/config/bounds';
import { amountOf, isRust } from '../../input/config/value';
import { isRangeValidated, isUnsigned, refusesRange } from '../../input/schemas/config/reactions';
import type { Rule } from '../rule';
import { eachValue, programName } from './judge';
import { refusalsOf } from './refusals';
import { boundFixes } from './value-fixes';

export const outOfRange: Rule = {
  code: 'config/out-of-range',
  severity: 'error',
  onFragments: true,
  title: tr('A configuration value out of its bounds'),
  check: (cluster, context) => [
    ...ofCatalogue(cluster, context),
    ...refusalsOf('config/out-of-range', cluster, context),
  ],
};

const ofCatalogue = eachValue((setting, config) => {
  const { entry, key } = setting;
  const isBounded =
    (key.min !== undefined || key.max !== undefined) && !isRangeValidated(config.component, key.key);
  if (entry.value === undefined || !(isBounded || isUnsigned(key))) return undefined;
  const amount = amountOf(entry, key, config);
  // The Go programs treat zero as "not set".
  if (amount === undefined || (amount === 0 && !isRust(config))) return undefined;
  const isNegative = amount < 0 && isUnsigned(key);
  const isOutside = isBounded && !isWithin(amount, key, config);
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
