/**
 * Writes the steps that add new nodes, which join before old nodes leave. Source: docs.pingcap.com,
 * scale-tidb-using-tiup and scale-a-tidb-cluster.
 */

import { message, tr } from '../../../base/messages/message';
import type { Instance } from '../../../input/cluster/cluster';
import { isStore } from '../../../input/cluster/cluster';
import { replacedPods } from '../../../model/difference/pod-moves';
import { scaleOutEndsWithError } from '../../actions/dead-nodes';
import { countedNodes } from '../difference/phrases';
import { inJoiningOrder } from '../midway/members';
import type { Runbook, StepKind } from '../runbook';
import { drainedInRollback, isReplacement } from './drain';
import { restartStep } from './server-settings';
import { wavesOf } from './waves';

export const addServersStep: StepKind = {
  title: tr('Add {nodes}'),
  before: [],
  waitFor: tr('The state of {names} is Up.'),
  ifSkipped: tr('The cluster lacks these nodes.'),
  undo: tr('Scale them in again.'),
  minutes: 5,
};

const addStoresStep: StepKind = {
  ...addServersStep,
  waitFor: tr('The state of {names} is Up, and the number of Regions there has stopped rising.'),
  undo: tr('Scale them in again. PD then moves their replicas back.'),
};

/**
 * The addition of PD members where at most one old member stays. TiKV refreshes its list of members every ten minutes,
 * and is cut off if all that it knows stop. Sources: tikv/tikv#11546, #10523 and #4319, reported up to v5.2.
 */
const addFirstMembersStep: StepKind = {
  ...addServersStep,
  waitFor: tr(
    'The state of {names} is Up, and TiKV’s pd.update-interval (10 minutes by default) has passed. Until then TiKV may know only the old PD members, so keep them running.',
  ),
  minutes: addServersStep.minutes + 10,
};

/** The addition of TiDB or TiProxy, to which applications connect. */
const addGatewaysStep: StepKind = {
  ...addServersStep,
  waitFor: tr('The state of {names} is Up, and the load balancer sends connections there.'),
};

/** The restart of TiDB after the first TiProxy has joined. Source: pingcap/tiup, buildSessionCertTasks. */
const sessionCertificateStep: StepKind = {
  ...restartStep,
  title: tr('Restart TiDB one by one, so that sessions can move'),
  ifSkipped: tr('TiDB lacks the certificate that signs sessions, so TiProxy cannot move them.'),
  undo: tr('None is needed.'),
};

const noSuccessors = tr('The nodes that this change removes have no replacement.');

const messages = {
  sharedSettings: tr(
    'The scale-out also writes {keys} into the files of the old nodes. One that restarts before it leaves uses the new value.',
  ),
  machines: tr('TiUP reaches the machines over SSH, and their data directories are empty.'),
  pods: tr(
    'The Nodes have room for the Pods, no scale-in is running, and no volume claim of an earlier Pod with the same name is left.',
  ),
};

/** Adds a step that scales out instances of one role. With `waitsForData`, the step lasts until PD has filled the new stores. */
export function addScaleOutSteps(runbook: Runbook, wanted: readonly Instance[], waitsForData = true): void {
  const instances = inJoiningOrder(runbook, withoutMovedPods(runbook, wanted));
  const [first] = instances;
  if (first === undefined) return;
  const { deployer, difference, steps, described } = runbook;
  const oldIds = new Set(difference.before.instances.map(({ id }) => id));
  // Look up the joining nodes by address, for the simulation. Skip a Compute Node that reuses the address of an old
  // store, because the lookup would find that store and make it rejoin.
  const joins =
    first.role === 'pd'
      ? instances.flatMap((member) => runbook.nodesOf([member]))
      : runbook.nodesOf(
          instances.filter(({ tiflashMode, id }) => tiflashMode !== 'compute' || !oldIds.has(id)),
        );
  const { topology } = runbook.state;
  const deadServers = [...topology.servers.values()].filter(({ id }) => runbook.state.dead.has(id));
  const isRoleDeployed = [...topology.servers.values()].some(({ role }) => role === first.role);
  // The scale-out writes the changed shared settings (`difference.inherited`) into the topology. These settings also
  // reach the old nodes that have yet to leave, unless such a node sets the key itself.
  const keysReachingOldNodes = difference.inherited
    .filter(
      ({ role, key }) =>
        role === first.role &&
        difference.removed.some(
          (old) => old.role === role && !topology.maps.get(`${old.id} > config`)?.has(key),
        ),
    )
    .map(({ key }) => key);
  if (keysReachingOldNodes.length > 0 && isRoleDeployed)
    runbook.risks.push(message(messages.sharedSettings, { keys: keysReachingOldNodes.join(', ') }));
  const kind = isStore(first) && waitsForData ? addStoresStep : serverStepFor(runbook, first);
  const replaces = difference.removed.some(({ role }) => role === first.role);
  runbook.add({
    kind:
      replaces && kind.ifSkipped === addServersStep.ifSkipped ? { ...kind, ifSkipped: noSuccessors } : kind,
    args: { nodes: countedNodes(difference, instances), names: runbook.names(instances) },
    commands: [
      ...deployer.scaleOut(instances, steps.length + 1, wavesOf(runbook, instances)),
      ...(isReplacement(runbook, instances) ? [drainedInRollback(instances)] : []),
      deployer.show,
    ],
    before: [
      message(described.isKubernetes ? messages.pods : messages.machines),
      ...deadServers.map(({ id }) => message(scaleOutEndsWithError, { id })),
    ],
    operations: [runbook.operation('scaleOut', { joins, endsAtOnce: !waitsForData })],
    at: instances.map(({ head }) => head),
  });
  const tidb = difference.kept.filter(({ role }) => role === 'tidb');
  if (first.role === 'tiproxy' && !isRoleDeployed && !described.isKubernetes && tidb.length > 0)
    runbook.add({
      kind: sessionCertificateStep,
      args: {},
      commands: deployer.edit({}, tidb),
      operations: runbook.restart(tidb),
    });
}

function serverStepFor({ difference }: Runbook, { role }: Instance): StepKind {
  if (role === 'tidb' || role === 'tiproxy') return addGatewaysStep;
  return role === 'pd' && difference.kept.filter((one) => one.role === role).length < 2
    ? addFirstMembersStep
    : addServersStep;
}

/** Leaves out the new Pods that have already joined while their set moved to other Nodes. */
function withoutMovedPods(runbook: Runbook, instances: readonly Instance[]): readonly Instance[] {
  const moved = replacedPods(runbook.difference);
  const joined = runbook.presentInstances(instances.filter(({ id }) => moved.includes(id)));
  return instances.filter((instance) => !joined.includes(instance));
}
