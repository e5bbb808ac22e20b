/** Provides the actions of `tiup cluster`. Source: pingcap/tiup, `components/cluster/command` and `pkg/cluster/manager`. */

import { groupBy } from '../../base/collections/maps';
import { once } from '../../base/collections/remembered';
import type { Role } from '../../base/facts/roles';
import { message, type Template, tr } from '../../base/messages/message';
import { sanitizeLine } from '../../base/messages/sanitize';
import type { StoreLabel } from '../../engines/placement/model/store';
import { labelValue } from '../../engines/placement/store/label';
import type { Instance } from '../../input/cluster/cluster';
import { storeAddressOf } from '../../input/formats/pd/match';
import { type DescribedStore, storeLabels } from '../../model/description/stores';
import { withFigures } from '../../model/description/with-stores';
import {
  type Action,
  type ActionResult,
  type ClusterAccess,
  type ClusterState,
  readOnly,
  withEntry,
  withRevived,
} from './action';
import { editedLines } from './edited-lines';
import { checkEncryptedStart, noWayBack, rollbackStateWithKeys } from './encryption/starts';
import { cancelRemoval, expectStores } from './pd-ctl';
import { deleteLabel, type NodeStore, withReportedLabels } from './pd-labels';
import { type Secrets, SecretVariables } from './secret-variables';
import { hostPort, shellWord, wordOrVariable } from './shell';
import { type StoredTopology, withoutServers, withServers } from './stored-topology';

const messages = {
  dead: tr(
    '{node} is down. TiUP must reach every machine before it restarts anything, whatever -R or -N say.',
  ),
  unhealthy: tr('PD accepts no new member while the member {node} is down.'),
  taken: tr('TiUP still has a node {node}.'),
  pruned: tr('The data directories of the pruned nodes are deleted.'),
  tombstone: tr(
    'PD can cancel the removal of a store only while it is Offline, and not once it is Tombstone.',
  ),
  unreachable: tr('TiUP cannot deploy {node} again while its machine does not answer.'),
  upgraded: tr('TiDB has no downgrade.'),
};

/** What a scale-in destroys for good, by role. No other node has this data. */
const dataLossByRole: Partial<Record<Role, { readonly of: string; readonly text: Template }>> = {
  monitoring: {
    of: 'Prometheus',
    text: tr('Prometheus’s history is deleted. Copy its data directory first.'),
  },
  grafana: { of: 'Grafana', text: tr('Grafana’s own dashboards and users are deleted. Export them first.') },
  alertmanager: { of: 'Alertmanager', text: tr('Alertmanager’s silences on this node are deleted.') },
  pump: { of: 'Pump', text: tr('The binlogs on this Pump are lost. Let Drainer read them first.') },
  drainer: { of: 'Drainer', text: tr('This Drainer’s replication ends. Note its checkpoint first.') },
};

/**
 * The roles that are drained in a scale-in. TiUP stops such a node only once it is Tombstone and the user runs `prune`.
 */
export const drainedRoles: readonly Role[] = ['tikv', 'tiflash', 'pump', 'drainer'];

export function tiupCommand({ cluster }: ClusterAccess, verb: string, rest = ''): string {
  return `tiup cluster ${verb} ${wordOrVariable('CLUSTER', cluster)} ${rest}`.trim();
}

export function nodesFlag(ids: readonly string[]): string {
  return `-N ${shellWord(ids.map(hostPort).join(','))}`;
}

/**
 * One edited line of the topology. `owner` names the map that has the key, such as `global`. An undefined `value`
 * deletes the key.
 */
export interface TopologyEdit {
  readonly owner: string;
  readonly key: string;
  readonly value: string | undefined;
}

export function withTopologyEdits(state: ClusterState, edits: readonly TopologyEdit[]): ClusterState {
  const maps = new Map(state.topology.maps);
  for (const { owner, key, value } of edits)
    maps.set(owner, withEntry(maps.get(owner) ?? new Map(), key, value));
  return { ...state, topology: { ...state.topology, maps } };
}

