/** Updates the generated comments of an imported file. The user's own comments are kept. */

import { lineBreakOf } from '../../base/text/edit/edit';
import { absolute } from '../../base/text/tree/place';
import type { Cluster } from '../../input/cluster/cluster';
import { clusterOf } from './earlier';

const isNote = (line: string) => /^\s*#(?! regionwise)/.test(line);

/** Removes the comment lines that the import wrote in `before` and no longer writes in `after`. */
export function withoutOutdatedNotes(text: string, before: string, after: string): string {
  const notesOf = (own: string) => own.split('\n').filter(isNote);
  const still = new Set(notesOf(after));
  const outdated = new Set(notesOf(before).filter((line) => !still.has(line)));
  return text
    .split('\n')
    .filter((line) => !outdated.has(line.trimEnd()))
    .join('\n');
}

/**
 * Copies the comments `name`, `unknown`, `seen-states`, `pd-leader` and `state` from `after` into the topology
 * `text`. A fact that the user has declared as known stays known.
 */
export function withShownOf(after: string, text: string): string {
  const [own, wanted] = [clusterOf(text), clusterOf(after)];
  if (own === undefined || wanted === undefined) return text;
  const unknown = [...(own.shown?.unseen ?? [])].filter((word) => wanted.shown?.unseen.has(word));
  const placed = withStates(text, own, after, wanted);
  const stated =
    own.tiupName === undefined && wanted.tiupName !== undefined
      ? withList(placed, 'name', [wanted.tiupName])
      : placed;
  const { seenRoles = [], pdLeader } = wanted.shown ?? {};
  const seen = withList(withList(stated, 'unknown', unknown), 'seen-states', [...seenRoles]);
  return withList(seen, 'pd-leader', pdLeader === undefined ? [] : [pdLeader]);
}

/** Sets or removes the comment `# regionwise: NAME=WORDS`. A new comment is inserted below the file's opening comments. */
function withList(text: string, name: string, words: readonly string[]): string {
  const line = words.length === 0 ? '' : `# regionwise: ${name}=${words.join(',')}${lineBreakOf(text)}`;
  const old = new RegExp(`^# regionwise: ${name}=\\S*\\r?\\n`, 'm');
  return old.test(text) ? text.replace(old, line) : text.replace(/^(?:#.*\r?\n)*/, `$&${line}`);
}

const stateComment = /[ \t]*# regionwise: (?:pod=\S+ )?state=(?:"[^"]*"|\S+)/;

function withStates(text: string, own: Cluster, after: string, wanted: Cluster): string {
  const lineAt = (within: string, offset: number) => within.slice(0, offset).split('\n').length - 1;
  const lines: (string | undefined)[] = text.split('\n');
  const newLines = after.split('\n');
  for (const { id, role, host, head } of own.instances) {
    const [was, now] = [own.shown?.states.get(id), wanted.shown?.states.get(id)];
    if (was?.word === now?.word) continue;
    if (was !== undefined) {
      const at = lineAt(text, absolute(was.at).from);
      const rest = lines[at]?.replace(stateComment, '');
      lines[at] = rest?.trim() === '' ? undefined : rest;
    }
    const comment = now && stateComment.exec(newLines[lineAt(after, absolute(now.at).from)] ?? '')?.[0];
    // A Pod has no line of its own.
    const place = host === undefined ? own.sections.find((section) => section.role === role)?.key : head;
    if (comment === undefined || place === undefined) continue;
    const at = lineAt(text, absolute(place).from);
    const added = host === undefined ? lineBreakOf(text) + comment : comment;
    lines[at] = lines[at]?.replace(/\r?$/, (end) => added + end);
  }
  return lines.filter((line) => line !== undefined).join('\n');
}
