/**
 * Writes the steps that remove old nodes. PD members leave one by one. Stores leave in waves, which are groups that
 * can safely leave at the same time. Stores that are replaced are drained first, and leave in one wave.
 */

import { atLeast } from '../../../base/facts/versions';
import { message, tr } from '../../../base/messages/message';
import type { Instance } from '../../../input/cluster/cluster';
import { isStore } from '../../../input/cluster/cluster';
import type { Description } from '../../../model/description/describe';
import type { Node } from '../../../model/description/nodes';
import type { Action } from '../../actions/action';
import { expectStores } from '../../actions/pd-ctl';
import { transferPdLeader } from '../../actions/pd-settings';
import { drainedRoles, scaleIn, storeNamesIn } from '../../actions/tiup';
import { countedNodes } from '../difference/phrases';
import { allHealthy, type Runbook, type StepKind } from '../runbook';
import { awaitStores, begunConditions, isScaledIn } from './begun-scale-in';
import { addDrainStep, isReplacement } from './drain';
import { checkedScaleIn } from './real-zones';
import { addScaleOutSteps } from './scale-out';
import { isUp, wavesOf } from './waves';

const removeServersStep: StepKind = {
  title: tr('Remove {nodes}'),
  before: [],
  waitFor: tr('The cluster no longer lists {names}.'),
  ifSkipped: tr('The nodes stay in the cluster. Switching them off would count as a failure.'),
  undo: tr('Scale them out again.'),
  minutes: 2,
};

/** The removal of TiDB or TiProxy, to which applications connect. */
const removeGatewaysStep: StepKind = {
  ...removeServersStep,
  before: [tr('The load balancer sends nothing to them any more, and their transactions have ended.')],
  effect: tr('Connections that are still on them break.'),
};

const removePdMemberStep: StepKind = {
  ...removeServersStep,
  title: tr('Remove {names} from PD'),
  before: [
    tr('All other members are healthy (pd-ctl health).'),
    tr('TiCDC, backups and your own tools know the addresses of the members that stay.'),
  ],
  effect: tr(
    'If PD’s leader changes, timestamps pause for a moment. While the number of members is even, one zone may hold half of them.',
  ),
};

const removeStoresStep: StepKind = {
  ...removeServersStep,
  before: [allHealthy, tr('No other store is Offline.')],
  waitFor: tr('The state of {names} is Tombstone. Switch nothing off before that.'),
  undo: tr(
    'While a store is Offline, pd-ctl store cancel-delete stops its removal. Once it is Tombstone, only a new, empty store can take its place.',
  ),
};

const removeStorePodsStep: StepKind = {
  ...removeStoresStep,
  waitFor: tr('The stores are Tombstone and their Pods are gone. The operator removes one at a time.'),
  undo: tr('Wait until the scale-in has ended, then raise the number of Pods again.'),
};

const removeGroupStoresStep: StepKind = {
  ...removeStorePodsStep,
  waitFor: tr(
    'The stores are Tombstone and their Pods are gone. The operator sets them all Offline at once.',
  ),
};

const cleanUpStep: StepKind = {
  title: tr('Prune the removed nodes ({nodes})'),
  before: [tr('All of them are Tombstone or gone.')],
  waitFor: tr('They are no longer listed. Machines that run nothing else may be switched off.'),
  ifSkipped: tr('Their data stays on the disks, and their addresses cannot be used again.'),
  isFinal: true,
  isCleanUp: true,
  undo: tr('None: their directories are deleted. The cluster no longer uses anything in them.'),
  minutes: 2,
};

const claimsOptional = tr(
  'Deleting the volume claims is optional, but a later TiFlash cannot start on the old claims. With pvReclaimPolicy: Retain, the default, the volumes and their data stay until you delete the volumes that the last command lists.',
);

const waveTitle = tr('Remove {nodes} (wave {wave} of {waves})');

const othersUp = tr('All other stores are Up.');

const changefeedsRemoved = tr(
  'All changefeeds are removed. Without TiCDC they stop, and hold back garbage collection until gc-ttl.',
);

/** The undo for versions before v6.1.0, which lack `pd-ctl store cancel-delete`. */
const undoByHttp = tr(
  'While a store is Offline, a POST to PD’s /pd/api/v1/store/ID/state?state=Up stops its removal. Once it is Tombstone, only a new, empty store can take its place.',
);

const newStoresProven = tr(
  'The new stores serve well. Check that now: an emptied store becomes Tombstone within seconds of this step, and cannot be taken back.',
);

const noOtherWave = tr('No other wave is running, because a Region can have replicas in two waves.');

