/**
 * Writes the steps that give machines the other hardware of the wanted plan. The work itself is done by hand or in a
 * cloud's console, so the commands only stop, start and check the nodes. A Pod's own sizes are edits of its manifest.
 */

import { groupBy } from '../../../base/collections/maps';
import { majority } from '../../../base/facts/majority';
import { roleName } from '../../../base/facts/roles';
import { type Message, message, type Template, tr } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import { printDuration } from '../../../base/units/print';
import type { Instance } from '../../../input/cluster/cluster';
import { volumeKindsByPod } from '../../../input/formats/operator/volume-kind';
import { type HardwareChange, type HardwareResource, printAmount } from '../../../model/difference/hardware';
import { swappedLocalDisks } from '../../../model/difference/local-disks';
import { replacedPods } from '../../../model/difference/pod-moves';
import { machineOf } from '../../../model/sizing/components';
import { evictedStoresOf, namedInstance } from '../../actions/planned-stop/names';
import { canAwaitSync, type PlannedStop } from '../../actions/planned-stop/stop';
import { stopForWork } from '../../actions/processes';
import { breachesOf } from '../../conditions/breaches';
import { withGuessNamed } from '../../conditions/guesses';
import { afterNamedLoss } from '../../judge/losses';
import { describeNow } from '../judge/survival';
import { allHealthy, type Phase, type RefusalKind, type Runbook, type StepKind } from '../runbook';
import { takeWantedCapacities } from './server-settings';

const amounts: Readonly<Record<HardwareResource, Template>> = {
  cpu: tr('{to} cores instead of {from}'),
  memory: tr('{to} of memory instead of {from}'),
  disk: tr('a disk of {to} instead of {from}'),
  iops: tr('{to} IOPS instead of {from}'),
  bandwidth: tr('a disk bandwidth of {to} instead of {from}'),
};

const keepsOldHardware = tr(
  'The machines keep their hardware, and the plan file describes a cluster that does not exist.',
);

const byHand = tr(
  'Change the disks at your storage provider. The command only shows the state of the nodes.',
);

const growDisksStep: StepKind = {
  title: tr('Grow the {count} disks of {role} from {from} to {to}'),
  before: [
    tr(
      'These disks and their file systems can grow while they are in use, as cloud volumes can. Otherwise replace the nodes by new ones, as a change of its own.',
    ),
    byHand,
  ],
  waitFor: tr('Each file system has the new size. A store reports it to PD without a restart.'),
  ifSkipped: tr('The disks stay small, and later steps may run out of space.'),
  undo: tr('A volume cannot shrink back to its old size.'),
  isFinal: true,
  bottleneck: tr('the storage provider'),
  minutes: 15,
};

const diskSpeedStep: StepKind = {
  title: tr('Give the disks of {role} {hardware}'),
  before: [
    tr('The speed of these disks can change while they are in use, as that of cloud volumes can.'),
    byHand,
  ],
  waitFor: tr('The storage provider shows the new speed for each disk.'),
  ifSkipped: keepsOldHardware,
  undo: tr('Do the same with the old values.'),
  bottleneck: tr('the storage provider'),
  minutes: 15,
};

const machineStep: StepKind = {
  title: tr('Stop {machine}, give it {hardware}, and start it again'),
  before: [
    allHealthy,
    tr(
      'Run the commands up to the comment, change the machine, and then run the others. If a check fails, nothing stops, and the others let the leaders return.',
    ),
  ],
  waitFor: tr('The last command has ended without an error. It waits until the nodes have caught up.'),
  ifSkipped: keepsOldHardware,
  undo: tr('Do the same with the old values.'),
  bottleneck: tr('the work on the machine'),
  minutes: 10,
};

const podsStep: StepKind = {
  ...machineStep,
  title: tr('Move the Pods of {role} one by one to Kubernetes Nodes with {hardware}'),
  before: [
    allHealthy,
    tr('Each Pod can take its volumes to the new Node. Wait until it is ready before you move the next.'),
  ],
  waitFor: tr('All of them have restarted and are Up.'),
};

const localVolumes = tr(
  'The volumes of {subject} are local, so its Pods cannot restart on other Nodes. Change the same machines, or select the new Nodes with a nodeSelector and plan again.',
);

const conditions = {
  downTime: tr(
    'The machine is back within {time}. After that, PD rebuilds its replicas elsewhere (max-store-down-time).',
  ),
  copyData: tr('A disk cannot shrink, so copy the data to the smaller disk while the nodes are stopped.'),
};

const whileStopped = tr('While {machine} is stopped, {why}.');

const costsQuorum: RefusalKind = {
  reason: whileStopped,
  instead: tr(
    'Give the stores a label for their machine first, or add new machines and remove the old ones.',
  ),
};

