/**
 * Updates the generated comments of an imported file. The user's own comments are kept. Generated comments are of two
 * kinds:
 * - A note is a comment for people.
 * - A directive is a comment `# regionwise: …` that records a fact from the import's sources, such as a node's state.
 *   Parsing puts these facts into `cluster.shown`.
 */

import { lineBreakOf } from '../../base/text/edit/edit';
import { absolute } from '../../base/text/tree/place';
import type { Cluster } from '../../input/cluster/cluster';
import { clusterOf } from './earlier';

const isNote = (line: string) => /^\s*#(?! regionwise)/.test(line);

/**
 * Removes from `text` the notes that an import generated before, and generates no longer. `before` and `after` are
 * the two generated texts.
 */
export function withoutOutdatedNotes(text: string, before: string, after: string): string {
  const notesOf = (generated: string) => generated.split('\n').filter(isNote);
  const currentNotes = new Set(notesOf(after));
  const outdated = new Set(notesOf(before).filter((line) => !currentNotes.has(line)));
  return text
    .split('\n')
    .filter((line) => !outdated.has(line.trimEnd()))
    .join('\n');
}

/** Copies the directives from a newly generated topology (`generatedText`) into the user's topology (`text`). */
export function withRenewedDirectives(generatedText: string, text: string): string {
  const [userCluster, newCluster] = [clusterOf(text), clusterOf(generatedText)];
  if (userCluster === undefined || newCluster === undefined) return text;
  // The directive `unknown` lists the facts that the sources did not show. Keep a fact in it only if both topologies
  // list it, because the user may have supplied it meanwhile.
  const unknown = [...(userCluster.shown?.unseen ?? [])].filter((word) => newCluster.shown?.unseen.has(word));
  const withNewStates = withStates(text, userCluster, generatedText, newCluster);
  const withName =
    userCluster.tiupName === undefined && newCluster.tiupName !== undefined
      ? withDirective(withNewStates, 'name', [newCluster.tiupName])
      : withNewStates;
  const { seenRoles = [], tombstones = [], pdLeader } = newCluster.shown ?? {};
  const withSeenStates = withDirective(withDirective(withName, 'unknown', unknown), 'seen-states', [
    ...seenRoles,
  ]);
  const withTombstones = withDirective(withSeenStates, 'tombstones', tombstones);
  return withDirective(withTombstones, 'pd-leader', pdLeader === undefined ? [] : [pdLeader]);
}

/**
 * Sets the directive `# regionwise: NAME=WORDS`, or removes it if there are no words. A new directive is inserted
 * below the file's opening comments.
 */
function withDirective(text: string, name: string, words: readonly string[]): string {
  const line = words.length === 0 ? '' : `# regionwise: ${name}=${words.join(',')}${lineBreakOf(text)}`;
  const oldDirective = new RegExp(`^# regionwise: ${name}=\\S*\\r?\\n`, 'm');
  return oldDirective.test(text)
    ? text.replace(oldDirective, line)
    : text.replace(/^(?:#.*\r?\n)*/, `$&${line}`);
}

const stateDirective = /[ \t]*# regionwise: (?:pod=\S+ )?state=(?:"[^"]*"|\S+)/;

/** Replaces the `state` directive of each node whose state differs between the two topologies. */
function withStates(text: string, userCluster: Cluster, generatedText: string, newCluster: Cluster): string {
  const lineAt = (within: string, offset: number) => within.slice(0, offset).split('\n').length - 1;
  const lines: (string | undefined)[] = text.split('\n');
  const newLines = generatedText.split('\n');
  for (const { id, role, host, head } of userCluster.instances) {
    const [oldState, newState] = [userCluster.shown?.states.get(id), newCluster.shown?.states.get(id)];
    if (oldState?.word === newState?.word) continue;
    // Remove the old directive, and its line if nothing else is on it.
    if (oldState !== undefined) {
      const lineIndex = lineAt(text, absolute(oldState.at).from);
      const rest = lines[lineIndex]?.replace(stateDirective, '');
      lines[lineIndex] = rest?.trim() === '' ? undefined : rest;
    }
    const directive =
      newState && stateDirective.exec(newLines[lineAt(generatedText, absolute(newState.at).from)] ?? '')?.[0];
    // A server's directive goes at the end of its first line. A Pod has no line of its own, so its directive goes below
    // the key of its section.
    const place =
      host === undefined ? userCluster.sections.find((section) => section.role === role)?.key : head;
    if (directive === undefined || place === undefined) continue;
    const lineIndex = lineAt(text, absolute(place).from);
    const added = host === undefined ? lineBreakOf(text) + directive : directive;
    lines[lineIndex] = lines[lineIndex]?.replace(/\r?$/, (end) => added + end);
  }
  return lines.filter((line) => line !== undefined).join('\n');
}
