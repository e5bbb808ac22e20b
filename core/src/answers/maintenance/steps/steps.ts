/** Writes the steps of each wave, with their commands. */

import { type Message, message, type Template, tr } from '../../../base/messages/message';
import { abbreviatedList } from '../../../base/messages/name-lists';
import { paragraph } from '../../../base/messages/punctuation';
import type { Unrendered } from '../../../base/messages/rendered';
import { printDuration } from '../../../base/units/print';
import { type VolumeKind, volumeKindsByPod } from '../../../input/formats/operator/volume-kind';
import type { NextStep } from '../../../model/results/next-step';
import type { ClusterAccess } from '../../actions/action';
import {
  canAwaitSync,
  checkAndStop,
  evictsLeaders,
  expectCaughtUp,
  type PlannedStop,
  startAndWait,
} from '../../actions/planned-stop/stop';
import { sharedSetup } from '../../actions/setup';
import { chained } from '../../actions/shell';
import { isDrained, type MaintainedMachine } from '../machines';
import type { MaintenanceWork, PlannedWave } from '../work';
import type { WaveStepDraft } from './draft';
import { expectPrecautions, precautionsFor } from './precautions';
import { type CommandReach, reachOf } from './reach';

const titles = {
  setup: tr(
    'Define the functions that the other steps use. This changes nothing, so repeat it in every new shell.',
  ),
  stop: tr('Check the running cluster, move any leaders away, and stop {names}.'),
  drain: tr('Check the running cluster, move any leaders away, and drain {names}.'),
  restart: tr('Check the running cluster, move any leaders away, and restart {names}.'),
  work: tr('Do your work on {names}, within {time}.'),
  start: tr('Start {names} again, and wait until the cluster has caught up.'),
  uncordon: tr('Uncordon {names}, and wait until the cluster has caught up.'),
  wait: tr('Wait until the cluster has caught up after the restart of {names}.'),
  leadersReturn: tr('The leaders then return.'),
};

const cautions = {
  failed: tr('If a check fails, nothing stops. Do not begin your work then.'),
  giveUp: tr('To give up, run the step that waits for this wave, which lets the leaders return.'),
  pinned: tr('Some leaders cannot move away, so their requests wait for an election.'),
  connections: tr('Connections to the stopped servers break, so take them out of the load balancer first.'),
  podConnections: tr('Connections to the stopped servers break, so the applications must reconnect.'),
  ticdc: tr('TiCDC is not drained, so its changefeeds lag until another node has taken over.'),
  emptyDir: tr('A drain also evicts the Pods of other applications, and deletes their emptyDir volumes.'),
  onlyPods: tr('A deleted Pod starts again at once. No Node is drained for it.'),
  variables: tr(
    'Set each variable that begins with POD_ to another Pod of its group, as in `kubectl get pod`.',
  ),
  boot: tr(
    'The services start when a machine boots. If you reboot several times, run `tiup cluster disable` with the same -N first, and `tiup cluster enable` afterwards.',
  ),
  localVolume: tr('A Pod with a local volume waits for its Node, so keep the Node and its disks.'),
  timedOut: tr('If a wait times out, stop nothing else. Find the cause, and run this step again.'),
  lost: tr(
    'If a node is lost for good, the last line alone ends the eviction. In a new shell, also run any line that sets PD.',
  ),
  sync: tr('The wave ends only when DR auto-sync is in the state sync again.'),
  logLag: tr('After heavy writes, also wait until tikv_raftstore_log_lag has fallen in Grafana.'),
  earlyLeaders: tr(
    'TiDB Operator 2 lets the leaders return as soon as a Pod is back, before it has caught up.',
  ),
  noSync: tr(
    'A store is down already, so these commands do not wait until DR auto-sync is in the state sync.',
  ),
};

/** What the steps of one wave are written from. */
interface Wave {
  readonly machines: readonly MaintainedMachine[];
  readonly stop: PlannedStop;
  readonly access: ClusterAccess;
  readonly nodes: readonly string[];
}

const maxNames = 3;

/** Returns true if the machine's nodes stay off until they are started. */
const staysOff = (machine: MaintainedMachine) => machine.kind === 'machine' || isDrained(machine);

function namesOf(machines: readonly MaintainedMachine[]): Message {
  return abbreviatedList(
    machines.flatMap(({ name, nodes, isWhole }) => (isWhole ? name : nodes.map(({ id }) => id))),
    maxNames,
  );
}

function those(...rows: readonly (readonly [applies: boolean | undefined, Template])[]): Message[] {
  return rows.flatMap(([applies, template]) => (applies ? message(template) : []));
}

function waveOf({ machines, pinsLeaders }: PlannedWave, reach: CommandReach, awaitsSync: boolean): Wave {
  const nodes = machines.flatMap((machine) => machine.nodes);
  const drained = machines
    .filter(isDrained)
    .flatMap(({ name, nodes: pods }) => pods.map((pod) => [reach.named(pod).id, name] as const));
  return {
    machines,
    stop: { nodes: nodes.map(reach.named), drained: new Map(drained), pinsLeaders, awaitsSync },
    access: reach.without(nodes),
    nodes: nodes.map(({ id }) => id),
  };
}

