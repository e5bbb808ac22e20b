/** Accounts for the plan files of a cluster. */

import { isText, syntaxRefusal } from '../../base/findings/broken-text';
import { message, tr } from '../../base/messages/message';
import type { AnalysedFile } from '../workspace';
import { type FileEntry, notUnderstood } from './entry';

const noPlan = tr(
  '{path} is not used: it cannot be read as a plan file.<cli> `regionwise check` shows why.</cli>',
);

/** Returns the entry of a plan that cannot be used, or none. A plan that is empty, or has only comments, is valid. */
export function unreadPlan(file: AnalysedFile): FileEntry[] {
  const { path, parsed, read, unreadable } = file;
  const [error, warning] = (['error', 'warning'] as const).map((severity) => ({
    finding: { code: 'plan/not-a-plan', severity },
  }));
  if (unreadable !== undefined) return [notUnderstood(path, unreadable, { ...error, refuses: 'all' })];
  if (read.plan === undefined && isText(parsed) && /^[ \t]*[^#\s]/m.test(parsed.text))
    return [notUnderstood(path, message(noPlan, { path }), warning)];
  const reason = syntaxRefusal([file]);
  // Such a plan is still used in part, and the warning on its errors says so.
  return reason === undefined
    ? []
    : [{ ...notUnderstood(path, reason, error), ...(read.plan && { isQuiet: true }) }];
}
