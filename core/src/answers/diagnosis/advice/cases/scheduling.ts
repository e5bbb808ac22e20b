/**
 * Builds the advice on what Kubernetes' scheduler does during and after a failure. Each effect was seen with
 * kube-scheduler 1.34.3 and TiDB Operator v1.6.6, except those of a schedule policy and the return to a local volume.
 */

import { roleName } from '../../../../base/facts/roles';
import { type Message, message, type Template, tr } from '../../../../base/messages/message';
import { listOf, paragraph } from '../../../../base/messages/punctuation';
import { isStore } from '../../../../input/cluster/cluster';
import type { PodSet } from '../../../../input/cluster/pod-set';
import { partName } from '../../../../model/results/names';
import { commandLines } from '../../../actions/action';
import { kubectl, showPods } from '../../../actions/kubectl';
import { deleteNode, deleteNodesOfZone } from '../../../actions/pod-replacement';
import { checkZones, zoneCountOf, zoneKeyOf } from '../../../actions/pod-zones';
import { podName } from '../../../actions/pods';
import type { Advice, Adviser } from '../advice';
import { harmedByFailover, type PodTrouble } from '../pod-trouble';
import type { ClusterTrouble } from '../trouble';

const messages = {
  watch: tr('Watch for Pods that stay Pending.'),
  suspected: tr('This step applies only if all Nodes of {zones} are lost.'),
  none: tr('New Pods of {sets} stay Pending during this failure, whether from a scale-out or from failover.'),
  few: tr('At most {count} more {sets} can start during this failure, and further Pods stay Pending.'),
  dealt: tr('The schedule policy of {sets} (spec.schedulePolicies) can still send new Pods to {place}.'),
  lostPlace: tr('the lost location'),
  restart: tr('Do not restart a healthy Pod of {sets}, because it would stay Pending.'),
  untilDeleted: tr(
    'Pods of {sets} can start again when the lost Nodes return. Deleting those Node objects also lets them start, but one zone or Node can then get a majority.',
  ),
  untilAdded: tr(
    'Pending Pods of {sets} need a new Node that their scheduling constraints allow. An autoscaler may add one.',
  ),
  deleteNodes: tr(
    'Only if the lost Nodes do not return, delete their objects, so that Pods of {sets} can start.',
  ),
  weakens: tr(
    'This weakens the spread: one zone or Node can then get a majority, and its loss stops the cluster. Pods whose volumes are out of reach stay Pending. Make sure that the machines are off, because the Pods of other applications on them are deleted too.',
  ),
  returned: tr('Check the zones of {sets} after the return of {zones}.'),
  members: tr(
    'Failover deletes the lost PD member. Its Pod can return in another zone, which may then hold PD’s majority.',
  ),
  stores: tr(
    'Failover Pods of {sets} can leave an original store Pending, even with recoverFailover, until its zone has a free Node and the other zones have as many stores.',
  ),
  localStores: tr(
    'Failover Pods of {sets} can leave an original store Pending, even with recoverFailover. Its local volume ties it to its own Node, so a free Node in its zone does not help.',
  ),
  prevention: tr('To prevent this, set maxFailoverCount: 0. That also turns off failover for a single Node.'),
  even: tr('After you have replaced a Pod, check that the zones of {sets} are even.'),
  withoutAdded: tr(
    'The check leaves out added Pods. If it fails, do not scale in or set recoverFailover: one zone would keep too many stores, and a restart can leave one Pending.',
  ),
  evenOut: tr(
    'To even out the zones, wait until all zones and replicas are back. Then replace a Pod of the fullest zone in the same way, with the Nodes of all but the emptiest zone cordoned.',
  ),
  lookUp: tr(
    'Look up which Pods are in the lost zone, because the files do not show it. Set each LOST_ variable to one of them, PD to a running PD Pod, and any LIVE_ variable to the other running Pods.',
  ),
  orSave: tr('To get the steps with the real names, give this output to Regionwise beside the manifest.'),
};

type Sets = PodTrouble['sets'];

/** Returns the sentence about `sets`, if there are any. A set is named by its role, unless another has the same. */
function about({ pods }: ClusterTrouble, template: Template, sets: Sets, count = 0): Message[] {
  const nameOf = ({ role, instances: [first = ''] }: PodSet) =>
    pods?.sets.filter(({ set }) => set.role === role).length === 1
      ? roleName(role)
      : podName(first).replace(/-\d+$/, '');
  const zones = pods?.lostZones ?? [];
  const places = zones.map((zone) => partName(`zone=${zone}`, { withLevel: true }));
  const args = {
    sets: listOf(sets.map(({ set }) => nameOf(set))),
    zones: listOf(zones),
    place: places.length > 0 ? listOf(places) : message(messages.lostPlace),
    count,
  };
  return sets.length === 0 ? [] : [message(template, args)];
}