/** Adds the steps that remove instances of one role from the cluster. */
export function addScaleInSteps(runbook: Runbook, instances: readonly Instance[]): void {
  const [first] = instances;
  if (first === undefined) return;
  const { deployer, difference, described } = runbook;
  // On TiUP a store that has left already only needs `prune`. On Kubernetes its Pod still has to be scaled in.
  const toScaleIn = instances.filter(
    (instance) => described.isKubernetes || !runbook.state.topology.leaving.has(instance.id),
  );
  const waves = toScaleIn.length === 0 ? [] : wavesOf(runbook, toScaleIn);
  const isLastCdc =
    first.role === 'ticdc' && difference.after.instances.every(({ role }) => role !== 'ticdc');
  const hasSeveralWaves = waves.length > 1 && isStore(first);
  const argsOf = (group: readonly Instance[]) => ({
    nodes: countedNodes(difference, group),
    names: runbook.names(group),
  });
  const at = difference.after.sections.filter(({ role }) => role === first.role).map(({ key }) => key);
  for (const [index, wave] of waves.entries()) {
    const isReplaced = isReplacement(runbook, wave) && wave.every((store) => isUp(runbook, store));
    if (isReplaced) addDrainStep(runbook, wave);
    const isDead = wave.every(({ id }) => runbook.state.dead.has(id));
    // If an earlier step started moving copies and did not wait, the last wave waits for those moves to finish.
    const waitForMoves =
      runbook.hasPendingMoves && index === waves.length - 1 ? [runbook.configureOperation('apply')] : [];
    const begun = wave.filter((store) => isScaledIn(difference.before, store));
    const toBegin = wave.filter((store) => !begun.includes(store));
    const removal = checkedScaleIn(runbook, toBegin);
    runbook.add({
      kind: {
        ...kindOf(first, described),
        ...(isDead && isStore(first) ? { before: [othersUp] } : {}),
        ...(hasSeveralWaves ? { title: waveTitle } : {}),
        ...(toBegin.length === 0 ? awaitStores : {}),
      },
      args: { ...argsOf(wave), wave: index + 1, waves: waves.length },
      commands: [
        ...(first.role === 'pd' && index === 0 && !isDead ? movePdLeader(runbook) : []),
        // The model still needs the effect of the scale-in that has begun, and the rollback can still cancel it.
        ...(begun.length === 0 ? [] : [{ ...scaleIn(begun), commands: () => [] }]),
        ...removal.commands,
        ...(isReplaced
          ? [expectStores(storeNamesIn(runbook.state, wave), 'state_name', 'Offline|gone')]
          : []),
        deployer.show,
      ],
      before: [
        ...removal.before,
        ...begunConditions(runbook, begun),
        ...(hasSeveralWaves ? [message(noOtherWave)] : []),
        ...(isReplaced ? [message(newStoresProven)] : []),
        ...(isLastCdc ? [message(changefeedsRemoved)] : []),
      ],
      operations: [...scaleInOperations(runbook, runbook.nodesOf(wave)), ...waitForMoves],
      at,
    });
  }
  if (waves.length > 0) runbook.hasPendingMoves = false;
  const commands = deployer.cleanUp(instances);
  const leavesClaims =
    described.isKubernetes &&
    first.role === 'tiflash' &&
    difference.after.kind === 'tidbcluster' &&
    difference.after.sections.every(({ role }) => role !== 'tiflash');
  const before = leavesClaims ? [message(claimsOptional)] : [];
  if (commands.length > 0) runbook.add({ kind: cleanUpStep, args: argsOf(instances), commands, before, at });
}

/**
 * Returns true if one scale-in removes its nodes one at a time, as TiDB Operator v1 does. Operator v2 deletes all
 * surplus instances in one pass (v2.0.1, pkg/updater/executor.go), and TiUP does so too.
 */
function leavesInTurn({ isKubernetes, kind }: Description): boolean {
  return isKubernetes && kind !== 'operator-v2';
}

/** Returns the operations that simulate one scale-in. If the nodes leave in turn, the last one goes first. */
export function scaleInOperations(runbook: Runbook, nodes: readonly Node[]) {
  const groups = leavesInTurn(runbook.described) ? nodes.toReversed().map((node) => [node]) : [nodes];
  return groups.flatMap((leaves) => (leaves.length === 0 ? [] : runbook.operation('scaleIn', { leaves })));
}

/** Returns the kind of step in which TiDB Operator removes stores. */
export function storePodsStepOf(described: Description): StepKind {
  return leavesInTurn(described) ? removeStorePodsStep : removeGroupStoresStep;
}

function kindOf(instance: Instance, described: Description): StepKind {
  const { isKubernetes, version } = described;
  if (isStore(instance))
    return isKubernetes
      ? storePodsStepOf(described)
      : atLeast(version, 'v6.1.0')
        ? removeStoresStep
        : { ...removeStoresStep, undo: undoByHttp };
  if (instance.role === 'pd') return removePdMemberStep;
  // TiUP stops a node of these roles, such as Pump, only once it is Tombstone, so the step waits as for a store.
  if (!isKubernetes && drainedRoles.includes(instance.role))
    return { ...removeServersStep, waitFor: removeStoresStep.waitFor };
  return instance.role === 'tidb' || instance.role === 'tiproxy' ? removeGatewaysStep : removeServersStep;
}

/**
 * Returns an action that moves PD's leader to a member that stays, which also makes TiKV reload the member list.
 * Kubernetes needs none, because TiDB Operator moves the leader by itself.
 */
function movePdLeader(runbook: Runbook): Action[] {
  const { kept, added } = runbook.difference;
  const [next] = runbook.nodesOf(
    [...kept, ...added].filter(({ id, role }) => role === 'pd' && !runbook.state.dead.has(id)),
  );
  return next === undefined || runbook.described.isKubernetes ? [] : [transferPdLeader(next.name)];
}

/**
 * Adds the steps that remove and re-add instances one at a time, because TiUP cannot change a directory or a port.
 * Handles only TiFlash if `isTiflash` is true, and otherwise all other roles.
 */
export function redeploy(runbook: Runbook, isTiflash = false): void {
  for (const [old, replacement] of runbook.difference.redeployed) {
    if ((old.role === 'tiflash') !== isTiflash) continue;
    addScaleInSteps(runbook, [old]);
    addScaleOutSteps(runbook, [replacement]);
  }
}
