/** One check that a server makes on its configuration at start-up. This file also builds the usual kinds of check. */
import type { Severity } from '../../../base/findings/finding';
import { type Arguments, message, type Template, tr } from '../../../base/messages/message';
import type { EffectiveConfig } from './in-force';
import { type Amount, setting, type Term, unitOf } from './terms';

export interface ConfigCheck {
  /** All keys that the check reads. A trailing dot means a whole section. The check runs only if a file sets one of them. */
  readonly keys: readonly string[];
  /** The releases that introduced the check, in the form that `broughtBy` takes. Undefined if all releases have it. */
  readonly since?: readonly string[];
  /** The releases that removed the check. */
  readonly until?: readonly string[];
  /** The code of the rule that reports a failure. The default is `config/contradiction`. */
  readonly code?: string;
  readonly judge: (values: EffectiveConfig) => ConfigRefusal | undefined;
}

/** The reason why a server rejects a configuration. It has no positions, so equal configurations can share it. */
export interface ConfigRefusal {
  /** The message. The hole `{program}` is filled in later. */
  readonly template: Template;
  readonly args?: Arguments;
  /** The keys involved; the default is the check's keys. The finding is placed on the first key that a file sets. */
  readonly keys?: readonly string[];
  readonly machine?: Amount['machine'];
  /** A lower severity, for cases in which the server still starts. */
  readonly severity?: Severity;
  /** Candidate fixes. A fix is offered only if the validation passes with it. */
  readonly changes?: readonly Change[];
}

export interface Change {
  readonly key: string;
  /** Undefined to remove the key. */
  readonly value?: string | number | boolean;
}

/** Appends "the program refuses to start" to a sentence that has no full stop. */
export function refuses(fault: Template): Template {
  return tr('{fault}: {program} refuses to start.', { fault });
}

type Order = '<' | '<=' | '>=' | '>';

const orders = {
  '<': { turned: '>', step: -1, template: refuses(tr('{a} must be less than {b}')) },
  '<=': { turned: '>=', step: 0, template: refuses(tr('{a} must be at most {b}')) },
  '>=': { turned: '<=', step: 0, template: refuses(tr('{a} must be at least {b}')) },
  '>': { turned: '<', step: 1, template: refuses(tr('{a} must be more than {b}')) },
} as const;

/** Returns whether an order is violated. An unknown value (NaN) violates nothing. */
function isBroken(a: number, order: Order, b: number): boolean {
  if (order === '<') return a >= b;
  if (order === '<=') return a > b;
  return order === '>=' ? a < b : a <= b;
}

/**
 * Returns a check such as `must('a', '<=', 'b')`: the server refuses to start unless it holds. A string means
 * `setting(key)`.
 */
export function must(left: string | Term, order: Order, right: string | Term): ConfigCheck {
  const [one, other] = [termOf(left), termOf(right)];
  return {
    keys: [...one.keys, ...other.keys],
    judge: (values) => {
      const [a, b] = [one.of(values), other.of(values)];
      if (!isBroken(a.value, order, b.value)) return undefined;
      // The message names the setting that the user wrote first.
      const isTurned = a.keys.length === 0 && b.keys.length > 0;
      const { turned } = orders[order];
      return {
        template: orders[isTurned ? turned : order].template,
        args: isTurned ? { a: b.text, b: a.text } : { a: a.text, b: b.text },
        keys: [...a.keys, ...b.keys],
        machine: a.machine ?? b.machine,
        changes: [...nearest(values, a, order, b.value), ...nearest(values, b, turned, a.value)],
      };
    },
  };
}

function termOf(term: string | Term): Term {
  return typeof term === 'string' ? setting(term) : term;
}

/**
 * Returns the change to the nearest value that satisfies the order. For a strict order, only an integer has such a
 * value.
 */
function nearest(values: EffectiveConfig, { key, value }: Amount, order: Order, limit: number): Change[] {
  if (key === undefined) return [];
  const unit = unitOf(values, key);
  const { step } = orders[order];
  if (unit === 'number')
    return Number.isInteger(limit) && Number.isInteger(value) && limit + step > 0
      ? [{ key, value: limit + step }]
      : [];
  return step === 0 && limit > 0 ? [{ key, value: written(limit, unit) }] : [];
}

const units = {
  size: [
    ['GiB', 2 ** 30],
    ['MiB', 2 ** 20],
    ['KiB', 2 ** 10],
    ['B', 1],
  ],
  duration: [
    ['h', 3_600_000],
    ['m', 60_000],
    ['s', 1000],
    ['ms', 1],
  ],
} as const;

/** Formats bytes or milliseconds for a configuration file, in the largest unit that is exact. */
export function written(amount: number, unit: keyof typeof units): string {
  const whole = Math.floor(amount);
  const [symbol, size] = units[unit].find(([, size]) => whole % size === 0) ?? ['', 1];
  return `${whole / size}${symbol}`;
}

/** A condition on the settings, with the keys that it reads. */
export interface ConfigCondition {
  readonly keys: readonly string[];
  readonly holds: (values: EffectiveConfig) => boolean;
}

/** Returns checks that the server makes only if a condition holds. */
export function when({ keys, holds }: ConfigCondition, ...checks: readonly ConfigCheck[]): ConfigCheck[] {
  return checks.map((check) => ({
    ...check,
    keys: [...check.keys, ...keys],
    judge: (values) => (holds(values) ? check.judge(values) : undefined),
  }));
}

/** Returns a check that fails if all conditions hold. */
export function never(
  conditions: readonly ConfigCondition[],
  template: Template,
  ...changes: Change[]
): ConfigCheck {
  return {
    keys: conditions.flatMap(({ keys }) => keys),
    judge: (values) => (conditions.every(({ holds }) => holds(values)) ? { template, changes } : undefined),
  };
}

/** Returns a check with a further sentence appended to its message. */
export function explained(check: ConfigCheck, reason: Template): ConfigCheck {
  return {
    ...check,
    judge: (values) => {
      const refusal = check.judge(values);
      if (refusal === undefined) return undefined;
      const template = tr('{refusal} {reason}', { refusal: refusal.template });
      return { ...refusal, template, args: { ...refusal.args, reason: message(reason) } };
    },
  };
}
