/** The edit `rename OLD NEW`: another name for a stand-in or for a label's value. OLD may also be `KEY=VALUE`. */

import { tr } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import { type Result, refused } from '../../base/result';
import { levelNamed } from '../../input/cluster/level-names';
import { isStandIn, standInsOf } from '../../input/cluster/stand-ins';
import { type NameUse, namesAround } from '../../workspace/names';
import { type Proposal, withChanges } from '../../workspace/proposal/proposal';
import { renamingOf, takenName } from '../../workspace/rename/rename';
import { withTotalsOf } from '../what-if/rewrite';

export interface RenameEdit {
  readonly kind: 'rename';
  readonly from: string;
  readonly to: string;
}

const messages = {
  unknown: tr('“{name}” is neither a placeholder nor the value of a label. Use one of: {names}.'),
  noNames: tr(
    'The cluster has no placeholders and no labels.<cli> Give it zones with the edit `place`.</cli>',
  ),
  realMachine: tr(
    '{name} is not a placeholder, and a node cannot change its address. Use `replace machine={name}`, and rename the new machine.',
  ),
  ambiguous: tr('Several labels have the value “{name}”. Name one, as in `rename {key}={name} {to}`.'),
};

/** Reads the words after `rename`. NEW may repeat the key of OLD. */
export function parseRename([from, to, ...rest]: readonly string[]): Result<RenameEdit> | undefined {
  if (from === undefined || to === undefined || rest.length > 0) return undefined;
  const prefix = from.slice(0, from.indexOf('=') + 1);
  return {
    ok: true,
    result: {
      kind: 'rename',
      from,
      to: to.toLowerCase().startsWith(prefix.toLowerCase()) ? to.slice(prefix.length) : to,
    },
  };
}

export function rename(proposal: Proposal, edit: RenameEdit): Result<Proposal> {
  const { cluster, workspace, today } = proposal;
  const use = useToRename(proposal, edit);
  const renaming = use.ok ? renamingOf(use.result, cluster, workspace) : use;
  if (!renaming.ok) return renaming;
  // A machine that an earlier edit has removed still runs while the new one joins.
  const runsToday =
    renaming.result.uses.some(({ kind }) => kind === 'host') &&
    today.cluster.instances.some(({ host }) => host?.value.toLowerCase() === edit.to.toLowerCase());
  if (runsToday || renaming.result.isTaken(edit.to)) return refused(takenName, { name: edit.to });
  const changes = renaming.result.to(edit.to);
  return changes.ok ? withTotalsOf(proposal, withChanges(proposal, changes.result)) : changes;
}

/** Returns an occurrence of the name that the edit means. */
function useToRename({ cluster, workspace }: Proposal, { from, to }: RenameEdit): Result<NameUse> {
  const [, key, name = from] = /^([^=]+)=(.*)$/.exec(from) ?? [];
  const names = namesAround(cluster, workspace);
  const isNamed = (use: NameUse) => use.name.toLowerCase() === name.toLowerCase();
  const machine = names.find((use) => use.kind === 'host' && isNamed(use));
  if (machine !== undefined && isStandIn(machine.name)) return { ok: true, result: machine };
  const values = names.filter(({ kind }) => kind === 'label-value');
  const keyOf = (use: NameUse) => use.of?.toLowerCase() ?? '';
  const level = key && levelNamed([...new Set(values.map(keyOf))], key);
  const matches = values.filter((use) => isNamed(use) && (key === undefined || keyOf(use) === level));
  // Case is ignored, as in the other edits, unless it tells two names apart.
  const exact = matches.filter((use) => use.name === name);
  const [first, ...others] = exact.length > 0 ? exact : matches;
  if (machine !== undefined && (key === undefined || first === undefined))
    return refused(messages.realMachine, { name });
  if (first === undefined) {
    const known = new Set([...standInsOf(cluster), ...values.map((use) => use.name)]);
    return refused(known.size === 0 ? messages.noNames : messages.unknown, {
      name: from,
      names: abbreviatedList([...known]),
    });
  }
  return others.every((use) => keyOf(use) === keyOf(first))
    ? { ok: true, result: first }
    : refused(messages.ambiguous, { name, key: keyOf(first), to });
}
