/** Reports placement statements that TiDB refuses because of their order in the file. */

import type { Finding } from '../../../base/findings/finding';
import { lastAttachments } from '../../cluster/attachments';
import type { Attachment } from '../../cluster/placement';
import { messages, policyFinding } from './messages';
import type { PolicyStatement } from './statements';

/** Reports a policy that is attached before it is created (error 8239), or dropped while it is in use (error 8241). */
export function orderFindings(
  statements: readonly PolicyStatement[],
  attachments: readonly Attachment[],
): Finding[] {
  const mentioned = new Set<string>();
  const firstUses = new Map(
    attachments.toReversed().map(({ policy }) => [policy?.text.toLowerCase(), policy]),
  );
  return statements.flatMap(({ kind, name, orReplace, ifExists, earlierAttachments }) => {
    if (name === undefined) return [];
    const key = name.text.toLowerCase();
    const isFirst = !mentioned.has(key);
    mentioned.add(key);
    const args = { name: name.text };
    // With OR REPLACE or IF NOT EXISTS, the policy may exist in the cluster already.
    const use = kind === 'create' && isFirst && !orReplace && !ifExists ? firstUses.get(key) : undefined;
    if (use !== undefined && use.at.from < name.at.from)
      return policyFinding(['unknown-policy', 'error'], use.at, messages.createdLater, { args });
    const inForce =
      kind === 'drop' ? [...lastAttachments(attachments.slice(...earlierAttachments)).values()] : [];
    const user = inForce.find(({ policy }) => policy?.text.toLowerCase() === key);
    return user === undefined
      ? []
      : policyFinding(['bad-statement', 'error'], name.at, messages.inUse, {
          args: { ...args, user: user.fullName },
        });
  });
}
