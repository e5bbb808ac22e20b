import { atLeast } from '../../../../base/facts/versions';
import { message, tr } from '../../../../base/messages/message';
import { configKey } from '../../../schemas/config/catalogue';
import { boundsText, isWithinKeyBounds } from '../../bounds';
import { isPartitionedEngine } from '../../storage-engine';
import {
  type ConfigCheck,
  type ConfigCondition,
  forbidCombination,
  must,
  refusesToStart,
  withReason,
} from '../check';
import { flagOf, numberOf, settingTextOf } from '../in-force';
import { type ConfigTerm, coresTerm, formulaTerm } from '../terms';

export function isOn(key: string): ConfigCondition {
  return { keys: [key], holds: (values) => flagOf(values, key) === true };
}

export function isOff(key: string): ConfigCondition {
  return { keys: [key], holds: (values) => flagOf(values, key) === false };
}

export function isStated(key: string): ConfigCondition {
  return { keys: [key], holds: ({ stated }) => stated.has(key) };
}

/** Returns the condition that a file sets a key to true. Unlike `isOn`, it ignores the default. */
export function isExplicitlyOn(key: string): ConfigCondition {
  return { keys: [key], holds: (values) => values.stated.has(key) && flagOf(values, key) === true };
}

/**
 * Holds if a file enables Titan, RocksDB's plugin for large values. The key's default is ignored, because TiKV
 * applies it only after its validation.
 */
export const isTitanEnabled = isExplicitlyOn('rocksdb.titan.enabled');

/** Holds if the storage engine is Partitioned Raft KV. */
export const isPartitioned: ConfigCondition = {
  keys: ['storage.engine'],
  holds: (values) => isPartitionedEngine(settingTextOf(values, 'storage.engine')),
};

export function fromRelease(release: string): ConfigCondition {
  return { keys: [], holds: ({ config }) => atLeast(config.version, release) };
}

/** Returns a term (a number that a check compares) that is `then` if the condition holds, and `otherwise` if not. */
export function chooseTerm(
  { keys, holds }: ConfigCondition,
  then: ConfigTerm,
  otherwise: ConfigTerm,
): ConfigTerm {
  return {
    keys: [...then.keys, ...otherwise.keys, ...keys],
    of: (values) => (holds(values) ? then : otherwise).of(values),
  };
}

/**
 * Limits checks to the TiKV releases that have them. `releases` names the first such release. If the checks were
 * backported, it lists the first release of each branch, in ascending order.
 */
export function since(
  releases: string | readonly string[],
  ...checks: readonly ConfigCheck[]
): ConfigCheck[] {
  return checks.map((check) => ({ since: [releases].flat(), ...check }));
}

/** Returns a check that fails if both conditions hold. The names describe the conditions in the message. */
export function incompatibleSettings(
  firstCondition: ConfigCondition,
  secondCondition: ConfigCondition,
  firstName: string,
  secondName: string,
): ConfigCheck {
  return forbidCombination(
    [firstCondition, secondCondition],
    refusesToStart(tr('{first} does not work with {second}', { first: firstName, second: secondName })),
  );
}

/** Returns a check that compares a value with a bound. A failure is reported as `config/out-of-range`. */
export function boundCheck(...comparison: Parameters<typeof must>): ConfigCheck {
  return { ...must(...comparison), code: 'config/out-of-range' };
}

/** Adds a note to a check's message: the check runs only at a real start, and not with `--config-check`. */
export function onlyAtRealStart(check: ConfigCheck): ConfigCheck {
  return withReason(check, tr('`--config-check` does not notice it.'));
}

export const tenPerCore = formulaTerm('10 × {a}', 'number', [coresTerm], (coreCount) =>
  Math.floor(10 * coreCount),
);

/**
 * Returns a check that a key's value is within the bounds from the catalogue of configuration keys. Use it for keys
 * that TiKV checks only while their feature is in use.
 */
export function catalogueBoundsCheck(path: string): ConfigCheck {
  return {
    keys: [path],
    code: 'config/out-of-range',
    judge: (values) => {
      const [key, amount] = [configKey('tikv', path), numberOf(values, path)];
      if (key === undefined || Number.isNaN(amount) || isWithinKeyBounds(amount, key, values.config))
        return undefined;
      return {
        template: tr('{key} must be {bounds}: {program} refuses to start.'),
        args: { key: path, bounds: message(boundsText(key)) },
        keys: [path],
        // An inclusive bound is a valid value, so it is a candidate fix. An exclusive bound such as `>0` is not.
        changes: [key.min, key.max].flatMap((value) =>
          value === undefined || /^[<>]/.test(`${value}`) ? [] : { key: path, value },
        ),
      };
    },
  };
}
