/** Holds the conditions and helpers that many of TiKV's checks share. */
import { atLeast } from '../../../../base/facts/versions';
import { message, tr } from '../../../../base/messages/message';
import { configKey } from '../../../schemas/config/catalogue';
import { boundsText, isWithin } from '../../bounds';
import { isPartitionedEngine } from '../../storage-engine';
import { type ConfigCheck, type ConfigCondition, explained, must, never, refuses } from '../check';
import { flagOf, numberOf, wordOf } from '../in-force';
import { cores, derived, type Term } from '../terms';

export const [kib, mib, gib] = [2 ** 10, 2 ** 20, 2 ** 30];

export function isOn(key: string): ConfigCondition {
  return { keys: [key], holds: (values) => flagOf(values, key) === true };
}

export function isOff(key: string): ConfigCondition {
  return { keys: [key], holds: (values) => flagOf(values, key) === false };
}

export function isStated(key: string): ConfigCondition {
  return { keys: [key], holds: ({ set }) => set.has(key) };
}

/** Returns the condition that a file sets a key to true. Defaults do not count: TiKV enables Titan after its validation. */
export function isSwitchedOn(key: string): ConfigCondition {
  return { keys: [key], holds: (values) => values.set.has(key) && flagOf(values, key) === true };
}

export const titan = isSwitchedOn('rocksdb.titan.enabled');

export const isPartitioned: ConfigCondition = {
  keys: ['storage.engine'],
  holds: (values) => isPartitionedEngine(wordOf(values, 'storage.engine')),
};

export function fromRelease(release: string): ConfigCondition {
  return { keys: [], holds: ({ config }) => atLeast(config.version, release) };
}

/** Returns a term that is `then` if the condition holds, and `otherwise` if not. */
export function choose({ keys, holds }: ConfigCondition, then: Term, otherwise: Term): Term {
  return {
    keys: [...then.keys, ...otherwise.keys, ...keys],
    of: (values) => (holds(values) ? then : otherwise).of(values),
  };
}

export function since(
  releases: string | readonly string[],
  ...checks: readonly ConfigCheck[]
): ConfigCheck[] {
  return checks.map((check) => ({ since: [releases].flat(), ...check }));
}

/** Returns a check that rejects two settings in combination. */
export function clash(
  one: ConfigCondition,
  other: ConfigCondition,
  first: string,
  second: string,
): ConfigCheck {
  return never([one, other], refuses(tr('{first} does not work with {second}', { first, second })));
}

/** Returns a check of one value against a bound. `config/out-of-range` reports it. */
export function bound(...comparison: Parameters<typeof must>): ConfigCheck {
  return { ...must(...comparison), code: 'config/out-of-range' };
}

/** Marks a check that runs only at a real start, and not with `--config-check`. */
export function atStart(check: ConfigCheck): ConfigCheck {
  return explained(check, tr('`--config-check` does not notice it.'));
}

export const tenPerCore = derived('10 × {a}', 'number', [cores], (count) => Math.floor(10 * count));

/** Returns a check of the catalogue's bounds, for a key that TiKV checks only while its feature is in use. */
export function inBounds(path: string): ConfigCheck {
  return {
    keys: [path],
    code: 'config/out-of-range',
    judge: (values) => {
      const [key, amount] = [configKey('tikv', path), numberOf(values, path)];
      if (key === undefined || Number.isNaN(amount) || isWithin(amount, key, values.config)) return undefined;
      return {
        template: tr('{key} must be {bounds}: {program} refuses to start.'),
        args: { key: path, bounds: message(boundsText(key)) },
        keys: [path],
        changes: [key.min, key.max].flatMap((value) =>
          value === undefined || /^[<>]/.test(`${value}`) ? [] : { key: path, value },
        ),
      };
    },
  };
}