/** Says which Pods stay Pending while Nodes are lost, what failover leaves behind, and how to give the Nodes up. */
export const adviseOnScheduling: Adviser = ({ trouble }) => {
  const { pods } = trouble;
  if (pods === undefined) return [];
  const isSuspected = pods.suspectedZones.length > 0;
  const isOfZone = isSuspected || pods.lostZones.length > 0;
  // In a lost zone the number of Pods may be a guess, so one more is tried.
  const wanted = ({ lost }: Sets[number]) => lost + Number(isOfZone);
  const short = pods.sets
    .map((one) => ({ starting: one.room(wanted(one)), ...one }))
    .filter((one) => one.starting < wanted(one));
  if (short.length === 0) return returnSteps(trouble, pods);
  const freed = short.filter((one) => one.gainsByDeletion(wanted(one)));
  const say = (template: Template, applies: (one: (typeof short)[number]) => boolean) =>
    about(trouble, template, short.filter(applies));
  const [restartWarning] = say(messages.restart, ({ volume, blocksRestart }) => blocksRestart(volume));
  const pending: Advice = {
    title: paragraph([
      message(messages.watch),
      ...(isSuspected ? [message(messages.suspected, { zones: listOf(pods.suspectedZones) })] : []),
      ...say(messages.none, ({ starting, isDealt }) => starting === 0 && !isDealt),
      ...say(messages.dealt, ({ isDealt }) => isDealt),
      ...short.flatMap((one) =>
        one.starting > 0 && !one.isDealt ? about(trouble, messages.few, [one], one.starting) : [],
      ),
      ...about(trouble, messages.untilDeleted, freed),
      ...say(messages.untilAdded, (one) => !freed.includes(one)),
    ]),
    commands: [kubectl(trouble, 'get', 'pod --field-selector status.phase=Pending')],
    ...(restartWarning && { unless: restartWarning }),
  };
  if (pods.isOver || isSuspected) return [...returnSteps(trouble, pods), pending];
  const key = zoneKeyOf(freed.map(({ set }) => set));
  const deletion = about(trouble, messages.deleteNodes, freed).map(
    (title): Advice => ({
      title,
      commands: isOfZone
        ? pods.lostZones.map((zone, at) =>
            deleteNodesOfZone(key, pods.hasUnnamedZones ? '' : zone, `LOST_ZONE_${at + 1}`),
          )
        : [deleteNode],
      unless: message(messages.weakens),
      isFallback: true,
    }),
  );
  return [pending, ...returnSteps(trouble, pods), ...deletion];
};

/** Returns the check for what failover can leave behind when a zone returns. */
function returnSteps(trouble: ClusterTrouble, pods: PodTrouble): Advice[] {
  const harmed = harmedByFailover(pods);
  return about(trouble, messages.returned, harmed).map((title) => ({
    title: paragraph([
      title,
      ...about(
        trouble,
        messages.members,
        harmed.filter(({ set }) => !isStore(set)),
      ),
      ...about(
        trouble,
        messages.stores,
        harmed.filter(({ set, volume }) => isStore(set) && volume !== 'local'),
      ),
      ...about(
        trouble,
        messages.localStores,
        harmed.filter(({ set, volume }) => isStore(set) && volume === 'local'),
      ),
    ]),
    commands: harmed.map(({ set, failoverPods }) => checkZones(trouble, set, addedPods(set, failoverPods))),
    unless: message(messages.prevention),
  }));
}

/** Returns the names of the next `count` Pods of a StatefulSet. */
function addedPods({ instances }: PodSet, count: number): string[] {
  return Array.from({ length: count }, (_, index) =>
    podName(instances.at(-1) ?? '').replace(/\d+$/, (ordinal) => `${Number(ordinal) + index + 1}`),
  );
}

/** Returns the last step after the Pods `replaced` got new volumes, which no longer hold them in their zones. */
export function evenZonesSteps(trouble: ClusterTrouble, replaced: readonly string[]): Advice[] {
  const countIn = ({ instances }: PodSet) => instances.filter((id) => replaced.includes(id)).length;
  const sets =
    trouble.pods?.sets.filter(({ set, isDealt }) => !isDealt && zoneCountOf(set) > 0 && countIn(set) > 0) ??
    [];
  const mayHaveAdded = trouble.operator !== 'v2' && sets.some(({ set }) => isStore(set));
  return about(trouble, messages.even, sets).map((title) => ({
    title,
    commands: sets.map(({ set }) => checkZones(trouble, set, addedPods(set, countIn(set)))),
    unless: paragraph([...(mayHaveAdded ? [message(messages.withoutAdded)] : []), message(messages.evenOut)]),
    isFallback: true,
  }));
}

/** Adds the step that finds the real Pods, before the first step that has a variable for one. */
export function withPodsLookedUp(advice: readonly Advice[], trouble: ClusterTrouble): readonly Advice[] {
  const variables = [...(trouble.podVariables?.values() ?? [])];
  if (variables.length === 0) return advice;
  const first = advice.find(({ commands }) =>
    commandLines(commands, trouble).some((line) => variables.some((name) => line.includes(`\${${name}:?}`))),
  );
  if (first === undefined) return advice;
  return advice.toSpliced(advice.indexOf(first), 0, {
    title: message(messages.lookUp),
    commands: [showPods(trouble), 'kubectl get nodes --show-labels'],
    unless: message(messages.orSave),
    ...(first.isFallback && { isFallback: true }),
    ...(first.procedure && { procedure: first.procedure }),
  });
}
