/**
 * Writes the commands that stop nodes for planned work, and those that bring them back. Each is a list for `chained`,
 * so that nothing runs after a failed check. Sources: pingcap/tiup, pkg/cluster/operation/action.go; the manual of TiDB
 * Operator, maintain-a-kubernetes-node.md.
 *
 * The leaders are evicted through pd-ctl. `tiup cluster stop --evict-leaders` stops a store even if its wait times out.
 * `start --restore-leaders` and TiDB Operator's annotation both end the eviction before the store has caught up.
 */

import { groupBy } from '../../../base/collections/maps';
import type { Role } from '../../../base/facts/roles';
import type { Description } from '../../../model/description/describe';
import type { ClusterAccess, NamedNode } from '../action';
import { podCommands } from '../kubectl';
import { pdCommand } from '../pd-ctl';
import { accessForPod } from '../pods';
import { shellWord, wordOrVariable } from '../shell';
import { nodesFlag, tiupCommand } from '../tiup';
import { idsWord, pdNamesWord } from './names';

export interface PlannedStop {
  readonly nodes: readonly NamedNode[];
  /** The Kubernetes Node that is drained for a Pod, by the Pod's id. Any other Pod is only restarted. */
  readonly drained?: ReadonlyMap<string, string>;
  /** True if some leaders cannot move away from the stores. */
  readonly pinsLeaders?: boolean;
  /** True if DR auto-sync must be in the state `sync` before and after the stop. */
  readonly awaitsSync?: boolean;
  /** True if the cluster is too small to keep a majority meanwhile, and the user was told. No check could pass. */
  readonly isOutage?: boolean;
}

/** Returns true if DR auto-sync is on and can reach `sync`. A store that stays down may keep it in `async` for ever. */
export function canAwaitSync({ requests }: Description, down: readonly { readonly role: Role }[]): boolean {
  return requests.drAutoSync !== undefined && down.every(({ role }) => role !== 'tikv');
}

/** TiDB Operator 2 would give a TiKV Pod 18 hours to end. It evicts the leaders within this time. */
const gracePeriodFlag = '--grace-period=600';

/** TiUP would wait 2 minutes for a node, and then leave the other roles stopped. A large store takes longer. */
const startTimeoutFlag = '--wait-timeout 900';

const idsOf = (nodes: readonly NamedNode[]) => nodes.map(({ id }) => id);
const storesOf = ({ nodes }: PlannedStop) => nodes.filter(({ holdsRegions }) => holdsRegions);
const membersOf = ({ nodes }: PlannedStop) => nodes.filter(({ role }) => role === 'pd');

/**
 * Returns true if the commands evict the leaders. TiDB Operator 2 does that when a Pod is deleted, and removes any
 * other eviction (pkg/controllers/tikv/tasks/evict_leader.go). TiFlash has no leaders, but its eviction tells the next
 * wave's check that it has not caught up.
 */
export function evictsLeaders({ operator }: ClusterAccess, stop: PlannedStop): boolean {
  return operator !== 'v2' && !stop.isOutage && storesOf(stop).length > 0;
}

/** Returns the commands that check the running cluster, move the leaders away, and stop the nodes. */
export function checkAndStop(access: ClusterAccess, stop: PlannedStop): string[] {
  const { nodes, drained, pinsLeaders, awaitsSync, isOutage } = stop;
  if (isOutage) return stopCommands(access, stop);
  const members = membersOf(stop);
  const drainedWord = shellWord([...new Set(drained?.values())].join(','));
  const check = [
    `within 2 may_stop "$servers" "$members" "$stores"${access.platform === 'kubernetes' ? ` ${drainedWord}` : ''}`,
    ...(awaitsSync ? ['dr_in_sync'] : []),
  ];
  return [
    `servers=${idsWord(access, nodes)}`,
    `members=${pdNamesWord(access, members)} stores=${pdNamesWord(access, storesOf(stop))}`,
    ...check,
    // The eviction can take many minutes, so the check is repeated.
    ...(evictsLeaders(access, stop)
      ? [`evict_leaders ${pinsLeaders ? 'some' : 'all'} "$stores"`, ...check]
      : []),
    // A new leader of PD knows less about the stores at first, so it moves after the last check.
    ...(members.length > 0 ? ['within 2 move_pd_leader "$members"'] : []),
    ...stopCommands(access, stop),
  ];
}

/**
 * Returns the commands that only stop the nodes. PD stops first, because a member with a higher `leader_priority` takes
 * the leadership back within a minute. TiUP gets `--yes`, because the check would grow stale during its question.
 */
function stopCommands(access: ClusterAccess, stop: PlannedStop): string[] {
  const groups = [membersOf(stop), stop.nodes.filter(({ role }) => role !== 'pd')];
  if (access.platform === 'tiup')
    return groups.flatMap((nodes) =>
      nodes.length === 0 ? [] : tiupCommand(access, 'stop', `${nodesFlag(idsOf(nodes))} --yes`),
    );
  const flags = `${access.operator === 'v2' ? `${gracePeriodFlag} ` : ''}--timeout=20m`;
  const ordered = { ...stop, nodes: groups.flat() };
  const restarted = idsOf(ordered.nodes).filter((id) => !stop.drained?.has(id));
  return [
    // TiDB writes its slow log to an emptyDir volume, which a drain would refuse to delete.
    ...nodeCommands(access, ordered, 'drain', ` --ignore-daemonsets --delete-emptydir-data ${flags}`),
    ...podCommands(access, 'delete pod', restarted, flags),
  ];
}

/** Returns one kubectl command for the drained Nodes of each Kubernetes cluster. */
function nodeCommands(
  access: ClusterAccess,
  { nodes, drained }: PlannedStop,
  verb: string,
  flags = '',
): string[] {
  const pods = idsOf(nodes).filter((id) => drained?.has(id));
  return [...groupBy(pods, (id) => accessForPod(access, id).context ?? '')].map(([context, ids]) => {
    const names = [...new Set(ids.map((id) => shellWord(drained?.get(id) ?? '')))];
    return `kubectl ${verb} ${context && `--context ${wordOrVariable(context, '')} `}${names.join(' ')}${flags}`;
  });
}

/** Returns a command that fails unless the stores of an earlier stop have caught up. */
export function expectCaughtUp(access: ClusterAccess, stop: PlannedStop): string[] {
  return storesOf(stop).length === 0 ? [] : [`within 2 caught_up ${pdNamesWord(access, storesOf(stop))}`];
}

/**
 * Returns the commands that start the nodes, wait until they have caught up, and let the leaders return. TiUP itself
 * waits until TiFlash reports `Running` (pkg/cluster/spec/tiflash.go).
 */
export function startAndWait(access: ClusterAccess, stop: PlannedStop): string[] {
  const stores = pdNamesWord(access, storesOf(stop));
  return [
    ...(access.platform === 'tiup'
      ? [tiupCommand(access, 'start', `${nodesFlag(idsOf(stop.nodes))} ${startTimeoutFlag}`)]
      : nodeCommands(access, stop, 'uncordon')),
    `until_caught_up ${stores}`,
    `within 10 servers_up ''${access.platform === 'kubernetes' ? " ''" : ''}`,
    ...(stop.awaitsSync ? ['within 60 dr_in_sync'] : []),
    // This line uses no variable of the step, so that it also works alone.
    ...(evictsLeaders(access, stop) ? [`own_evictions ${stores} ${pdCommand('scheduler remove')}`] : []),
  ];
}
