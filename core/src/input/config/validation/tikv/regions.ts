/**
 * Models TiKV's start-up checks of the Region size. The checks compare *terms*: settings, constants or formulas.
 * `chooseTerm(condition, a, b)` means `condition ? a : b`.
 * Source: tikv/tikv, components/raftstore/src/coprocessor/config.rs, and `compatible_adjust`.
 */

import { defaultRegionBytes } from '../../../../base/facts/region-size';
import { tr } from '../../../../base/messages/message';
import { gib, mib } from '../../../../base/units/factors';
import { type ConfigCheck, type ConfigCondition, must, when } from '../check';
import { numberOf } from '../in-force';
import { type ConfigTerm, constantTerm, formulaTerm, settingTerm } from '../terms';
import { catalogueBoundsCheck, chooseTerm, fromRelease, isOn, isPartitioned, since } from './conditions';

/**
 * Returns the term of a key that moved from the section `raftstore` to `coprocessor`. The new key overrides the old
 * key, and `fallback` applies if neither is set.
 */
function movedSetting(name: string, fallback: ConfigTerm): ConfigTerm {
  const [key, oldKey] = [`coprocessor.${name}`, `raftstore.${name}`];
  const usesOldKey: ConfigCondition = {
    keys: [oldKey],
    holds: (values) => !values.stated.has(key) && numberOf(values, oldKey) !== 0,
  };
  return chooseTerm(usesOldKey, settingTerm(oldKey), settingTerm(key, { fallback }));
}

const defaultSplitSize: ConfigTerm = {
  keys: [],
  of: (values) => constantTerm(defaultRegionBytes(values.config.version), 'size').of(values),
};

export const splitSize = movedSetting(
  'region-split-size',
  chooseTerm(
    isPartitioned,
    chooseTerm(fromRelease('v7.0.0'), constantTerm(10 * gib, 'size'), defaultSplitSize),
    defaultSplitSize,
  ),
);

/**
 * From v6.1, the defaults of `region-max-size`, `region-split-keys` and `region-max-keys` follow the split size. In
 * older releases they are constants, so a raised split size can end up above the default maximum.
 */
const followsSplitSize = fromRelease('v6.1.0');

const oneAndAHalfTimes = (term: ConfigTerm, unit: 'size' | 'number') =>
  formulaTerm('1.5 × {a}', unit, [term], (amount) => Math.floor(1.5 * amount));

const maxSize = movedSetting(
  'region-max-size',
  chooseTerm(followsSplitSize, oneAndAHalfTimes(splitSize, 'size'), constantTerm(144 * mib, 'size')),
);

const splitKeysFromSize = formulaTerm(tr('10,000 for each MiB of {a}'), 'number', [splitSize], (bytes) =>
  Math.floor((bytes / mib) * 10_000),
);

const splitKeys = settingTerm('coprocessor.region-split-keys', {
  fallback: chooseTerm(followsSplitSize, splitKeysFromSize, constantTerm(960_000)),
});

const maxKeys = settingTerm('coprocessor.region-max-keys', {
  fallback: chooseTerm(followsSplitSize, oneAndAHalfTimes(splitKeys, 'number'), constantTerm(1_440_000)),
});

/**
 * Returns a check that the maximum is not below the split limit. The fix sets the maximum to 1.5 times that limit, as
 * the defaults do.
 */
function maxNotBelowSplit(split: ConfigTerm, max: ConfigTerm): ConfigCheck {
  const check = must(split, '<=', max);
  return {
    ...check,
    judge: (values) => {
      const refusal = check.judge(values);
      if (refusal === undefined) return undefined;
      const { key } = max.of(values);
      const suggestedMax = Math.floor(1.5 * split.of(values).value);
      const value = key?.endsWith('size') ? `${Math.ceil(suggestedMax / mib)}MiB` : suggestedMax;
      return { ...refusal, changes: key === undefined ? [] : [{ key, value }] };
    },
  };
}

const bucketSizeKey = 'coprocessor.region-bucket-size';

const approximateThreshold = settingTerm('coprocessor.region-size-threshold-for-approximate', {
  fallback: chooseTerm(
    fromRelease('v7.3.0'),
    constantTerm(750 * mib, 'size'),
    chooseTerm(followsSplitSize, constantTerm(1440 * mib, 'size'), constantTerm(500 * mib, 'size')),
  ),
});

export const regionChecks: readonly ConfigCheck[] = [
  maxNotBelowSplit(splitSize, maxSize),
  maxNotBelowSplit(splitKeys, maxKeys),
  ...since(
    'v6.0.0',
    ...when(
      isOn('coprocessor.enable-region-bucket'),
      must(splitSize, '>=', bucketSizeKey),
      must(approximateThreshold, '>=', bucketSizeKey),
      catalogueBoundsCheck(bucketSizeKey),
      catalogueBoundsCheck('coprocessor.region-bucket-merge-size-ratio'),
    ),
  ),
];
