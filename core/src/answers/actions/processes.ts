/** Provides the actions that stop and start processes. Source: pingcap/tiup pkg/cluster/operation/action.go. */

import { majority } from '../../base/facts/majority';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import type { Node } from '../../model/description/nodes';
import type { Access, Action, Applied, ClusterState, Recovery } from './action';
import { withRevived } from './action';
import { podCommands, showPods } from './kubectl';
import { partsOf } from './mysql';
import { shellWord } from './shell';
import { nodesFlag, tiupCommand } from './tiup';

const messages = {
  dead: tr('TiUP cannot reach {node}.'),
  noPd: tr('{node} does not start without a working PD.'),
};

export type NodeName = Pick<Node, 'id' | 'role'>;

export function idsOf(nodes: readonly NodeName[]): string[] {
  return nodes.map(({ id }) => id);
}

export function withRecovery(state: ClusterState, part: Recovery): ClusterState {
  return { ...state, recovery: { ...state.recovery, ...part } };
}

export function isRunning({ dead, recovery }: ClusterState, id: string): boolean {
  return !dead.has(id) && !recovery?.stopped?.includes(id);
}

/** Returns true if a majority of PD's members is running and no recovery of PD is unfinished. */
export function pdServes(state: ClusterState): boolean {
  const { pdMembers = idsOf(state.cluster.nodes.filter(({ role }) => role === 'pd')), pdNeeds } =
    state.recovery ?? {};
  return (
    pdNeeds === undefined &&
    pdMembers.filter((id) => isRunning(state, id)).length >= majority(pdMembers.length)
  );
}

function unreachable({ dead }: ClusterState, nodes: readonly NodeName[]): Applied | undefined {
  const node = idsOf(nodes).find((id) => dead.has(id));
  return node === undefined ? undefined : { refusal: message(messages.dead, { node }) };
}

export function stopNodes(nodes: readonly NodeName[]): Action {
  return {
    commands: (access) => [tiupCommand(access, 'stop', nodesFlag(idsOf(nodes)))],
    apply: (state) =>
      unreachable(state, nodes) ?? {
        state: withRecovery(state, { stopped: [...(state.recovery?.stopped ?? []), ...idsOf(nodes)] }),
      },
    undo: () => [startNodes(nodes)],
  };
}

/**
 * Returns an action that starts nodes. The command lists the nodes, because TiUP stops at the first machine that it
 * cannot reach. On Kubernetes the Pods are recreated.
 */
export function startNodes(nodes: readonly NodeName[]): Action {
  const ids = idsOf(nodes);
  const without = (some: readonly string[] = []) => some.filter((id) => !ids.includes(id));
  return {
    commands: (access) =>
      access.platform === 'tiup'
        ? [tiupCommand(access, 'start', nodesFlag(ids))]
        : podCommands(access, 'delete pod', ids),
    apply: (state) => {
      const { stopped, unregistered } = state.recovery ?? {};
      const after = withRecovery(state, { stopped: without(stopped), unregistered: without(unregistered) });
      const client = pdServes(after) ? undefined : nodes.find(({ role }) => role !== 'pd');
      if (client !== undefined) return { refusal: message(messages.noPd, { node: client.id }) };
      return unreachable(state, nodes) ?? { state: after };
    },
    undo: () => [stopNodes(nodes)],
  };
}

/** The maximum number of addresses in one command. A longer list is unreadable. */
const listedMost = 12;

/**
 * Returns an action that starts nodes whose machines are back. Kubernetes restarts Pods by itself, so there the
 * commands only show why a Pod is down. TiUP reports success without starting a node that it no longer lists, so the
 * nodes in `forgotten` are started through their systemd units.
 */
export function bringBack(ids: readonly string[], forgotten: readonly string[] = []): Action {
  const known = ids.filter((id) => !forgotten.includes(id));
  const byUnit = (id: string) => {
    const { host, port } = partsOf(id);
    return `ssh -n ${shellWord(host)} sudo systemctl start tikv-${shellWord(port)}`;
  };
  return {
    commands: (access) => {
      if (access.platform === 'kubernetes') {
        // TiDB Operator v2 generates the suffix of a Pod's name, so the files do not have the names.
        const named = access.operator === 'v2' || ids.length > listedMost ? [] : ids;
        return [showNodes(access), ...podCommands(access, 'describe pod', named)];
      }
      const start = tiupCommand(access, 'start', known.length > listedMost ? '' : nodesFlag(known));
      return [...(known.length === 0 ? [] : [start]), ...ids.filter((id) => !known.includes(id)).map(byUnit)];
    },
    apply: (state) => ({ state: withRevived(state, ids) }),
    undo: ({ cluster }) => [stopNodes(cluster.nodes.filter(({ id }) => known.includes(id)))],
  };
}

/** Returns the command that lists the nodes with their states. */
export function showNodes(access: Access, role?: string): string {
  if (access.platform === 'kubernetes') return showPods(access);
  return tiupCommand(access, 'display', role === undefined ? '' : `-R ${role}`);
}

/** Returns the `undo` function for an action that cannot be undone. */
export function destroys(loss: Template): () => { readonly destroys: Message } {
  return () => ({ destroys: message(loss) });
}
