/**
 * Models TiKV's checks of the Region size. Source: tikv/tikv, components/raftstore/src/coprocessor/config.rs, and
 * `compatible_adjust`.
 */

import { defaultRegionBytes } from '../../../../base/facts/region-size';
import { tr } from '../../../../base/messages/message';
import { type ConfigCheck, type ConfigCondition, must, when } from '../check';
import { numberOf } from '../in-force';
import { constant, derived, setting, type Term } from '../terms';
import { choose, fromRelease, gib, inBounds, isOn, isPartitioned, mib, since } from './conditions';

/** Returns a term for a key of `coprocessor`. It falls back to the old name below `raftstore`, and then to `fallback`. */
function moved(name: string, fallback: Term): Term {
  const [key, old] = [`coprocessor.${name}`, `raftstore.${name}`];
  const usesOld: ConfigCondition = {
    keys: [old],
    holds: (values) => !values.set.has(key) && numberOf(values, old) !== 0,
  };
  return choose(usesOld, setting(old), setting(key, { fallback }));
}

const usualSize: Term = {
  keys: [],
  of: (values) => constant(defaultRegionBytes(values.config.version), 'size').of(values),
};

export const splitSize = moved(
  'region-split-size',
  choose(isPartitioned, choose(fromRelease('v7.0.0'), constant(10 * gib, 'size'), usualSize), usualSize),
);

/**
 * From v6.1, the other three limits follow the split size. Before, they are constants, so a larger split size is
 * rejected.
 */
const follows = fromRelease('v6.1.0');

const halfMore = (term: Term, unit: 'size' | 'number') =>
  derived('1.5 × {a}', unit, [term], (amount) => Math.floor(1.5 * amount));

const maxSize = moved(
  'region-max-size',
  choose(follows, halfMore(splitSize, 'size'), constant(144 * mib, 'size')),
);

const keysOfSize = derived(tr('10,000 for each MiB of {a}'), 'number', [splitSize], (bytes) =>
  Math.floor((bytes / mib) * 10_000),
);

const splitKeys = setting('coprocessor.region-split-keys', {
  fallback: choose(follows, keysOfSize, constant(960_000)),
});

const maxKeys = setting('coprocessor.region-max-keys', {
  fallback: choose(follows, halfMore(splitKeys, 'number'), constant(1_440_000)),
});

/**
 * Returns a check that the maximum is not below the split limit. The fix sets it to 1.5 times the limit, like the
 * defaults.
 */
function aboveSplit(split: Term, max: Term): ConfigCheck {
  const check = must(split, '<=', max);
  return {
    ...check,
    judge: (values) => {
      const refusal = check.judge(values);
      if (refusal === undefined) return undefined;
      const { key } = max.of(values);
      const wanted = Math.floor(1.5 * split.of(values).value);
      const value = key?.endsWith('size') ? `${Math.ceil(wanted / mib)}MiB` : wanted;
      return { ...refusal, changes: key === undefined ? [] : [{ key, value }] };
    },
  };
}

const bucket = 'coprocessor.region-bucket-size';

const approximate = setting('coprocessor.region-size-threshold-for-approximate', {
  fallback: choose(
    fromRelease('v7.3.0'),
    constant(750 * mib, 'size'),
    choose(follows, constant(1440 * mib, 'size'), constant(500 * mib, 'size')),
  ),
});

export const regionChecks: readonly ConfigCheck[] = [
  aboveSplit(splitSize, maxSize),
  aboveSplit(splitKeys, maxKeys),
  ...since(
    'v6.0.0',
    ...when(
      isOn('coprocessor.enable-region-bucket'),
      must(splitSize, '>=', bucket),
      must(approximate, '>=', bucket),
      inBounds(bucket),
      inBounds('coprocessor.region-bucket-merge-size-ratio'),
    ),
  ),
];
