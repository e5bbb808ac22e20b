/** Removes the comment on a setting of PD if it speaks of the value that an edit has replaced. */

import { message, tr } from '../../base/messages/message';
import type { Edit, Place } from '../../base/text/tree/node';
import { lineStart } from '../../base/text/yaml/lexical';
import type { Proposal } from '../../workspace/proposal/proposal';
import { changed, type EditStep } from './steps';

const removed = tr('The comment on {key} is removed, because it describes the old value.');

const keys = { maxReplicas: 'max-replicas', isolationLevel: 'isolation-level' } as const;

/** Other ways in which a comment may spell a number of replicas. */
const numberWords: Readonly<Record<number, readonly string[]>> = {
  1: ['one', '单'],
  2: ['two', '两'],
  3: ['three', '三'],
  5: ['five', '五'],
};

/** Returns the step that removes the comments which name a value of `before`, and not its successor. */
export function withoutStaleComments(before: Proposal): EditStep {
  return (proposal) => {
    const stale = (['maxReplicas', 'isolationLevel'] as const).flatMap((field) => {
      const [old, { value, at }] = [before.cluster.replication[field], proposal.cluster.replication[field]];
      if (old.at === undefined || at === undefined || old.value === value) return [];
      return commentsOn(at)
        .filter((comment) => names(comment, old.value) && !names(comment, value))
        .map((comment) => ({ comment, key: keys[field] }));
    });
    const after = changed(proposal, {
      edits: stale.map(({ comment }): Edit => ({ at: comment, newText: '' })),
      notes: stale.map(({ key }) => message(removed, { key })),
    });
    return after.ok ? after : changed(proposal, {});
  };
}

/** Returns the comment lines directly above a value, and the comment after it. Settings in comments are not included. */
function commentsOn({ block, from, to }: Place): Place[] {
  const start = lineStart(block.text, from);
  // In a flow collection, the comment may be about any of the line's keys.
  if (/[{,]/.test(block.text.slice(start, from))) return [];
  const lines = block.text.slice(0, start).split(/(?<=\n)/);
  const isProse = (line: string) => /^\s+#/.test(line) && !/^[\s#]+[a-z][\w.-]*\s*[:=]/.test(line);
  const above = lines.slice(lines.findLastIndex((line) => !isProse(line)) + 1).join('');
  const after = /^[ \t]+#(?!\s*regionwise)[^\r\n]*/.exec(block.text.slice(to))?.[0] ?? '';
  return [
    { block, from: start - above.length, to: start },
    { block, from: to, to: to + after.length },
  ];
}

function names({ block, from, to }: Place, value: string | number): boolean {
  const words =
    block.text
      .slice(from, to)
      .toLowerCase()
      .match(/\w+(?:[./-]\w+)*|\p{Script=Han}/gu) ?? [];
  const spellings =
    typeof value === 'number' ? [`${value}`, ...(numberWords[value] ?? [])] : [value, `${value}s`];
  return words.some((word) => spellings.some((one) => one.toLowerCase() === word));
}
