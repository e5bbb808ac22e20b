/** Writes the steps that remove old nodes: stores in waves, and PD members one by one. */

import { atLeast } from '../../../base/facts/versions';
import { message, tr } from '../../../base/messages/message';
import { isTombstone } from '../../../input/cluster/as-running';
import type { Instance } from '../../../input/cluster/cluster';
import type { Description } from '../../../model/description/describe';
import type { Action } from '../../actions/action';
import { transferPdLeader } from '../../actions/pd-settings';
import { drainedRoles } from '../../actions/tiup';
import { countedNodes } from '../difference/phrases';
import { allHealthy, type Runbook, type StepKind } from '../runbook';
import { isStore, join } from './scale-out';
import { wavesOf } from './waves';

const servers: StepKind = {
  title: tr('Remove {nodes}'),
  before: [],
  waitFor: tr('The cluster no longer lists {names}.'),
  ifSkipped: tr('The nodes stay in the cluster. Switching them off would count as a failure.'),
  undo: tr('Scale them out again.'),
  minutes: 2,
};

const gateways: StepKind = {
  ...servers,
  before: [tr('The load balancer sends nothing to them any more, and their transactions have ended.')],
  effect: tr('Connections that are still on them break.'),
};

const member: StepKind = {
  ...servers,
  title: tr('Remove {names} from PD'),
  before: [
    tr('All other members are healthy (pd-ctl health).'),
    tr('TiCDC, backups and your own tools know the addresses of the members that stay.'),
  ],
  effect: tr(
    'If PD’s leader changes, timestamps pause for a moment. While the number of members is even, one zone may hold half of them.',
  ),
};

const stores: StepKind = {
  ...servers,
  before: [allHealthy, tr('No other store is Offline.')],
  waitFor: tr('The state of {names} is Tombstone. Switch nothing off before that.'),
  undo: tr(
    'While a store is Offline, pd-ctl store cancel-delete keeps it. Once it is Tombstone, only a new, empty store can take its place.',
  ),
};

const pods: StepKind = {
  ...stores,
  waitFor: tr('The stores are Tombstone and their Pods are gone. The operator removes one at a time.'),
  undo: tr('Wait until the scale-in has ended, then raise replicas again.'),
};

const cleaning: StepKind = {
  title: tr('Clean up after {nodes}'),
  before: [tr('All of them are Tombstone or gone.')],
  waitFor: tr('They are no longer listed. Machines that run nothing else may be switched off.'),
  ifSkipped: tr('Their data stays on the disks, and their addresses cannot be used again.'),
  isFinal: true,
  isCleanUp: true,
  undo: tr('None: their directories are deleted. The cluster no longer uses anything in them.'),
  minutes: 2,
};

const waveTitle = tr('Remove {nodes} (wave {wave} of {waves})');

const othersUp = tr('All other stores are Up.');

const lastCdc = tr(
  'All changefeeds are removed. Without TiCDC they stop, and hold back garbage collection until gc-ttl.',
);

const undoByHttp = tr(
  'While a store is Offline, a POST to PD’s /pd/api/v1/store/ID/state?state=Up keeps it. Once it is Tombstone, only a new, empty store can take its place.',
);

const inWaves = tr('No other wave is running: a Region can have copies in both.');

/** Adds the steps that remove instances of one role from the cluster. */
export function leave(book: Runbook, instances: readonly Instance[]): void {
  const [first] = instances;
  if (first === undefined) return;
  const { deployer, difference, cluster } = book;
  // On TiUP a Tombstone store only needs `prune`. On Kubernetes its Pod still has to be scaled in.
  const running = instances.filter((one) => cluster.isKubernetes || !isTombstone(difference.before, one));
  const waves = running.length === 0 ? [] : wavesOf(book, running);
  const isLastCdc =
    first.role === 'ticdc' && difference.after.instances.every(({ role }) => role !== 'ticdc');
  const isWave = waves.length > 1 && isStore(first);
  const argsOf = (some: readonly Instance[]) => ({
    nodes: countedNodes(difference, some),
    names: book.names(some),
  });
  const at = difference.after.sections.filter(({ role }) => role === first.role).map(({ key }) => key);
  for (const [index, wave] of waves.entries()) {
    const nodes = book.nodesOf(wave);
    const isDead = wave.every(({ id }) => book.state.dead.has(id));
    const turns = cluster.isKubernetes ? nodes.reverse().map((node) => [node]) : [nodes];
    const waits = book.isMoving && index === waves.length - 1 ? [book.configured('apply')] : [];
    book.add({
      kind: {
        ...kindOf(first, cluster),
        ...(isDead && isStore(first) ? { before: [othersUp] } : {}),
        ...(isWave ? { title: waveTitle } : {}),
      },
      args: { ...argsOf(wave), wave: index + 1, waves: waves.length },
      commands: [
        ...(first.role === 'pd' && index === 0 && !isDead ? leaderAway(book) : []),
        ...deployer.scaleIn(wave),
        deployer.show,
      ],
      before: [...(isWave ? [message(inWaves)] : []), ...(isLastCdc ? [message(lastCdc)] : [])],
      operations: [...turns.map((leaves) => book.operation('scaleIn', { leaves })), ...waits],
      at,
    });
  }
  if (waves.length > 0) book.isMoving = false;
  const commands = deployer.cleanUp(instances);
  if (commands.length > 0) book.add({ kind: cleaning, args: argsOf(instances), commands, at });
}

function kindOf(instance: Instance, { isKubernetes, version }: Description): StepKind {
  if (isStore(instance))
    return isKubernetes ? pods : atLeast(version, 'v6.1.0') ? stores : { ...stores, undo: undoByHttp };
  if (instance.role === 'pd') return member;
  if (!isKubernetes && drainedRoles.includes(instance.role)) return { ...servers, waitFor: stores.waitFor };
  return instance.role === 'tidb' || instance.role === 'tiproxy' ? gateways : servers;
}

/**
 * Returns an action that moves PD's leader to a member that stays, which also makes TiKV reload the member list. TiDB
 * Operator moves the leader by itself.
 */
function leaderAway(book: Runbook): Action[] {
  const { kept, added } = book.difference;
  const [next] = book.nodesOf(
    [...kept, ...added].filter(({ id, role }) => role === 'pd' && !book.state.dead.has(id)),
  );
  return next === undefined || book.cluster.isKubernetes ? [] : [transferPdLeader(next.name)];
}

/** Adds the steps that remove and re-add instances one at a time, because TiUP cannot change a directory or a port. */
export function redeploy(book: Runbook, isTiflash = false): void {
  for (const [old, now] of book.difference.redeployed) {
    if ((old.role === 'tiflash') !== isTiflash) continue;
    leave(book, [old]);
    join(book, [now]);
  }
}
