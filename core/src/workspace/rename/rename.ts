/** Renames a name in all files of a cluster but its dumps. *Rename Symbol* and the edit `rename` both use it. */

import { tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import type { FileChange } from '../../base/text/edit/checked-edits';
import type { Cluster } from '../../input/cluster/cluster';
import { isStandIn } from '../../input/cluster/stand-ins';
import { checkedChanges } from '../kustomize/written-changes';
import { isValidNameFor, type NameUse, namesAround, renameEdit, sameName } from '../names';
import type { Workspace } from '../workspace';
import { isAddress, isUseOfMachine, machineEdits } from './machine';
import { renameRefusal } from './refusal';
import { widensLink } from './site-names';

const badName = tr('“{name}” cannot be a name here');

const badAddress = tr(
  '“{name}” is neither a whole IP address nor a host name. Give one of these, without a port.',
);

const widenedLink = tr(
  'Another site or region is named “{name}” too, so an entry of `network.links` would join other sites than it does now. Choose another name.',
);

export const takenName = tr('The cluster has “{name}” already. Choose a name that is not in use.');

/** A name that can be renamed. */
export interface Renaming {
  /** The occurrences that would change. */
  readonly uses: readonly NameUse[];
  /** Returns true if another machine, or another value of the same label, has this name. Case is ignored. */
  readonly isTaken: (newName: string) => boolean;
  /** Returns the checked changes of the files. Refuses an invalid name, and a taken one for a stand-in. */
  readonly to: (newName: string) => Result<FileChange[]>;
}

/** Prepares to rename the name of an occurrence. Refuses if only some of its uses could be changed. */
export function renamingOf(use: NameUse, cluster: Cluster, workspace: Workspace): Result<Renaming> {
  const dumps = new Set(workspace.files.flatMap(({ path, dump }) => (dump === undefined ? [] : path)));
  const names = namesAround(cluster, workspace).filter(({ at }) => !dumps.has(at.block.path));
  const isMachine = use.kind === 'host' || (use.kind === 'label-value' && isStandIn(use.name));
  const isUseOf = (name: string) => (other: NameUse) =>
    isMachine ? isUseOfMachine(other, name) : sameName(other, { ...use, name });
  const isRenamed = isUseOf(use.name);
  const uses = names.filter(isRenamed);
  const problem = renameRefusal(use, uses, cluster, workspace);
  if (problem !== undefined) return { ok: false, problem };
  // A label may be left over from a stand-in that was typed over. It may then take the address of its machine.
  const isNewMachine = isStandIn(use.name) && cluster.instances.some(({ host }) => host?.value === use.name);
  const isTaken = (newName: string) =>
    names
      .flatMap((other) => (isRenamed(other) ? [] : { ...other, name: other.name.toLowerCase() }))
      .some(isUseOf(newName.toLowerCase()));
  const to = (name: string): Result<FileChange[]> => {
    if (isMachine && !isAddress(name)) return refused(badAddress, { name });
    if (!isMachine && !isValidNameFor(use.kind, name)) return refused(badName, { name });
    if (isNewMachine && isTaken(name)) return refused(takenName, { name });
    // Two values of one label may be merged. A repeated pair or equal ends then get a finding.
    if (
      use.kind === 'label-value' &&
      !isTaken(name) &&
      widensLink(cluster, workspace.plans.get(cluster), use.name, name)
    )
      return refused(widenedLink, { name });
    return checkedChanges(
      isMachine ? machineEdits(cluster, uses, use.name, name) : uses.flatMap((one) => renameEdit(one, name)),
      workspace.files,
    );
  };
  return { ok: true, result: { uses, isTaken, to } };
}
