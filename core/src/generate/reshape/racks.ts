/** The edit `racks N`: the level `rack` is added, and the machines of each zone are dealt out to N racks. */

import { groupBy } from '../../base/collections/maps';
import { tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import { levelNamed } from '../../input/cluster/level-names';
import type { Node } from '../../model/description/nodes';
import { editNote } from '../../workspace/proposal/note';
import type { Proposal } from '../../workspace/proposal/proposal';
import { descriptionOf } from '../../workspace/proposal/proposal';
import { addingLevel, withHostLevel } from './levels';
import { locationOf, machinesOf, placeLevelsOf } from './locations';
import { inTurn, withNotes } from './steps';

const messages = {
  exists: tr(
    'The cluster has the level {level} already.<cli> Use `place` to correct a machine’s rack, or `move` for a new machine in another one.</cli>',
  ),
  dealt: tr(
    'The machines are assigned to the racks in turn, in the order of the file. If a machine is really in another rack, correct its label.',
  ),
};

/** A machine is dealt out with the others whose first role in this list is the same. */
const roleOrder = ['tikv', 'pd', 'tiflash', 'tidb'];

export function racks(proposal: Proposal, count: number): Result<Proposal> {
  const described = descriptionOf(proposal);
  const level = levelNamed(described.levels, 'rack');
  if (level !== undefined) return refused(messages.exists, { level });
  const levels = placeLevelsOf(described);
  const mainRoleOf = (nodes: readonly Node[]) =>
    roleOrder.find((wanted) => nodes.some(({ role }) => role === wanted));
  // A rack means nothing without its zone, so a machine whose zone no file gives gets none.
  const located = machinesOf(described.nodes).filter(([node]) =>
    levels.every((key) => node.domains.has(key.toLowerCase())),
  );
  const groups = groupBy(located, (nodes) =>
    JSON.stringify([locationOf(nodes[0], levels), mainRoleOf(nodes)]).toLowerCase(),
  );
  const statedRackOf = (address: string) =>
    proposal.plan?.hosts.get(address)?.labels.find(({ key }) => key.toLowerCase() === 'rack')?.value;
  const rackByMachine = new Map(
    [...groups.values()].flatMap((machines) =>
      machines.map(
        ([{ machine, machineName }], index) =>
          [machine, statedRackOf(machineName) ?? `rack${(index % count) + 1}`] as const,
      ),
    ),
  );
  return inTurn(
    withHostLevel,
    addingLevel('rack', ([{ machine }]) => rackByMachine.get(machine)),
  )(withNotes(proposal, editNote('assumption', messages.dealt)));
}