function editsBetween(from: StoredTopology, to: StoredTopology): TopologyEdit[] {
  return [...new Set([...from.maps.keys(), ...to.maps.keys()])].flatMap((owner) => {
    const [oldValues, newValues] = [from.maps.get(owner), to.maps.get(owner)];
    return [...new Set([...(oldValues?.keys() ?? []), ...(newValues?.keys() ?? [])])]
      .filter((key) => oldValues?.get(key) !== newValues?.get(key))
      .map((key) => ({ owner, key, value: newValues?.get(key) }));
  });
}

/** Returns a refusal if a node of the topology is down, for commands that must reach every machine. */
export function refusalIfAnyNodeDead({ dead, topology }: ClusterState): ActionResult | undefined {
  const node = [...dead].find((id) => topology.servers.has(id));
  return node === undefined ? undefined : { refusal: message(messages.dead, { node }) };
}

/** A rolling restart, with its flags (`-R tikv` or `-N …`) and the labels that the stores report when they start. */
export interface Reload {
  readonly flags: string;
  /** The ids of the nodes that the flags select. */
  readonly nodes: readonly string[];
  readonly labels: ReadonlyMap<string, readonly StoreLabel[]>;
}

/**
 * Returns an action that runs `edit-config` on the topology of `start`, and then the optional `reload`. The lines to
 * change are comments above the command, because the editor would take any line that is pasted after it.
 */
export function editTopology(start: ClusterState, edits: readonly TopologyEdit[], reload?: Reload): Action {
  const comments = once(() => {
    const edited = withTopologyEdits(start, edits).topology;
    return [...new Set(edits.map(({ owner }) => owner))]
      .flatMap((owner) => editedLines(owner, start.topology, edited))
      .map((line) => `#   ${sanitizeLine(line)}`);
  });
  // `checkEncryptedStart` refuses an edit after which a node could not start on its encrypted data. Its last argument
  // says which nodes restart.
  const apply: Action['apply'] = (state) =>
    reload === undefined
      ? checkEncryptedStart(state, withTopologyEdits(state, edits), () => false)
      : (refusalIfAnyNodeDead(state) ??
        checkEncryptedStart(state, withReportedLabels(withTopologyEdits(state, edits), reload.labels), (id) =>
          reload.nodes.includes(id),
        ));
  return {
    commands: (access) => [
      ...(comments().length === 0 ? [] : [[...comments(), tiupCommand(access, 'edit-config')].join('\n')]),
      ...(reload === undefined ? [] : [tiupCommand(access, 'reload', reload.flags)]),
    ],
    apply,
    undo: (before) => {
      const { topology, described } = before;
      const applied = apply(before);
      const after = 'state' in applied ? applied.state : before;
      // If the edit changed a master key, data may now be encrypted with the new key, so the rollback must keep that
      // key.
      const rollbackState = rollbackStateWithKeys(before, after);
      if (rollbackState === undefined) return { destroys: message(noWayBack) };
      const rollbackEdits =
        rollbackState === before
          ? edits.map(({ owner, key }) => ({ owner, key, value: topology.maps.get(owner)?.get(key) }))
          : editsBetween(after.topology, rollbackState.topology);
      const stores = described.stores.filter(({ node }) => reload?.labels.has(node.id));
      const labels = new Map(stores.map(({ node, store }) => [node.id, store.labels]));
      // PD never deletes a label by itself, so the rollback deletes the labels that the reload added.
      const labelDeletions = stores.flatMap((describedStore) =>
        (reload?.labels.get(describedStore.node.id) ?? [])
          .filter(({ key }) => labelValue(describedStore.store, key) === '')
          .map(({ key }) =>
            deleteLabel(storeNameOf(describedStore, topology), key, describedStore.store.labels),
          ),
      );
      return [editTopology(after, rollbackEdits, reload && { ...reload, labels }), ...labelDeletions];
    },
  };
}

/**
 * Returns a store with its address in PD, which may differ from its id in TiUP. TiUP names a TiFlash by `tcp_port`,
 * while PD lists it under `flash_service_port`. PD lists a TiKV under its advertised address.
 */
export function storeNameOf(
  { node, store, hasPdId }: DescribedStore,
  { servers }: StoredTopology,
): NodeStore {
  const instance = servers.get(node.id);
  const address = instance === undefined ? node.id : storeAddressOf(instance);
  return { node: node.id, address, id: hasPdId ? store.id : undefined };
}

