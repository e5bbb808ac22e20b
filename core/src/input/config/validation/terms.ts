/**
 * Defines terms: the numbers that a server compares when it validates its configuration. A term is a setting, a
 * hardware figure, a constant or a formula. It evaluates to an `Amount`, which has the value and explains its origin.
 */
import { type Message, message, type Template, tr, verbatim } from '../../../base/messages/message';
import { asScalar } from '../../../base/text/tree/walk';
import { printBytes, printDuration, printNumber } from '../../../base/units/print';
import { configKey } from '../../schemas/config/catalogue';
import { defaultOf, type EffectiveConfig, numberOf } from './in-force';

export type ConfigUnit = 'size' | 'duration' | 'number';

export interface Amount {
  /** The value in bytes, in milliseconds or as a plain number. NaN if it is unknown. */
  readonly value: number;
  /** The keys that the value depends on. Only keys set in a file are listed. */
  readonly keys: readonly string[];
  /** The key, if the amount is a setting. Undefined for a formula, a constant and a hardware figure. */
  readonly key?: string;
  /** The hardware figure that the value depends on, if any. */
  readonly machine?: 'cores' | 'memory' | undefined;
  /** A phrase with the name, the value and the origin of the amount. */
  readonly text: Message;
  /** The formula that computes the amount, without the result. */
  readonly formula?: Message;
}

export interface ConfigTerm {
  /** All keys that the term may read. */
  readonly keys: readonly string[];
  /** Evaluates the term for one process. */
  readonly of: (values: EffectiveConfig) => Amount;
}

const texts = {
  stated: tr('{key} ({value})'),
  default: tr('{key} ({value} by default)'),
  derived: tr('{key} ({value} by default: {formula})'),
  result: tr('{formula} = {value}'),
  cores: tr('{value} cores'),
};

export function printAmount(value: number, unit: ConfigUnit): string {
  if (unit === 'size') return printBytes(Math.round(value), 'binary');
  return unit === 'duration' ? printDuration(value, 'exact').text : printNumber(value);
}

export function unitOf({ config }: EffectiveConfig, key: string): ConfigUnit {
  const type = configKey(config.component, key)?.type;
  return type === 'size' || type === 'duration' ? type : 'number';
}

/** What the server does if a key is not set. */
interface UnsetOptions {
  /** The value that the server uses if the key is not set. If undefined, the default from the catalogue of keys is used. */
  readonly fallback?: ConfigTerm;
  /** True if the server treats 0 as "not set". */
  readonly zeroIsUnset?: boolean;
}

/** Returns a term for the effective value of a key. */
export function settingTerm(key: string, { fallback, zeroIsUnset = false }: UnsetOptions = {}): ConfigTerm {
  return {
    keys: [key, ...(fallback?.keys ?? [])],
    of: (values) => {
      const entry = values.stated.get(key);
      const statedValue = numberOf(values, key);
      if (entry !== undefined && !(zeroIsUnset && statedValue === 0)) {
        const text = message(texts.stated, { key, value: asScalar(entry.value)?.text ?? '' });
        return { value: statedValue, keys: [key], key, text };
      }
      const fallbackAmount = fallback?.of(values);
      // If the fallback is another setting, the message names that setting instead of this one.
      if (fallbackAmount?.key !== undefined && fallbackAmount.formula === undefined) return fallbackAmount;
      const value = fallbackAmount?.value ?? defaultOf(values, key);
      const args = { key, value: printAmount(value, unitOf(values, key)) };
      const text =
        fallbackAmount?.formula === undefined
          ? message(texts.default, args)
          : message(texts.derived, { ...args, formula: fallbackAmount.formula });
      return { value, keys: fallbackAmount?.keys ?? [], key, machine: fallbackAmount?.machine, text };
    },
  };
}

/**
 * Returns a term for a value that the server computes from `parts`. `formula` is the text for messages. In it, `{a}`,
 * `{b}`, `{c}` and `{d}` stand for the parts in order.
 */
export function formulaTerm(
  formula: string | Template,
  unit: ConfigUnit,
  parts: readonly ConfigTerm[],
  compute: (...parts: number[]) => number,
): ConfigTerm {
  const template = typeof formula === 'string' ? verbatim(formula) : formula;
  return {
    keys: parts.flatMap(({ keys }) => keys),
    of: (values) => {
      const amounts = parts.map((part) => part.of(values));
      const value = compute(...amounts.map((amount) => amount.value));
      const filledFormula = message(
        template,
        Object.fromEntries(amounts.map(({ text }, index) => ['abcd'[index], text])),
      );
      return {
        value,
        keys: amounts.flatMap(({ keys }) => keys),
        machine: amounts.find(({ machine }) => machine !== undefined)?.machine,
        text: message(texts.result, { formula: filledFormula, value: printAmount(value, unit) }),
        formula: filledFormula,
      };
    },
  };
}

export function constantTerm(value: number, unit: ConfigUnit = 'number'): ConfigTerm {
  const printed = printAmount(value, unit);
  return { keys: [], of: () => ({ value, keys: [], text: message(verbatim(printed)) }) };
}

/** The cores that the process sees. Under a CPU quota, they may be a fraction. */
export const coresTerm: ConfigTerm = {
  keys: [],
  of: ({ machine }) => ({
    value: machine.cores,
    keys: [],
    machine: 'cores',
    text: message(texts.cores, { value: printNumber(machine.cores) }),
  }),
};
