/** Provides the actions that stop and start processes. Source: pingcap/tiup pkg/cluster/operation/action.go. */

import { majority } from '../../base/facts/majority';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import type { Node } from '../../model/description/nodes';
import type { Action, ActionResult, ClusterAccess, ClusterState, RecoveryProgress } from './action';
import { withRevived } from './action';
import { podCommands, showPods } from './kubectl';
import { splitHostPort } from './mysql';
import { checkAndStop, type PlannedStop, startAndWait } from './planned-stop/stop';
import { chained, shellWord } from './shell';
import { nodesFlag, tiupCommand } from './tiup';

const messages = {
  dead: tr('TiUP cannot reach {node}.'),
  noPd: tr('{node} does not start without a working PD.'),
};

export type NodeName = Pick<Node, 'id' | 'role'>;

export function idsOf(nodes: readonly NodeName[]): string[] {
  return nodes.map(({ id }) => id);
}

/**
 * Returns the state with some fields of `recovery` replaced. `recovery` records how far the recovery from an outage
 * has got, such as the nodes that it has stopped.
 */
export function withRecovery(state: ClusterState, changes: RecoveryProgress): ClusterState {
  return { ...state, recovery: { ...state.recovery, ...changes } };
}

export function isRunning({ dead, recovery }: ClusterState, id: string): boolean {
  return !dead.has(id) && !recovery?.stopped?.includes(id);
}

/** Returns true if a majority of PD's members is running and no recovery of PD is unfinished. */
export function pdServes(state: ClusterState): boolean {
  // `pdNeeds` is the step that PD still needs before TiKV may use it, such as `pd-recover`.
  const { pdMembers = idsOf(state.described.nodes.filter(({ role }) => role === 'pd')), pdNeeds } =
    state.recovery ?? {};
  return (
    pdNeeds === undefined &&
    pdMembers.filter((id) => isRunning(state, id)).length >= majority(pdMembers.length)
  );
}

/** Returns a refusal if one of the nodes is dead. */
function refusalIfDead({ dead }: ClusterState, nodes: readonly NodeName[]): ActionResult | undefined {
  const node = idsOf(nodes).find((id) => dead.has(id));
  return node === undefined ? undefined : { refusal: message(messages.dead, { node }) };
}

export function stopNodes(nodes: readonly NodeName[]): Action {
  return {
    commands: (access) => [tiupCommand(access, 'stop', nodesFlag(idsOf(nodes)))],
    apply: (state) =>
      refusalIfDead(state, nodes) ?? {
        state: withRecovery(state, { stopped: [...(state.recovery?.stopped ?? []), ...idsOf(nodes)] }),
      },
    undo: () => [startNodes(nodes)],
  };
}

/**
 * Returns an action that starts nodes. The command names the nodes, because a start of the whole cluster ends at the
 * first machine that TiUP cannot reach. On Kubernetes the Pods are deleted, so that they are recreated.
 */
export function startNodes(nodes: readonly NodeName[]): Action {
  const ids = idsOf(nodes);
  const withoutStarted = (nodeIds: readonly string[] = []) => nodeIds.filter((id) => !ids.includes(id));
  return {
    commands: (access) =>
      access.platform === 'tiup'
        ? [tiupCommand(access, 'start', nodesFlag(ids))]
        : podCommands(access, 'delete pod', ids),
    apply: (state) => {
      const { stopped, unregistered } = state.recovery ?? {};
      const after = withRecovery(state, {
        stopped: withoutStarted(stopped),
        unregistered: withoutStarted(unregistered),
      });
      // Every role but PD needs a working PD to start.
      const nodeWithoutPd = pdServes(after) ? undefined : nodes.find(({ role }) => role !== 'pd');
      if (nodeWithoutPd !== undefined) return { refusal: message(messages.noPd, { node: nodeWithoutPd.id }) };
      return refusalIfDead(state, nodes) ?? { state: after };
    },
    undo: () => [stopNodes(nodes)],
  };
}

/**
 * Returns an action that stops the nodes of one machine for work on it, and starts them again. `work` and `undoingWork`
 * become a comment between the two commands.
 */
export function stopForWork(stop: PlannedStop, work: string, undoingWork: string): Action {
  return {
    commands: (access) => [
      chained(checkAndStop(access, stop)),
      `# ${work}`,
      chained(startAndWait(access, stop)),
    ],
    apply: (state) => refusalIfDead(state, stop.nodes) ?? { state },
    undo: () => [stopForWork(stop, undoingWork, work)],
  };
}

/** The maximum number of addresses in one command. A longer list is unreadable. */
const maxListedNodes = 12;

/**
 * Returns an action that starts nodes whose machines are back. Kubernetes restarts Pods by itself, so on Kubernetes the
 * commands only show why a Pod is down. `forgotten` has the stores that TiUP no longer lists after a forced scale-in.
 * TiUP would report success without starting them, so they are started through their systemd units.
 */
export function bringBack(ids: readonly string[], forgotten: readonly string[] = []): Action {
  const idsKnownToTiup = ids.filter((id) => !forgotten.includes(id));
  const systemdStartCommand = (id: string, { sshLogin: { user, identityFile } = {} }: ClusterAccess) => {
    const { host, port } = splitHostPort(id);
    const login =
      (identityFile === undefined ? '' : `-i ${identityFile} `) +
      shellWord(user === undefined ? host : `${user}@${host}`);
    return `ssh -n ${login} sudo systemctl start tikv-${shellWord(port)}`;
  };
  return {
    commands: (access) => {
      if (access.platform === 'kubernetes') {
        // TiDB Operator v2 generates the suffix of a Pod's name, so the Pods' names are unknown.
        const podsToDescribe =
          access.operator === 'v2' || ids.length > maxListedNodes
            ? []
            : ids.filter((id) => !access.podVariables?.has(id));
        return [showNodes(access), ...podCommands(access, 'describe pod', podsToDescribe)];
      }
      const start = tiupCommand(
        access,
        'start',
        idsKnownToTiup.length > maxListedNodes ? '' : nodesFlag(idsKnownToTiup),
      );
      return [
        ...(idsKnownToTiup.length === 0 ? [] : [start]),
        ...ids.filter((id) => !idsKnownToTiup.includes(id)).map((id) => systemdStartCommand(id, access)),
      ];
    },
    apply: (state) => ({ state: withRevived(state, ids) }),
    undo: ({ described }) => [stopNodes(described.nodes.filter(({ id }) => idsKnownToTiup.includes(id)))],
  };
}

/** Returns the command that lists the nodes with their states. */
export function showNodes(access: ClusterAccess, role?: string): string {
  if (access.platform === 'kubernetes') return showPods(access);
  return tiupCommand(access, 'display', role === undefined ? '' : `-R ${role}`);
}

/** Returns the `undo` function for an action that cannot be undone. */
export function irreversible(loss: Template): () => { readonly destroys: Message } {
  return () => ({ destroys: message(loss) });
}
