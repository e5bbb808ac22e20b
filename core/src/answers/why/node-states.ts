/**
 * Lists the nodes that are not Up, and says what each state means and what to do about it.
 * Sources: tikv/pd, pkg/core/store.go and `checkStores`; pingcap/tiup, `checkStoreStatus`; Kubernetes, "Pod Lifecycle".
 */

import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { roleName } from '../../base/facts/roles';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import { paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { printNumber } from '../../base/units/print';
import { absentStores, isAssumedLeaving, isTombstone } from '../../input/cluster/as-running';
import type { Instance } from '../../input/cluster/cluster';
import type { RunningStoreState } from '../../input/cluster/running';
import { type VolumeKind, volumeKindsByPod } from '../../input/formats/operator/volume-kind';
import { absentNodes, isCountedEmpty, outOfService } from '../../model/description/absent-nodes';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';
import type { NextStep } from '../../model/results/next-step';
import type { NodeNotUp, NodeStateName, NodeStateResult } from '../../model/results/why-result';
import type { ClusterAccess, Command } from '../actions/action';
import { kubectl, patchObject, podCommands, workloadOf } from '../actions/kubectl';
import { pdCommand } from '../actions/pd-ctl';
import { bringBack, showNodes } from '../actions/processes';
import { prune } from '../actions/tiup';
import { commandTargetOf } from '../diagnosis/advice/command-target';
import { commandsWithSetup } from '../diagnosis/advice/next-steps';

interface Step {
  readonly title: Template;
  readonly isVital?: true;
  readonly commands: (nodes: readonly NodeNotUp[], access: ClusterAccess) => Command[];
}

interface State {
  /** The headline for one node, and for several. */
  readonly headlines: readonly [Template, Template];
  readonly meaning: Template;
  readonly step: Step;
}

const addressesOf = (nodes: readonly NodeNotUp[]) => nodes.map(({ address }) => address);

const restart: Step = {
  title: tr('Bring back {nodes}. If a node does not start, its log says why.'),
  commands: (nodes, access) => [
    bringBack(addressesOf(nodes)),
    // TiDB Operator v2 generates the names of its Pods.
    ...nodes
      .filter(({ state }) => state === 'CrashLoopBackOff' && access.operator !== 'v2')
      .slice(0, 1)
      .flatMap(({ address, role }) => podCommands(access, 'logs', [address], `-c ${role} --previous`)),
  ],
};

const down = {
  headlines: [tr('{role} {nodes} is down'), tr('{count} {role} nodes are down')],
  step: restart,
} as const;
const leaving = [
  tr('{role} {nodes} has not left yet'),
  tr('{count} {role} nodes have not left yet'),
] as const;
const left = [tr('Store {nodes} has left the cluster'), tr('{count} stores have left the cluster')] as const;
const added = [
  tr('A failover has added {role} {nodes}'),
  tr('A failover has added {count} {role} Pods'),
] as const;

/** The worst states come first. */
const states: Readonly<Record<NodeStateName, State>> = {
  'no-tidb': {
    ...down,
    headlines: [
      tr('The only TiDB is down, so no SQL is served'),
      tr('Every TiDB is down, so no SQL is served'),
    ],
    meaning: tr('Applications cannot connect. TiDB holds no data, so this loses none.'),
  },
  'pd-down': { ...down, meaning: tr('PD works only while a majority of its members is up.') },
  'store-down': {
    ...down,
    meaning: tr(
      'The store does not answer. After max-store-down-time, PD rebuilds its replicas where it can.',
    ),
  },
  disconnected: {
    headlines: [tr('{role} {nodes} is disconnected'), tr('{count} {role} nodes are disconnected')],
    meaning: tr(
      'PD has had no heartbeat for over 20 s. It places nothing there, and replaces the replicas only after max-store-down-time.',
    ),
    step: restart,
  },
  'leaving-down': {
    ...down,
    meaning: tr(
      'The store is being removed, and sends no heartbeats. Its replicas count as failed. Its address stays taken until it is a Tombstone, so a new store needs another address or port.',
    ),
  },
  'server-down': { ...down, meaning: tr('Such a node serves no requests. It holds no Regions.') },
  'unknown-to-pd': {
    headlines: [tr('PD does not know {role} {nodes}'), tr('PD does not know {count} {role} nodes')],
    meaning: tr(
      'PD moves no data to a node that it does not know. Such a node either never joined the cluster or was removed.',
    ),
    step: {
      ...restart,
      title: tr(
        'Unless you scaled in {nodes}, start each node and read its log. Check that the node can reach PD, and that its data directory does not belong to another cluster.',
      ),
    },
  },
  // In tikv/pd#4953, only `region store` listed the Regions that kept such stores Offline.
  'leaving-empty': {
    headlines: leaving,
    meaning: tr(
      'The store is being removed and is empty, so PD should soon make it a Tombstone. If it stays Offline, it may still hold Regions without a leader, which `region_count` leaves out.',
    ),
    step: {
      title: tr('List the Regions that remain on {nodes}, and ask again with that output too.'),
      commands: (nodes) => nodes.map(({ id }) => pdCommand(`region store ${id}`)),
    },
  },
  leaving: {
    headlines: leaving,
    meaning: tr(
      'The store is being removed. It becomes a Tombstone when PD has moved all its replicas away.',
    ),
    step: {
      title: tr(
        'Keep {nodes} running until the state is Tombstone. Check in ten minutes that `region_count` has fallen.',
      ),
      commands: () => [pdCommand('store')],
      isVital: true,
    },
  },
  'down-empty': { ...down, meaning: tr('The store does not answer, and PD has nothing left to rebuild.') },
  'failover-kept': {
    headlines: added,
    meaning: tr(
      'TiDB Operator adds a Pod for each entry of `failureStores` in the status, and keeps it after the failed store is back.',
    ),
    step: {
      title: tr(
        'To scale in {nodes}, set recoverFailover once all stores are Up. First check that the other stores have room, and are spread evenly over the zones.',
      ),
      commands: ([node], access) => {
        const role = node?.role ?? 'tikv';
        return [
          patchObject(workloadOf(access, role).object, { spec: { [role]: { recoverFailover: true } } }),
        ];
      },
    },
  },
  failover: {
    headlines: added,
    meaning: tr('TiDB Operator scales such a Pod in once all the original Pods are healthy.'),
    step: {
      title: tr('If {nodes} does not go away, look for a Pod that is not ready.'),
      commands: (_, access) => [showNodes(access)],
    },
  },
  'monitoring-down': {
    ...down,
    meaning: tr('The database is not affected, but metrics or alerts are missing.'),
  },
  tombstone: {
    headlines: left,
    meaning: tr('The removal is done. The store holds no replicas, and cannot join again with its old data.'),
    step: {
      title: tr('Clean up what is left of {nodes}.'),
      commands: (_, access) => [access.platform === 'tiup' ? prune() : showNodes(access)],
    },
  },
  'tombstone-record': {
    headlines: left,
    meaning: tr('The removal is done, and PD only keeps a record of the store.'),
    step: {
      // TiUP finds the nodes to prune by these records.
      title: tr(
        'If you no longer need PD’s record of {nodes}, remove it. With TiUP, prune the cluster first.',
      ),
      commands: () => [pdCommand('store remove-tombstone')],
    },
  },
};

/** The meanings of the words in the column STATUS of `kubectl get pod`. */
const podMeanings: readonly (readonly [RegExp, Template])[] = [
  [/^Pending$/, tr('The Pod waits for a Kubernetes Node or for a volume.')],
  [/Image/, tr('Kubernetes cannot pull the image of the Pod.')],
  [/OOMKilled/, tr('A container of the Pod ran out of memory.')],
  [/CrashLoop|^(?:Init:)?Error$/, tr('A container of the Pod fails, and Kubernetes keeps restarting it.')],
  [/^Init:|Creating|Initializing/, tr('The Pod is still starting.')],
  [/^NotReady/, tr('The Pod runs, but a container is not ready.')],
  [/^Terminating/, tr('The Pod is being deleted. If that lasts, its Kubernetes Node may be down.')],
  [/^Evicted/, tr('The Kubernetes Node ran short of memory or disk space, and evicted the Pod.')],
];

/** Why a Pod with such a volume is likely Pending, and what to do first. Source: pingcap/tidb-operator#5644. */
const boundVolumes: Partial<Record<VolumeKind, { readonly meaning: Template; readonly title: Template }>> = {
  zonal: {
    meaning: tr(
      'The Pod’s volume is bound to one zone, so the likely cause is that no Node there can take the Pod.',
    ),
    title: tr('Find the zone of the volume of {nodes}. If no Node there has room, add one in that zone.'),
  },
  local: {
    meaning: tr(
      'The Pod’s volume is bound to one Node, so the likely cause is that this Node is gone or cannot take the Pod.',
    ),
    title: tr('Find the Node of the volume of {nodes}, and bring it back or make room on it.'),
  },
};

const volumePlaces =
  'pv -o custom-columns=CLAIM:.spec.claimRef.name,PLACE:.spec.nodeAffinity.required.nodeSelectorTerms';

const messages = {
  one: tr('{role} {nodes} has the state {state}.'),
  several: tr('{role} {nodes} have the state {state}.'),
  counted: tr('{address} ({count} Regions)'),
  store: tr('Store'),
  notListed: tr('{role} {nodes} cannot be found in the list of stores.'),
};

const monitoringRoles: readonly string[] = ['monitoring', 'grafana', 'alertmanager'];

/** A text names so many nodes of one state, and counts the rest. */
const maxNamedNodes = 12;

/** The nodes of one role that are in the same state. */
export interface NodesInState {
  readonly result: Unrendered<NodeStateResult>;
  /** Wordings of the headline, longest first. */
  readonly headlines: readonly Message[];
  readonly step: Unrendered<NextStep>;
  /** The step that tests the likely cause, if the files point to one. */
  readonly lead?: Unrendered<NextStep>;
}

type Entry = NodeNotUp & { readonly what: NodeStateName };

/** Returns the nodes that the input shows as not Up, the worst first. With `only`, it returns that node alone. */
export function nodesNotUp(described: Description, only?: string): NodesInState[] {
  const entries = entriesOf(described).filter(({ address }) => only === undefined || address === only);
  const groups = groupBy(entries, ({ what, role, state }) => `${what} ${role} ${state}`);
  const volumes = volumeKindsByPod(described.source.cluster);
  const bindingOf = ({ state, address }: Entry) =>
    state === 'Pending' ? boundVolumes[volumes.get(address) ?? 'none'] : undefined;
  const explained = new Set<Template>();
  return [...groups.values()].map((group) => {
    const [{ what, role, state, address }] = group;
    const { headlines, meaning: usual, step } = states[what];
    const nodes = group.map(({ what: _, ...node }) => node);
    const access = commandTargetOf(described, []);
    // Pods can be down with different words, and the headline counts them all.
    const count = entries.filter((entry) => entry.what === what && entry.role === role).length;
    const args = { count, role: role === undefined ? message(messages.store) : roleName(role) };
    const listing = message(
      state === undefined ? messages.notListed : nodes.length === 1 ? messages.one : messages.several,
      {
        ...args,
        nodes: abbreviatedList(nodes.map(nameWithCount), maxNamedNodes),
        state: state ?? '',
      },
    );
    const binding = bindingOf(group[0]);
    const bound = addressesOf(entries.filter((entry) => bindingOf(entry) === binding));
    const meaning = message(
      binding?.meaning ?? podMeanings.find(([word]) => word.test(state ?? ''))?.[1] ?? usual,
    );
    const isNew = !explained.has(meaning.template);
    explained.add(meaning.template);
    return {
      result: { what, nodes, text: paragraph([listing, meaning]), listing, ...(isNew && { meaning }) },
      headlines: [address, address.replace(/\..*/, '')].map((name) =>
        message(headlines[count === 1 ? 0 : 1], { ...args, nodes: name }),
      ),
      step: {
        title: message(step.title, { nodes: abbreviatedList(addressesOf(nodes), 3) }),
        ...commandsWithSetup(step.commands(nodes, access), access),
        nodes: addressesOf(nodes),
        ...(step.isVital && { isVital: true }),
      },
      ...(binding && {
        lead: {
          title: message(binding.title, { nodes: abbreviatedList(bound, 3) }),
          ...commandsWithSetup(
            [
              kubectl(access, 'get', volumePlaces),
              kubectl(access, 'get', 'nodes -L topology.kubernetes.io/zone'),
            ],
            access,
          ),
          nodes: bound,
        },
      }),
    };
  });
}

function nameWithCount({ address, regions }: NodeNotUp): Message | string {
  return regions === undefined
    ? address
    : message(messages.counted, { address, count: printNumber(regions) });
}

const entriesOf = remembered((described: Description): readonly Entry[] => {
  const instances = new Map(described.source.cluster.instances.map((instance) => [instance.id, instance]));
  const order = Object.keys(states);
  return [
    ...outOfService(described).flatMap((node) => memberEntry(described, node, instances.get(node.id)) ?? []),
    ...outsiderEntries(described),
    ...failoverEntries(described),
  ].sort((a, b) => order.indexOf(a.what) - order.indexOf(b.what));
});

/** Describes a node that is down or leaving. A PD member that only a dump lists has no `instance`. */
function memberEntry(described: Description, node: Node, instance: Instance | undefined): Entry | undefined {
  const { id: address, role } = node;
  const files = described.source.cluster;
  const shown = files.shown?.states.get(address);
  const store = described.stores.find((one) => one.node === node);
  if (instance === undefined || store === undefined)
    return { what: serverState(described, node), address, role, state: shown?.word ?? 'Down' };
  if (isAssumedLeaving(files, instance)) return undefined;
  const { state } = store;
  const listed = files.running?.storeOf.get(instance);
  return {
    what: storeState(state, isCountedEmpty(described, store), absentNodes(described).silent.has(node)),
    address,
    role,
    state: shown?.state === state ? shown.word : state,
    ...(listed && { id: listed.id }),
    ...(listed?.regions !== undefined && { regions: listed.regions }),
  };
}

function serverState({ nodes }: Description, { role }: Node): NodeStateName {
  if (role === 'pd') return 'pd-down';
  if (role === 'tidb' && nodes.every((node) => node.role !== role || node.isDown)) return 'no-tidb';
  return monitoringRoles.includes(role) ? 'monitoring-down' : 'server-down';
}

function storeState(state: RunningStoreState, isEmpty: boolean, isSilent: boolean): NodeStateName {
  if (state === 'Offline') return isEmpty ? 'leaving-empty' : isSilent ? 'leaving-down' : 'leaving';
  if (state === 'Disconnected') return 'disconnected';
  return isEmpty ? 'down-empty' : 'store-down';
}

/** Describes the Pods that TiDB Operator has added for failed ones. */
function failoverEntries({ source }: Description): Entry[] {
  return (source.cluster.kubernetes?.podSets ?? []).flatMap(({ role, failover }) => {
    const what = failover?.stays ? 'failover-kept' : 'failover';
    return (failover?.added ?? []).map((address): Entry => ({ what, address, role, state: 'failover' }));
  });
}

/** Describes the stores that have left or never joined. The description has no node for them. */
function outsiderEntries({ source: { cluster } }: Description): Entry[] {
  const { running, shown } = cluster;
  const inFiles = [...absentStores(cluster)].map((instance): Entry => {
    const { id: address, role } = instance;
    const [id, state] = [running?.storeOf.get(instance)?.id, shown?.states.get(address)?.word];
    return isTombstone(cluster, instance)
      ? { what: 'tombstone', address, role, state: 'Tombstone', ...(id !== undefined && { id }) }
      : { what: 'unknown-to-pd', address, role, ...(state !== undefined && { state }) };
  });
  // A new store may have taken the address of a removed one.
  const named = new Set([...(running?.storeOf.values() ?? [])].map(({ address }) => address));
  const unpruned = (shown?.tombstones ?? []).filter((address) => !named.has(address));
  const records = (running?.state.stores ?? running?.state.singleStores ?? []).filter(
    ({ state, address }) => state === 'Tombstone' && !named.has(address) && !unpruned.includes(address),
  );
  return [
    ...inFiles,
    ...unpruned.map((address): Entry => ({ what: 'tombstone', address, state: 'Tombstone' })),
    ...records.map(({ address, id, isTiFlash }): Entry => {
      return {
        what: 'tombstone-record',
        address,
        role: isTiFlash ? 'tiflash' : 'tikv',
        state: 'Tombstone',
        id,
      };
    }),
  ];
}