/** Returns the stores among these instances, with their addresses in PD. */
export function storeNamesIn(
  { described, topology }: ClusterState,
  instances: readonly Instance[],
): NodeStore[] {
  const ids = new Set(instances.map(({ id }) => id));
  return described.stores.filter(({ node }) => ids.has(node.id)).map((store) => storeNameOf(store, topology));
}

/** Returns the flags with which TiUP logs in to new machines. Without them it logs in as the current user. */
export function loginFlags({ sshLogin: { user, identityFile, hasPassword } = {} }: ClusterAccess): string {
  return [
    user === undefined ? '' : ` --user ${shellWord(user)}`,
    identityFile === undefined ? '' : ` -i ${identityFile}`,
    hasPassword ? ' --password' : '',
  ].join('');
}

export function scaleOutCommands(access: ClusterAccess, file: string): string[] {
  return [
    tiupCommand(access, 'check', `${file} --cluster${loginFlags(access)}`),
    tiupCommand(access, 'scale-out', file + loginFlags(access)),
  ];
}

/**
 * Returns an action that writes `file` and scales out with it. The file gets no `server_configs`, because TiUP ignores
 * them in a scale-out.
 * - `versions`: the file's `component_versions`.
 * - `waves`: the instances in groups. A rollback removes one group at a time.
 * - `undoneSecrets`: if this scale-out rolls back another step, the secrets of that step.
 */
export function scaleOut(
  instances: readonly Instance[],
  file: string,
  versions: readonly TopologyEdit[] = [],
  waves: readonly (readonly Instance[])[] = [instances],
  undoneSecrets?: Secrets,
): Action {
  const variables = new SecretVariables(undoneSecrets);
  const lines = [
    ...(versions.length === 0
      ? []
      : ['component_versions:', ...versions.map(({ key, value }) => `  ${key}: ${value}`)]),
    ...[...groupBy(instances, ({ section }) => section)].flatMap(([section, sectionInstances]) => [
      `${section}:`,
      ...sectionInstances.map(({ role, id, node }) => `  - ${variables.yaml(`${role}_${id}`, node)}`),
    ]),
  ];
  return {
    commands: (access) => [variables.asInput(`cat > ${file}`, lines), ...scaleOutCommands(access, file)],
    apply: (state) => {
      const duplicate = instances.find(({ id }) => state.topology.servers.has(id));
      if (duplicate !== undefined) return { refusal: message(messages.taken, { node: duplicate.id }) };
      // PD accepts no new member while a member is down. Source: etcd, mayAddMember.
      const deadPd = [...state.dead].find((id) => state.topology.servers.get(id)?.role === 'pd');
      if (deadPd !== undefined && instances.some(({ role }) => role === 'pd'))
        return { refusal: message(messages.unhealthy, { node: deadPd }) };
      const labels = new Map(instances.map((instance) => [instance.id, storeLabels(instance)]));
      const described = withFigures(state.described, ({ node, store }) => ({
        labels: labels.get(node.id) ?? store.labels,
      }));
      const topology = withServers(state.topology, instances);
      return {
        state: withTopologyEdits(
          { ...withRevived(state, [...labels.keys()]), described, topology },
          versions,
        ),
      };
    },
    undo: () =>
      instances.some(({ role }) => drainedRoles.includes(role))
        ? [...waves.flatMap((wave) => [scaleIn(wave), untilDrained(wave)]), prune()]
        : waves.map((wave) => scaleIn(wave)),
  };
}

/** Returns an action that waits while a node is Offline. `prune` silently skips a node that is not yet Tombstone. */
function untilDrained(instances: readonly Instance[]): Action {
  const nodes = nodesFlag(instances.map(({ id }) => id));
  return readOnly((access) => [
    `while ${tiupCommand(access, 'display', nodes)} | grep Offline; do sleep 30; done`,
  ]);
}

/**
 * Returns a scale-in action without `undo`. With `isForced`, TiUP does not contact the machine, and removes a store
 * before PD has moved its data.
 */
