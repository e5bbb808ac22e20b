/** Checks the real zones before a scale-in whose safety rests on guessed ones. */

import { type Message, message, tr } from '../../../base/messages/message';
import type { Instance } from '../../../input/cluster/cluster';
import type { ClusterAccess, Command } from '../../actions/action';
import { checkZones } from '../../actions/pod-zones';
import { setsShrinkingByGuess } from '../../conditions/assumptions';
import type { Runbook } from '../runbook';

const messages = {
  v1: tr(
    'The Pods that stay are spread evenly over the zones. The files do not show that, so the command checks it first. If the check fails, save the output of `kubectl get pods -o wide` and `kubectl get nodes --show-labels` in a folder, and plan again with --state.',
  ),
  v2: tr(
    'The Pods are spread evenly over the zones, which the command checks first. Repeat that check afterwards, because without `schedulePolicies` TiDB Operator removes Pods of any zone.',
  ),
};

/** Returns the commands and the preconditions of a scale-in. If a check of the zones fails, nothing is removed. */
export function checkedScaleIn(
  { deployer, sides, difference, described }: Runbook,
  instances: readonly Instance[],
): { readonly commands: readonly Command[]; readonly before: readonly Message[] } {
  const commands = instances.length === 0 ? [] : deployer.scaleIn(instances);
  const leaves = (id: string) => [...instances, ...difference.removed].some((one) => one.id === id);
  const sets = setsShrinkingByGuess(sides.today.described, instances).filter(
    (set) => set.instances.filter((id) => !leaves(id)).length > 1,
  );
  if (sets.length === 0) return { commands, before: [] };
  const checked = (access: ClusterAccess, lines: readonly string[]) => [
    [...sets.map((set) => checkZones(access, set, set.instances.filter(leaves))), ...lines].join(' &&\n  '),
  ];
  return {
    commands: commands.map((action) =>
      typeof action === 'string'
        ? action
        : { ...action, commands: (access) => checked(access, action.commands(access)) },
    ),
    before: [message(described.kind === 'operator-v2' ? messages.v2 : messages.v1)],
  };
}
