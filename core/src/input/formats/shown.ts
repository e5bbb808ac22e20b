/**
 * Reads the comments in which an imported file records facts that its format has no key for:
 * `# regionwise: unknown=max-replicas,tidb`, `# regionwise: seen-states=pd,tikv`,
 * `# regionwise: pd-leader=10.0.0.1:2379`, and `# regionwise: state=Down` on the line of a node's host. A manifest
 * has no line for a Pod, so `pod=NAME` precedes `state=` there.
 */

import type { Directive, ParsedFile } from '../../base/text/tree/node';
import { absolute } from '../../base/text/tree/place';
import type { Cluster } from '../cluster/cluster';
import { type ShownState, stateOfWord, unseenWords } from '../cluster/shown';

const names = ['unknown', 'seen-states', 'pd-leader', 'state'];

/** Returns the cluster with the facts from these comments. Unknown words are ignored. */
export function withShownComments(cluster: Cluster, { directives, text }: ParsedFile): Cluster {
  if (!directives.some(({ name }) => names.includes(name))) return cluster;
  const listed = (wanted: string) =>
    new Set(directives.flatMap(({ name, value }) => (name === wanted ? value.split(',') : [])));
  const [unknown, seen] = [listed('unknown'), listed('seen-states')];
  const lineOf = (offset: number) => text.lastIndexOf('\n', offset);
  const byLine = new Map<number, ShownState>();
  const states = new Map<string, ShownState>();
  for (const [index, directive] of directives.entries()) {
    const shown = directive.name === 'state' ? shownBy(directive) : undefined;
    if (shown === undefined) continue;
    const before = directives[index - 1];
    const line = lineOf(directive.from);
    if (before?.name === 'pod' && lineOf(before.from) === line) states.set(before.value, shown);
    else byLine.set(line, shown);
  }
  for (const { id, host, head } of byLine.size === 0 ? [] : cluster.instances) {
    const shown = host === undefined ? undefined : byLine.get(lineOf(absolute(head).from));
    if (shown !== undefined) states.set(id, shown);
  }
  return {
    ...cluster,
    shown: {
      unseen: new Set(unseenWords.filter((word) => unknown.has(word))),
      seenRoles: seen,
      states,
      pdLeader: [...listed('pd-leader')][0],
    },
  };
}

/**
 * Returns the state in a `state=` comment. `Up` is the default, and an import does not list a Tombstone, so both are
 * ignored.
 */
function shownBy(directive: Directive): ShownState | undefined {
  const state = stateOfWord(directive.value);
  if (state === undefined || state === 'Up' || state === 'Tombstone') return undefined;
  return { state, word: directive.value, at: directive };
}