function stopStep({ machines, stop, access, nodes }: Wave, guards: readonly string[]): WaveStepDraft {
  const has = (...roles: string[]) => stop.nodes.some(({ role }) => roles.includes(role));
  const isTiup = access.platform === 'tiup';
  const drains = machines.filter(isDrained);
  const restarts = machines.filter((machine) => !staysOff(machine));
  const title = isTiup
    ? titles.stop
    : restarts.length === 0
      ? titles.drain
      : drains.length === 0
        ? titles.restart
        : titles.stop;
  return {
    title: message(title, { names: namesOf(machines) }),
    chain: [...guards, ...checkAndStop(access, stop)],
    access,
    nodes,
    cautions: those(
      [true, cautions.failed],
      [evictsLeaders(access, stop), cautions.giveUp],
      [stop.nodes.some(({ id }) => access.podVariables?.has(id)), cautions.variables],
      [stop.pinsLeaders, cautions.pinned],
      [has('tidb', 'tiproxy'), isTiup ? cautions.connections : cautions.podConnections],
      [has('ticdc'), cautions.ticdc],
      [drains.length > 0, cautions.emptyDir],
      [restarts.length > 0, cautions.onlyPods],
    ),
  };
}

function workSteps(
  { machines, access }: Wave,
  forMs: number,
  volumes: ReadonlyMap<string, VolumeKind>,
): WaveStepDraft[] {
  const stopped = machines.filter(staysOff);
  if (stopped.length === 0) return [];
  const nodes = stopped.flatMap((machine) => machine.nodes.map(({ id }) => id));
  return [
    {
      title: message(titles.work, { names: namesOf(stopped), time: printDuration(forMs) }),
      chain: [],
      access,
      nodes,
      cautions: those(
        [access.platform === 'tiup' && stopped.some(({ isWhole }) => isWhole), cautions.boot],
        [nodes.some((id) => ['local', 'unknown'].includes(volumes.get(id) ?? '')), cautions.localVolume],
      ),
    },
  ];
}

function startStep({ machines, stop, access, nodes }: Wave, skipsSync: boolean): WaveStepDraft {
  const hasTikv = stop.nodes.some(({ role }) => role === 'tikv');
  const drains = machines.filter(isDrained);
  const title =
    drains.length > 0
      ? message(titles.uncordon, { names: namesOf(drains) })
      : message(access.platform === 'tiup' ? titles.start : titles.wait, { names: namesOf(machines) });
  return {
    title: paragraph([title, ...those([hasTikv && evictsLeaders(access, stop), titles.leadersReturn])]),
    chain: startAndWait(access, stop),
    access,
    nodes,
    isVital: true,
    cautions: those(
      [stop.awaitsSync, cautions.sync],
      [true, cautions.timedOut],
      [evictsLeaders(access, stop), cautions.lost],
      [hasTikv, cautions.logLag],
      [hasTikv && access.operator === 'v2', cautions.earlyLeaders],
      [hasTikv && skipsSync, cautions.noSync],
    ),
  };
}

/** A pasted block goes on after an error, so each step that changes a setting tests the cluster's name itself. */
function afterNameCheck(step: WaveStepDraft): WaveStepDraft {
  return { ...step, chain: ['cluster_answers', ...step.chain] };
}

function draftsOf(work: MaintenanceWork): WaveStepDraft[][] {
  const { described, down, forMs } = work;
  const reach = reachOf(work);
  const precautions = precautionsFor(work);
  const volumes = volumeKindsByPod(described.source.cluster);
  const awaitsSync = canAwaitSync(described, [...down]);
  const skipsSync = described.requests.drAutoSync !== undefined && !awaitsSync;
  const waves = work.waves.map((wave) => waveOf(wave, reach, awaitsSync));
  return waves.map((wave, index) => {
    const { access } = wave;
    const former = waves[index - 1];
    const setup = { title: message(titles.setup), chain: [], access, cautions: [] };
    const guards = [
      ...expectPrecautions(work, access),
      // With TiDB Operator 2, no remaining eviction shows that the former wave is unfinished.
      ...(former && access.operator === 'v2' ? expectCaughtUp(access, former.stop) : []),
    ];
    return [
      ...(index === 0 ? [setup, ...precautions.map(({ take }) => take(access))] : []).map(afterNameCheck),
      stopStep(wave, guards),
      ...workSteps(wave, forMs, volumes),
      startStep(wave, skipsSync),
      ...(index === waves.length - 1 ? precautions.toReversed().map(({ undo }) => undo(access)) : []).map(
        afterNameCheck,
      ),
    ];
  });
}

/** Returns one list of steps for each wave. The first step defines the shell functions of all. */
export function waveSteps(work: MaintenanceWork): Unrendered<NextStep>[][] {
  const waves = draftsOf(work);
  const script = sharedSetup(
    waves
      .flat()
      .map(({ chain, access }) => ({ commands: chain.length === 0 ? [] : [chained(chain)], access })),
  );
  let position = 0;
  return waves.map((drafts) =>
    drafts.map(({ title, cautions: sentences, nodes, isVital }) => {
      const setup = position === 0 ? script.setup : [];
      const commands = script.commands[position++] ?? [];
      return {
        title,
        ...(setup.length > 0 && { setup }),
        commands,
        ...(sentences.length > 0 && { unless: paragraph(sentences) }),
        ...(nodes && { nodes }),
        ...(isVital && { isVital }),
      };
    }),
  );
}