const localDisks: RefusalKind = {
  reason: tr('The local disks of {type} cannot grow, and their data does not move to another type.'),
  instead: tr(
    'Add new machines and remove the old ones.<cli> The edit `replace {role} type=TYPE` of `regionwise compare` writes that.</cli>',
  ),
};

const shrinks = ({ from, to }: HardwareChange) => to < from;
const needsStop = (change: HardwareChange) =>
  change.resource === 'cpu' ||
  change.resource === 'memory' ||
  (change.resource === 'disk' && shrinks(change));
const ofMachines = ({ difference }: Runbook) => difference.hardware.filter(({ isOfPod }) => !isOfPod);

/** Adds the steps for larger hardware. They come first, because larger caches and moved copies may need it. */
export const largerHardwarePhase: Phase = (runbook) => addSteps(runbook, false);

/** Adds the steps for smaller hardware. They come last, once the caches are smaller and the new nodes share the load. */
export const smallerHardwarePhase: Phase = (runbook) => addSteps(runbook, true);

function addSteps(runbook: Runbook, isSmaller: boolean): void {
  // A replaced Pod starts on the new hardware.
  const replaced = replacedPods(runbook.difference);
  const { before, after } = runbook.difference;
  const swapped = swappedLocalDisks(before.instances, after.instances);
  const all = ofMachines(runbook).filter(({ instance }) => !replaced.includes(instance.id));
  const changes = all.filter(({ instance }) => !swapped.has(machineOf(instance)));
  const byType = groupBy(isSmaller ? [] : all, ({ instance }) => swapped.get(machineOf(instance)));
  for (const [type, [{ instance, at }]] of byType)
    if (type) runbook.refuse(localDisks, type.name, { type: type.name, role: instance.role }, at);
  const online = changes.filter((change) => !needsStop(change) && shrinks(change) === isSmaller);
  for (const alike of groupBy(online, (one) => `${one.instance.role} ${summaryOf([one])}`).values())
    addOnlineStep(runbook, alike);
  const { isKubernetes } = runbook.described;
  const groups = groupBy(changes.filter(needsStop), ({ instance }) =>
    isKubernetes ? instance.role : machineOf(instance),
  );
  for (const ofGroup of groups.values()) {
    // A machine stops only once. If it gains memory and loses cores, the memory decides.
    const comesLast =
      ofGroup.every(shrinks) ||
      ofGroup.some((one) => one.resource !== 'cpu' && shrinks(one)) ||
      ofGroup.every((one) => waitsForNewNodes(runbook, one));
    if (comesLast === isSmaller) addRestartStep(runbook, ofGroup);
  }
}

/** Returns true if a node can get its cores after the new nodes of its role have joined. They carry its load meanwhile. */
function waitsForNewNodes({ difference }: Runbook, { resource, instance }: HardwareChange): boolean {
  const hasRole = ({ role }: Instance) => role === instance.role;
  return resource === 'cpu' && difference.added.some(hasRole) && !difference.removed.some(hasRole);
}

function addOnlineStep(runbook: Runbook, changes: readonly [HardwareChange, ...HardwareChange[]]): void {
  const [first] = changes;
  const disks = groupBy(changes, ({ instance: { id, resources } }) => resources.sharedDisk ?? id);
  runbook.add({
    kind: first.resource === 'disk' ? growDisksStep : diskSpeedStep,
    args: {
      ...printed(first),
      count: disks.size,
      role: roleName(first.instance.role),
      hardware: hardwareText(changes),
    },
    commands: [runbook.deployer.show],
    operations: takeWantedDisks(runbook, changes),
    at: changes.map(({ at }) => at),
  });
}

function addRestartStep(runbook: Runbook, changes: readonly [HardwareChange, ...HardwareChange[]]): void {
  const { isKubernetes, view } = runbook.described;
  const [{ instance: first }] = changes;
  const machine = machineOf(first);
  const { before, after } = runbook.difference;
  // All nodes of a machine stop together, also those that a later step removes.
  const onMachine = runbook.presentInstances(
    [...before.instances, ...after.instances].filter((one) => machineOf(one) === machine),
  );
  const stopped: readonly Instance[] = isKubernetes ? changes.map(({ instance }) => instance) : onMachine;
  const nodes = runbook.nodesOf(stopped);
  const reversed = changes.map(({ from, to, ...change }) => ({ ...change, from: to, to: from }));
  if (!isKubernetes && nodes.length > 1) judgeSharedMachine(runbook, machine, changes[0]);
  if (isKubernetes) addLocalVolumesRisk(runbook, stopped);
  const planned = isKubernetes ? undefined : plannedStopOf(runbook, stopped);
  runbook.add({
    kind: isKubernetes ? podsStep : machineStep,
    access: planned?.access,
    args: { machine, role: roleName(first.role), hardware: hardwareText(changes) },
    before: [
      ...(nodes.some(({ role }) => role === 'tikv' || role === 'tiflash')
        ? [message(conditions.downTime, { time: printDuration(view.config.schedule.maxStoreDownMs) })]
        : []),
      ...(changes.some(({ resource }) => resource === 'disk') ? [message(conditions.copyData)] : []),
    ],
    commands: [
      planned === undefined
        ? runbook.deployer.show
        : stopForWork(
            planned.stop,
            `${machine}: ${summaryOf(changes)}`,
            `${machine}: ${summaryOf(reversed)}`,
          ),
    ],
    operations: [...runbook.restart(stopped), ...takeWantedDisks(runbook, changes)],
    at: changes.map(({ at }) => at),
  });
}