export function removeNodes(
  nodes: readonly Pick<Instance, 'id' | 'role'>[],
  isForced: boolean,
): Omit<Action, 'undo'> {
  const ids = nodes.map(({ id }) => id);
  const needsDraining = !isForced && nodes.some(({ role }) => drainedRoles.includes(role));
  return {
    commands: (access) => [tiupCommand(access, 'scale-in', `${nodesFlag(ids)}${isForced ? ' --force' : ''}`)],
    apply: ({ topology, ...state }) => ({
      state: {
        ...state,
        topology: needsDraining
          ? { ...topology, leaving: new Set([...topology.leaving, ...ids]) }
          : withoutServers(topology, ids),
      },
    }),
  };
}

/** Returns a scale-in with its `undo`. Do not set `isForced` for stores that PD still lists. */
export function scaleIn(instances: readonly Instance[], isForced = false): Action {
  const needsDraining = instances.some(({ role }) => drainedRoles.includes(role));
  return {
    ...removeNodes(instances, isForced),
    undo: (before) => {
      const [loss] = instances.flatMap(({ role }) => dataLossByRole[role] ?? []);
      if (loss !== undefined) return { destroys: message(loss.text), dataOf: loss.of };
      if (isForced) return { destroys: message(messages.unreachable, { node: instances[0]?.id ?? '' }) };
      return [
        needsDraining
          ? cancelScaleIn(instances, before)
          : scaleOut(instances, 'rollback.yaml', [], [instances], new Map()),
      ];
    },
  };
}

/** Returns an action that cancels the scale-in of stores. */
function cancelScaleIn(instances: readonly Instance[], before: ClusterState): Action {
  const ids = instances.map(({ id }) => id);
  const stores = storeNamesIn(before, instances);
  const live = stores.filter(({ node }) => !before.dead.has(node));
  return {
    commands: (access) => [
      ...stores.flatMap((store) => cancelRemoval(access, store)),
      ...(live.length === 0 ? [] : [expectStores(live, 'state_name', 'Up')]),
    ],
    apply: ({ topology, ...state }) => ({
      state: {
        ...state,
        topology: { ...topology, leaving: new Set([...topology.leaving].filter((id) => !ids.includes(id))) },
      },
    }),
    undo: () => [scaleIn(instances)],
    expires: message(messages.tombstone),
  };
}

/** Returns an action that wipes the Tombstone nodes. Without `isForced` it fails on an unreachable machine. */
export function prune(isForced = false): Action {
  return {
    commands: (access) => [tiupCommand(access, 'prune', isForced ? '--force' : '')],
    apply: (state) => ({
      state: { ...state, topology: withoutServers(state.topology, [...state.topology.leaving]) },
    }),
    // This is not marked as a loss of data (`dataOf`), because PD has already moved all copies off these nodes.
    undo: () => ({ destroys: message(messages.pruned) }),
  };
}

/** The keys of `component_versions` that `upgrade` can set, with their flags. */
export const versionFlags: Readonly<Record<string, string>> = {
  tikv: '--tikv-version',
  pd: '--pd-version',
  tiflash: '--tiflash-version',
  tidb_dashboard: '--tidb-dashboard-version',
  cdc: '--cdc-version',
  kvcdc: '--tikv-cdc-version',
  alertmanager: '--alertmanager-version',
  tiproxy: '--tiproxy-version',
};

/**
 * Returns an upgrade action. `pinned` has the new entries of `component_versions`. If `version` is undefined, only
 * these components change their versions.
 */
export function upgradeCluster(version: string | undefined, pinned: readonly TopologyEdit[]): Action {
  const flags = pinned
    .map(({ key, value = '' }) => ` ${versionFlags[key]} ${shellWord(value.replaceAll('"', ''))}`)
    .join('');
  return {
    commands: (access) => [
      tiupCommand(access, 'upgrade', wordOrVariable('VERSION', version ?? access.version) + flags),
    ],
    apply: (state) =>
      refusalIfAnyNodeDead(state) ?? {
        state: withTopologyEdits(
          { ...state, described: { ...state.described, version: version ?? state.described.version } },
          pinned,
        ),
      },
    undo: () => ({ destroys: message(messages.upgraded) }),
  };
}
