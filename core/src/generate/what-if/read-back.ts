/**
 * Checks the edits of a control by reading the edited files back: they must have the wanted value, and no new error.
 */

import { groupBy } from '../../base/collections/maps';
import type { Finding } from '../../base/findings/finding';
import { syntaxFinding } from '../../base/findings/syntax';
import { type Message, message, tr } from '../../base/messages/message';
import type { Proposal } from '../../workspace/proposal/proposal';
import type { ControlDefinition } from './control-definition';
import { controlFor } from './control-for';

const messages = {
  error: tr('With this value {path} would get an error: {error}'),
  valueNotSet: tr(
    '“{label}” cannot be set to {value}, because the files give it through an alias, a template or in an unusual style. Edit them by hand.',
  ),
};

/**
 * Returns true if two values differ by at most the fraction `tolerance`. The default allows for sizes in files, which
 * are rounded to three digits or to whole GiB.
 */
export function isCloseTo(actual: number | undefined, expected: number, tolerance = 0.01): boolean {
  return actual !== undefined && Math.abs(actual - expected) <= tolerance * expected;
}

/**
 * Returns what is wrong with the proposal `after`, or undefined if it is correct. `after` is the result of setting the
 * control to `value` in `before`.
 */
export function readBackProblem(
  before: Proposal,
  after: Proposal,
  { key, label, print }: ControlDefinition,
  value: number,
): Message | undefined {
  const error = newError(before, after);
  if (error !== undefined)
    return message(messages.error, {
      path: error.at.block.path.split('/').at(-1) ?? '',
      error: error.message,
    });
  const actual = controlFor(after, key)?.present;
  const isSize = key === 'data' || key === 'disk' || key === 'memory';
  const hasWantedValue = isSize ? isCloseTo(actual, value) : isCloseTo(actual, value, 1e-6);
  return hasWantedValue
    ? undefined
    : message(messages.valueNotSet, { label: message(label), value: print(value) });
}

/**
 * Returns an error of syntax or structure that `after` has and `before` does not. Errors are compared by counting
 * those of each code.
 */
export function newError(before: Proposal, after: Proposal): Finding | undefined {
  const oldErrorsByCode = groupBy(readingErrors(before), ({ code }) => code);
  return [...groupBy(readingErrors(after), ({ code }) => code)]
    .find(([code, errors]) => errors.length > (oldErrorsByCode.get(code)?.length ?? 0))?.[1]
    .at(-1);
}

function readingErrors({ workspace }: Proposal): Finding[] {
  return workspace.files
    .flatMap(({ parsed, read }) => [...parsed.problems.map(syntaxFinding), ...read.findings])
    .filter(({ severity }) => severity === 'error');
}
