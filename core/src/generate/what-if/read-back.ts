/** Checks that the edited files have the wanted value, and no new error. */

import { groupBy } from '../../base/collections/maps';
import type { Finding } from '../../base/findings/finding';
import { syntaxFinding } from '../../base/findings/syntax';
import { type Message, message, tr } from '../../base/messages/message';
import type { ControlDefinition } from './control-definition';
import { controlFor } from './control-for';
import type { Draft } from './draft';

const messages = {
  error: tr('With this value {path} would get an error: {error}'),
  missed: tr(
    '“{label}” cannot be set to {value}, because the files give it through an alias, a template or in an unusual style. Edit them by hand.',
  ),
};

/**
 * Returns true if a size that was read back is close to the intended one. Files round sizes to three digits or to
 * whole GiB.
 */
export function isCloseTo(read: number | undefined, meant: number, tolerance = 0.01): boolean {
  return read !== undefined && Math.abs(read - meant) <= tolerance * meant;
}

/**
 * Returns what is wrong with `after`, which is `before` with the control's edits for `value`, or undefined if it is
 * correct.
 */
export function readBackProblem(
  before: Draft,
  after: Draft,
  { key, label, print }: ControlDefinition,
  value: number,
): Message | undefined {
  const error = newError(before, after);
  if (error !== undefined)
    return message(messages.error, {
      path: error.at.block.path.split('/').at(-1) ?? '',
      error: error.message,
    });
  const read = controlFor(after, key)?.present;
  const isSize = key === 'data' || key === 'disk' || key === 'memory';
  const isExact = isSize ? isCloseTo(read, value) : isCloseTo(read, value, 1e-6);
  return isExact ? undefined : message(messages.missed, { label: message(label), value: print(value) });
}

/** Returns an error of syntax or shape that `after` has and `before` does not. */
export function newError(before: Draft, after: Draft): Finding | undefined {
  const known = groupBy(readingErrors(before), ({ code }) => code);
  return [...groupBy(readingErrors(after), ({ code }) => code)]
    .find(([code, all]) => all.length > (known.get(code)?.length ?? 0))?.[1]
    .at(-1);
}

function readingErrors({ workspace }: Draft): Finding[] {
  return workspace.files
    .flatMap(({ parsed, read }) => [...parsed.problems.map(syntaxFinding), ...read.findings])
    .filter(({ severity }) => severity === 'error');
}
