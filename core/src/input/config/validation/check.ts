/** One step of a server's validation, and the usual kinds of steps. */
import type { Severity } from '../../../base/findings/finding';
import { type Arguments, message, type Template, tr } from '../../../base/messages/message';
import type { InForce } from './in-force';
import { type Amount, setting, type Term, unitOf } from './terms';

export interface Check {
  /** All keys that it reads; one that ends with a dot stands for its section. It runs only where a file sets one of them. */
  readonly keys: readonly string[];
  /** The releases that brought it, as `broughtBy` reads them. Absent where all have it. */
  readonly since?: readonly string[];
  /** The releases that dropped it. */
  readonly until?: readonly string[];
  /** The rule that reports it. Absent for `config/contradiction`. */
  readonly code?: string;
  readonly judge: (values: InForce) => Refusal | undefined;
}

/** What a server does not accept. It has no positions, so equal configurations share it. */
export interface Refusal {
  /** `{program}` is filled in. */
  readonly template: Template;
  readonly args?: Arguments;
  /** The keys that take part; the finding stands on the first that a file sets. Absent for those of the check. */
  readonly keys?: readonly string[];
  readonly machine?: Amount['machine'];
  /** Only to lower it, where the server does start. */
  readonly severity?: Severity;
  /** Values that may mend it. One is offered only if the validation passes with it. */
  readonly changes?: readonly Change[];
}

export interface Change {
  readonly key: string;
  /** Absent to remove the key. */
  readonly value?: string | number | boolean;
}

/** A sentence without its full stop, and its consequence. */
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

/** Every comparison with NaN is false, so an unknown value breaks nothing. */
function isBroken(a: number, order: Order, b: number): boolean {
  if (order === '<') return a >= b;
  if (order === '<=') return a > b;
  return order === '>=' ? a < b : a <= b;
}

/** `must('a', '<=', 'b')`: the server refuses to start unless that holds. A string stands for `setting(key)`. */
export function must(left: string | Term, order: Order, right: string | Term): Check {
  const [one, other] = [termOf(left), termOf(right)];
  return {
    keys: [...one.keys, ...other.keys],
    judge: (values) => {
      const [a, b] = [one.of(values), other.of(values)];
      if (!isBroken(a.value, order, b.value)) return undefined;
      // The sentence begins with what was typed.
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

/** The value of a setting that just keeps the order. Where equality is refused, only a count has one. */
function nearest(values: InForce, { key, value }: Amount, order: Order, limit: number): Change[] {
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

/** Bytes or milliseconds as a file has them, in the largest unit that is exact. */
export function written(amount: number, unit: keyof typeof units): string {
  const whole = Math.floor(amount);
  const [symbol, size] = units[unit].find(([, size]) => whole % size === 0) ?? ['', 1];
  return `${whole / size}${symbol}`;
}

/** A condition on the settings, with the keys that it reads. */
export interface Condition {
  readonly keys: readonly string[];
  readonly holds: (values: InForce) => boolean;
}

/** Checks that the server makes only under a condition. */
export function when({ keys, holds }: Condition, ...checks: readonly Check[]): Check[] {
  return checks.map((check) => ({
    ...check,
    keys: [...check.keys, ...keys],
    judge: (values) => (holds(values) ? check.judge(values) : undefined),
  }));
}

/** The server refuses to start where all conditions hold. */
export function never(conditions: readonly Condition[], template: Template, ...changes: Change[]): Check {
  return {
    keys: conditions.flatMap(({ keys }) => keys),
    judge: (values) => (conditions.every(({ holds }) => holds(values)) ? { template, changes } : undefined),
  };
}

/** A check with a further sentence behind its message. */
export function explained(check: Check, reason: Template): Check {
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
