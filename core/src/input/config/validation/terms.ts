/** Defines terms, the numbers that a server compares: settings, hardware and computed values. Each can explain its value. */
import { type Message, message, type Template, tr, verbatim } from '../../../base/messages/message';
import { asScalar } from '../../../base/text/tree/walk';
import { printBytes, printDuration, printNumber } from '../../../base/units/print';
import { configKey } from '../../schemas/config/catalogue';
import { defaultOf, type EffectiveConfig, numberOf } from './in-force';

export type Unit = 'size' | 'duration' | 'number';

export interface Amount {
  /** The value in bytes, in milliseconds or as a plain number. NaN if it is unknown. */
  readonly value: number;
  /** The keys in the files that the value depends on. */
  readonly keys: readonly string[];
  /** The key of the setting, unless the amount is computed from other amounts. */
  readonly key?: string;
  readonly machine?: 'cores' | 'memory' | undefined;
  /** A phrase with the name, the value and the origin of the amount. */
  readonly text: Message;
  /** The formula that computes the amount, without the result. */
  readonly formula?: Message;
}

export interface Term {
  /** All keys that the term may read. */
  readonly keys: readonly string[];
  readonly of: (values: EffectiveConfig) => Amount;
}

const texts = {
  stated: tr('{key} ({value})'),
  default: tr('{key} ({value} by default)'),
  derived: tr('{key} ({value} by default: {formula})'),
  result: tr('{formula} = {value}'),
  cores: tr('{value} cores'),
};

export function printAmount(value: number, unit: Unit): string {
  if (unit === 'size') return printBytes(Math.round(value), 'binary');
  return unit === 'duration' ? printDuration(value, 'exact').text : printNumber(value);
}

export function unitOf({ config }: EffectiveConfig, key: string): Unit {
  const type = configKey(config.component, key)?.type;
  return type === 'size' || type === 'duration' ? type : 'number';
}

interface Unset {
  /** The value that the server uses if the key is not set. If undefined, the catalogue's default is used. */
  readonly fallback?: Term;
  /** True if the server treats 0 as "not set". */
  readonly zeroIsUnset?: boolean;
}

/** Returns a term for the effective value of a key. */
export function setting(key: string, { fallback, zeroIsUnset = false }: Unset = {}): Term {
  return {
    keys: [key, ...(fallback?.keys ?? [])],
    of: (values) => {
      const entry = values.set.get(key);
      const stated = numberOf(values, key);
      if (entry !== undefined && !(zeroIsUnset && stated === 0)) {
        const text = message(texts.stated, { key, value: asScalar(entry.value)?.text ?? '' });
        return { value: stated, keys: [key], key, text };
      }
      const other = fallback?.of(values);
      if (other?.key !== undefined && other.formula === undefined) return other;
      const value = other?.value ?? defaultOf(values, key);
      const args = { key, value: printAmount(value, unitOf(values, key)) };
      const text =
        other?.formula === undefined
          ? message(texts.default, args)
          : message(texts.derived, { ...args, formula: other.formula });
      return { value, keys: other?.keys ?? [], key, machine: other?.machine, text };
    },
  };
}

/** Returns a term for a value that the server computes. `formula` names the parts `{a}`, `{b}`, `{c}` and `{d}`. */
export function derived(
  formula: string | Template,
  unit: Unit,
  parts: readonly Term[],
  compute: (...parts: number[]) => number,
): Term {
  const template = typeof formula === 'string' ? verbatim(formula) : formula;
  return {
    keys: parts.flatMap(({ keys }) => keys),
    of: (values) => {
      const amounts = parts.map((part) => part.of(values));
      const value = compute(...amounts.map((amount) => amount.value));
      const filled = message(template, Object.fromEntries(amounts.map(({ text }, at) => ['abcd'[at], text])));
      return {
        value,
        keys: amounts.flatMap(({ keys }) => keys),
        machine: amounts.find(({ machine }) => machine !== undefined)?.machine,
        text: message(texts.result, { formula: filled, value: printAmount(value, unit) }),
        formula: filled,
      };
    },
  };
}

export function constant(value: number, unit: Unit = 'number'): Term {
  const printed = printAmount(value, unit);
  return { keys: [], of: () => ({ value, keys: [], text: message(verbatim(printed)) }) };
}

/** The cores that the process sees. A quota may be a fraction. */
export const cores: Term = {
  keys: [],
  of: ({ machine }) => ({
    value: machine.cores,
    keys: [],
    machine: 'cores',
    text: message(texts.cores, { value: printNumber(machine.cores) }),
  }),
};
