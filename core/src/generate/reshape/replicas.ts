/** The edit `replicas N`: PD keeps N copies of each Region. */

import { type Message, message, tr } from '../../base/messages/message';
import type { Result } from '../../base/result';
import { setReplication } from '../../edits/set-replication';
import { editNote } from '../../workspace/proposal/note';
import type { Proposal } from '../../workspace/proposal/proposal';
import { descriptionOf } from '../../workspace/proposal/proposal';
import { hasOwnRules } from './leader-rules';
import { locationOf, machinesOf, storesOf, zoneLevelOf } from './locations';
import { adding, chosenMachines } from './machines';
import { changed, type EditStep, inTurn, unusualStyle } from './steps';

const messages = {
  setByRules: tr(
    'Placement rules give the number of replicas, and they outrank max-replicas. Change the rules.',
  ),
  noPd: tr('The manifests have no PD, and the number of replicas is a setting of PD.'),
  ownRulesUnaffected: tr('Data with a placement policy or rules of its own keeps its replicas.'),
};

/** Returns why the number of replicas cannot be edited, or undefined if it can. */
export function replicasRefusal(proposal: Proposal): Message | undefined {
  if (hasOwnRules(proposal)) return message(messages.setByRules);
  const hasPd = proposal.cluster.kubernetes?.podSets.some(({ role }) => role === 'pd') ?? true;
  return hasPd ? undefined : message(messages.noPd);
}

export function replicas(proposal: Proposal, count: number): Result<Proposal> {
  const problem = replicasRefusal(proposal);
  return problem ? { ok: false, problem } : inTurn(settingReplicas(count), withMachineForEachCopy)(proposal);
}

/** Returns the step that writes `max-replicas`. */
export function settingReplicas(count: number): EditStep {
  return (proposal) => {
    const { cluster } = proposal;
    if (
      cluster.replication.maxReplicas.value === count &&
      descriptionOf(proposal).standings.replicas !== 'unknown'
    )
      return changed(proposal, {});
    const after = changed(proposal, {
      edits: setReplication(cluster, 'max-replicas', count),
      notes: cluster.placement?.attachments.length ? [editNote('problem', messages.ownRulesUnaffected)] : [],
    });
    return !after.ok || after.result.cluster.replication.maxReplicas.value === count ? after : unusualStyle;
  };
}

/** Adds TiKV if there are fewer machines than copies. Each zone then gets as many as its share of the copies needs. */
const withMachineForEachCopy: EditStep = (proposal) => {
  const described = descriptionOf(proposal);
  const copies = proposal.cluster.replication.maxReplicas.value;
  const machines = machinesOf(storesOf(described));
  const level = zoneLevelOf(described) ?? '';
  const zoneCount = new Set(machines.map(([store]) => locationOf(store, [level])[level])).size;
  const wanted = machines.length < copies ? zoneCount * Math.ceil(copies / zoneCount) : 0;
  return adding(chosenMachines(proposal, wanted - machines.length, 'tikv'))(proposal);
};
