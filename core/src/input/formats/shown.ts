/**
 * Reads directives, which are comments of the form `# regionwise: name=value`. The `import` command uses them to record
 * facts about the running cluster when the file format has no key for them.
 */

import type { Directive, ParsedFile } from '../../base/text/tree/node';
import { absolute } from '../../base/text/tree/place';
import type { Cluster } from '../cluster/cluster';
import { notInPd, type ShownState, stateOfWord, unseenWords } from '../cluster/shown';

const directiveNames = [
  // `unknown=max-replicas,tidb` lists the facts that the import could not see.
  'unknown',
  // `seen-states=pd,tikv` says that the import saw the state of every PD and TiKV node.
  'seen-states',
  // `pd-leader=10.0.0.1:2379` names PD's leader.
  'pd-leader',
  // `tombstones=10.0.0.9:20160` lists the removed stores that TiUP still shows.
  'tombstones',
  // `state=Down` applies to the node whose `host` is on the same line. A Pod has no line in a manifest, so it is named:
  // `pod=NAME state=Down`.
  'state',
];

/** Returns the cluster with the directives' facts in its `shown` field. Unrecognized values are ignored. */
export function withImportDirectives(cluster: Cluster, { directives, text }: ParsedFile): Cluster {
  if (!directives.some(({ name }) => directiveNames.includes(name))) return cluster;
  const valuesOf = (directiveName: string) =>
    new Set(directives.flatMap(({ name, value }) => (name === directiveName ? value.split(',') : [])));
  const [unknownFacts, seenRoles] = [valuesOf('unknown'), valuesOf('seen-states')];
  const lineBreakBefore = (offset: number) => text.lastIndexOf('\n', offset);
  // A line is identified by the offset of the line break before it.
  const statesByLine = new Map<number, ShownState>();
  const statesById = new Map<string, ShownState>();
  for (const [index, directive] of directives.entries()) {
    const nodeState = directive.name === 'state' ? stateOfDirective(directive) : undefined;
    if (nodeState === undefined) continue;
    const previousDirective = directives[index - 1];
    const line = lineBreakBefore(directive.from);
    if (previousDirective?.name === 'pod' && lineBreakBefore(previousDirective.from) === line)
      statesById.set(previousDirective.value, nodeState);
    else statesByLine.set(line, nodeState);
  }
  // `head` is the place of the instance's `host` value.
  for (const { id, host, head } of statesByLine.size === 0 ? [] : cluster.instances) {
    const nodeState = host === undefined ? undefined : statesByLine.get(lineBreakBefore(absolute(head).from));
    if (nodeState !== undefined) statesById.set(id, nodeState);
  }
  return {
    ...cluster,
    shown: {
      unseen: new Set(unseenWords.filter((word) => unknownFacts.has(word))),
      seenRoles,
      states: statesById,
      tombstones: [...valuesOf('tombstones')],
      pdLeader: [...valuesOf('pd-leader')][0],
    },
  };
}

/**
 * Returns the state in a `state=` directive. Ignores `Up`, which is the default, and `Tombstone`, because an import
 * lists no such store.
 */
function stateOfDirective(directive: Directive): ShownState | undefined {
  const state = stateOfWord(directive.value);
  if ((state === undefined && directive.value !== notInPd) || state === 'Up' || state === 'Tombstone')
    return undefined;
  return { state, word: directive.value, at: directive };
}
