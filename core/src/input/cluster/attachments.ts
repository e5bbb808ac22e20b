/** Works out which placement policy each table, partition, database or range has after all SQL statements. */

import type { Attachment, PolicyTarget } from './placement';
import { tableQualifier } from './table-names';

export interface LastAttachment extends Pick<Attachment, 'policy'> {
  readonly target: PolicyTarget;
  /** The target's name, with its database if any statement gives it. */
  readonly fullName: string;
}

/**
 * Returns the last attachment of each target, by a key that is equal for all spellings of the target. The keys of two
 * lists can be compared if `context` has the attachments of both.
 */
export function lastAttachments(
  attachments: readonly Attachment[],
  context = attachments,
): Map<string, LastAttachment> {
  const qualified = tableQualifier(
    context.flatMap(({ target }) => (target?.kind === 'TABLE' ? target.name : [])),
  );
  const last = new Map<string, LastAttachment>();
  for (const { target, policy } of attachments) {
    if (target === undefined) continue;
    const fullName = target.kind === 'TABLE' ? qualified(target.name) : target.name;
    last.set(JSON.stringify([target.kind, fullName, target.partition]).toLowerCase(), {
      target,
      policy,
      fullName,
    });
  }
  return last;
}