/** Returns the stop of one machine's nodes, and an access through a PD member on another machine. */
function plannedStopOf(runbook: Runbook, stopped: readonly Instance[]) {
  const { described, difference, state, commandTarget } = runbook;
  const once = (instances: readonly Instance[]) =>
    [...groupBy(instances, ({ id }) => id).values()].map(([first]) => first);
  const present = once(
    runbook.presentInstances([...difference.before.instances, ...difference.after.instances]),
  );
  const down = present.filter(({ id }) => state.dead.has(id));
  const ids = new Set(stopped.map(({ id }) => id));
  const members = present.filter(({ role }) => role === 'pd');
  const staying = members.filter(({ id }) => !ids.has(id) && !state.dead.has(id));
  const stores = present.filter(({ role }) => role === 'tikv');
  const replicas = Math.min(stores.length, described.view.config.replication.maxReplicas);
  const stop: PlannedStop = {
    nodes: once(stopped).map(namedInstance),
    awaitsSync: canAwaitSync(described, down),
    // Rules that say which replicas may lead can leave the leaders nowhere to go.
    pinsLeaders: (described.rules?.rules ?? []).some(({ role }) => role === 'leader' || role === 'follower'),
    isOutage:
      staying.length < majority(members.length) || (replicas < 3 && stores.some(({ id }) => ids.has(id))),
  };
  const member = staying.find(({ id }) => id === commandTarget.pdAddress) ?? staying[0];
  return {
    stop,
    access: {
      ...commandTarget,
      ...(member && { pdAddress: member.id }),
      down: down.map(namedInstance),
      evictedStores: evictedStoresOf(described).map(({ store }) => store.id),
    },
  };
}

/** Asks the judge about a machine with several nodes. They stop together, and the simulation restarts them in turn. */
function judgeSharedMachine(runbook: Runbook, machine: string, { at }: HardwareChange): void {
  const described = describeNow(runbook);
  const nodes = described.nodes.filter(({ machineName }) => machineName === machine);
  const after = afterNamedLoss(described, [{ path: `machine=${machine}`, nodes, possibleNodes: [] }]);
  for (const { what, status, why, guess } of after === undefined ? [] : breachesOf(described, after)) {
    if (what === 'quorums' && status === 'failed') runbook.refuse(costsQuorum, machine, { machine, why }, at);
    // The machine comes back, so nothing needs a repair.
    else if (what !== 'repair')
      runbook.risks.push(withGuessNamed(described, guess, message(whileStopped, { machine, why })));
  }
}

/** Gives the stores their new disks in the runbook's cluster. Returns the operation that tells the simulation. */
function takeWantedDisks(runbook: Runbook, changes: readonly HardwareChange[]) {
  const ids = new Set(changes.flatMap(({ resource, instance }) => (resource === 'disk' ? instance.id : [])));
  if (ids.size === 0) return [];
  takeWantedCapacities(runbook, ids);
  return [runbook.configureOperation('set')];
}

function printed({ resource, from, to }: HardwareChange) {
  return { from: printAmount(resource, from), to: printAmount(resource, to) };
}

function distinct(changes: readonly HardwareChange[]): HardwareChange[] {
  return [...groupBy(changes, ({ resource, from, to }) => `${resource} ${from} ${to}`).values()].map(
    ([first]) => first,
  );
}

function hardwareText(changes: readonly HardwareChange[]): Message {
  return listOf(distinct(changes).map((change) => message(amounts[change.resource], printed(change))));
}

/** Returns a text such as `cpu 16 -> 32`, which reads alike in every language. */
function summaryOf(changes: readonly HardwareChange[]): string {
  return distinct(changes)
    .map((change) => `${change.resource} ${printed(change).from} -> ${printed(change).to}`)
    .join(', ');
}

/** Adds a risk if the plan gives other hardware to Pods that cannot leave their Nodes. */
function addLocalVolumesRisk(runbook: Runbook, pods: readonly Instance[]): void {
  const kinds = volumeKindsByPod(runbook.difference.before);
  const bound = pods.find(({ id }) => kinds.get(id) === 'local');
  if (bound !== undefined) runbook.risks.push(message(localVolumes, { subject: roleName(bound.role) }));
}
