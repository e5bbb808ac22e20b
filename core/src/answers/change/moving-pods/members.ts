/**
 * Writes the steps that replace PD's Pods one at a time (docs of TiDB Operator, maintain-a-kubernetes-node). PD cannot
 * move to an interim object, because the other Pods reach it through the Service of its own.
 */

import { tr } from '../../../base/messages/message';
import type { PodMove } from '../../../model/difference/pod-moves';
import {
  replaceOldestInstance,
  replacePendingInstance,
  replacePendingMember,
} from '../../actions/pod-replacement';
import { addScaleOutSteps } from '../phases/scale-out';
import type { RefusalKind, Runbook, StepKind } from '../runbook';

const pendingStep: StepKind = {
  title: tr('Replace the next Pod of PD if it stays Pending ({n} of {count})'),
  before: [
    tr('All other members are healthy (pd-ctl health).'),
    tr('The operator has restarted the next Pod. If that runs again, the commands leave it alone.'),
  ],
  waitFor: tr('The Pod is ready on a new Node, and PD lists it as a healthy member.'),
  ifSkipped: tr('The Pod waits for the Node of its volume, and PD runs with one member fewer.'),
  undo: tr('This cannot be undone directly. To go back, plan a new change that leads to the old manifests.'),
  effect: tr('PD has one member fewer meanwhile.'),
  isFinal: true,
  minutes: 5,
};

const oldestStep: StepKind = {
  ...pendingStep,
  title: tr('Replace the oldest instance of PD ({n} of {count})'),
  before: [tr('PD has all its members, and they are healthy (pd-ctl health).')],
  ifSkipped: tr('The member stays in its old zone.'),
};

const tooFewMembers: RefusalKind = {
  reason: tr(
    'The Pods of PD must be replaced to follow the new {key}, and with fewer than three members PD cannot spare one.',
  ),
  instead: tr('Give PD three Pods in the new file. You can scale it in afterwards.'),
};

/** The fewest members that keep a majority while one is away. */
const minMembers = 3;

function presentMembers(runbook: Runbook) {
  const { before, added } = runbook.difference;
  return runbook.presentInstances([...before.instances, ...added].filter(({ role }) => role === 'pd'));
}

/** Adds PD's new members early if it cannot spare one yet. Refuses the change if that is not enough. */
export function addSpareMembers(runbook: Runbook, { key, changes }: PodMove): void {
  if (presentMembers(runbook).length >= minMembers) return;
  addScaleOutSteps(
    runbook,
    runbook.difference.added.filter(({ role }) => role === 'pd'),
  );
  if (presentMembers(runbook).length < minMembers)
    runbook.refuse(tooFewMembers, 'PD', { key }, changes[0]?.at);
}

/**
 * Adds a step for each member. The operator's rolling restart halts at a Pod that is Pending, so replacing only that Pod
 * never takes a second member away.
 */
export function addMemberSteps(
  runbook: Runbook,
  { object, set, oldSet, changes, isByPolicy }: PodMove,
): void {
  const all = presentMembers(runbook);
  const members = all
    .filter(({ id }) => set.instances.includes(id) || oldSet.instances.includes(id))
    .reverse();
  const group = { object, path: [] };
  const kinds = [
    ...(changes.some(({ what }) => what === 'pods') ? [pendingStep] : []),
    ...(isByPolicy ? [oldestStep] : []),
  ];
  for (const kind of kinds)
    for (const [index, member] of members.entries()) {
      const replacement =
        object.kind === 'tidbcluster'
          ? replacePendingMember(member.id, all.find((other) => other !== member)?.id ?? '')
          : kind === oldestStep
            ? replaceOldestInstance(group)
            : replacePendingInstance(group);
      runbook.add({
        kind,
        args: { n: index + 1, count: members.length },
        commands: [replacement, runbook.deployer.show],
        operations: runbook.restart([member]),
        at: changes.map(({ at }) => at),
      });
    }
}
