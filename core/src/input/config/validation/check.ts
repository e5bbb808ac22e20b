/**
 * Models how a server validates its configuration. Most checks compare two `ConfigTerm`s: settings, constants or formulas.
 * `term.of(config)` evaluates a term to an `Amount`.
 */

import type { Severity } from '../../../base/findings/finding';
import { type MessageArguments, message, type Template, tr } from '../../../base/messages/message';
import type { EffectiveConfig } from './in-force';
import { type Amount, type ConfigTerm, settingTerm, unitOf } from './terms';

/** One check that a server makes on its configuration at start-up. */
export interface ConfigCheck {
  /** All keys that the check reads. A trailing dot means a whole section. The check runs only if a file sets one of them. */
  readonly keys: readonly string[];
  /**
   * The releases that introduced the check, in ascending order. There are several if it was backported to older release
   * lines. Undefined if all releases have the check.
   */
  readonly since?: readonly string[];
  /** The releases that removed the check, in the same form as `since`. */
  readonly until?: readonly string[];
  /** The code of the rule that reports a failure. The default is `config/contradiction`. */
  readonly code?: string;
  /** Returns why the server rejects the settings, or undefined if it accepts them. */
  readonly judge: (values: EffectiveConfig) => ConfigRefusal | undefined;
}

/** The reason why a server rejects a configuration. It has no file positions, so equal configurations can share it. */
export interface ConfigRefusal {
  /** The message. Its placeholder `{program}` is filled in later with the server's name. */
  readonly template: Template;
  readonly args?: MessageArguments;
  /**
   * The keys involved; the default is the check's keys. The finding is placed on the first of them that a file sets.
   */
  readonly keys?: readonly string[];
  /** The hardware figure that the refusal depends on, if any: the cores or the memory. */
  readonly machine?: Amount['machine'];
  /** A lower severity, for cases in which the server still starts. */
  readonly severity?: Severity;
  /** Candidate fixes. A fix is offered only if the validation passes with it. */
  readonly changes?: readonly SettingTrial[];
}

/** A change of one setting. */
export interface SettingTrial {
  readonly key: string;
  /** The new value. Undefined removes the key. */
  readonly value?: string | number | boolean;
}

/** Appends "the program refuses to start" to a sentence that has no full stop. */
export function refusesToStart(fault: Template): Template {
  return tr('{fault}: {program} refuses to start.', { fault });
}

/** Returns a check that fails if `isRefused` holds. The finding is placed on the first key. */
export function refusedIf(
  keys: readonly string[],
  isRefused: (values: EffectiveConfig) => boolean,
  template: Template,
): ConfigCheck {
  return { keys, judge: (values) => (isRefused(values) ? { template } : undefined) };
}

type Comparison = '<' | '<=' | '>=' | '>';

/**
 * For each comparison: its form with swapped sides, the step from the limit to the nearest valid integer, and the
 * message.
 */
const comparisons = {
  '<': { swapped: '>', step: -1, template: refusesToStart(tr('{a} must be less than {b}')) },
  '<=': { swapped: '>=', step: 0, template: refusesToStart(tr('{a} must be at most {b}')) },
  '>=': { swapped: '<=', step: 0, template: refusesToStart(tr('{a} must be at least {b}')) },
  '>': { swapped: '<', step: 1, template: refusesToStart(tr('{a} must be more than {b}')) },
} as const;

/** Returns whether `a` fails the comparison with `b`. An unknown value (NaN) never fails. */
function failsComparison(a: number, comparison: Comparison, b: number): boolean {
  if (comparison === '<') return a >= b;
  if (comparison === '<=') return a > b;
  return comparison === '>=' ? a < b : a <= b;
}

/**
 * Builds a check from a comparison, as in `must('a', '<=', 'b')`. The server refuses to start unless the comparison
 * holds. A string operand is the key of a setting.
 */
export function must(
  left: string | ConfigTerm,
  comparison: Comparison,
  right: string | ConfigTerm,
): ConfigCheck {
  const [leftTerm, rightTerm] = [termOf(left), termOf(right)];
  return {
    keys: [...leftTerm.keys, ...rightTerm.keys],
    judge: (values) => {
      const [a, b] = [leftTerm.of(values), rightTerm.of(values)];
      if (!failsComparison(a.value, comparison, b.value)) return undefined;
      // An amount's `keys` lists only keys that a file sets. The message should start with such a key, so swap the
      // sides if only the right side has any.
      const isSwapped = a.keys.length === 0 && b.keys.length > 0;
      const { swapped } = comparisons[comparison];
      return {
        template: comparisons[isSwapped ? swapped : comparison].template,
        args: isSwapped ? { a: b.text, b: a.text } : { a: a.text, b: b.text },
        keys: [...a.keys, ...b.keys],
        machine: a.machine ?? b.machine,
        changes: [
          ...changeToNearestValid(values, a, comparison, b.value),
          ...changeToNearestValid(values, b, swapped, a.value),
        ],
      };
    },
  };
}

function termOf(term: string | ConfigTerm): ConfigTerm {
  return typeof term === 'string' ? settingTerm(term) : term;
}

/**
 * Returns the change that moves a setting to the nearest value that satisfies the comparison with `limit`. With `<`
 * and `>`, only an integer has a nearest value.
 */
function changeToNearestValid(
  values: EffectiveConfig,
  { key, value }: Amount,
  comparison: Comparison,
  limit: number,
): SettingTrial[] {
  if (key === undefined) return [];
  const unit = unitOf(values, key);
  const { step } = comparisons[comparison];
  if (unit === 'number')
    return Number.isInteger(limit) && Number.isInteger(value) && limit + step > 0
      ? [{ key, value: limit + step }]
      : [];
  return step === 0 && limit > 0 ? [{ key, value: formatSettingAmount(limit, unit) }] : [];
}

/** The unit symbols with their sizes in bytes or milliseconds, largest first. */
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
export function formatSettingAmount(amount: number, unit: keyof typeof units): string {
  const wholeAmount = Math.floor(amount);
  const [symbol, size] = units[unit].find(([, size]) => wholeAmount % size === 0) ?? ['', 1];
  return `${wholeAmount / size}${symbol}`;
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

/** Returns a check that fails if all conditions hold. `changes` are its candidate fixes. */
export function forbidCombination(
  conditions: readonly ConfigCondition[],
  template: Template,
  ...changes: SettingTrial[]
): ConfigCheck {
  return {
    keys: conditions.flatMap(({ keys }) => keys),
    judge: (values) => (conditions.every(({ holds }) => holds(values)) ? { template, changes } : undefined),
  };
}

/** Returns a check with a further sentence appended to its message. */
export function withReason(check: ConfigCheck, reason: Template): ConfigCheck {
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
