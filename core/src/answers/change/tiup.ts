/** Implements `Deployer` with the commands of TiUP. */

import { groupBy } from '../../base/collections/maps';
import type { Instance } from '../../input/cluster/cluster';
import { storeLabels } from '../../model/description/stores';
import type { Difference } from '../../model/difference/difference';
import { deployedAs, type FieldChange } from '../../model/difference/tiup-fields';
import type { ClusterAccess, ClusterState } from '../actions/action';
import { labelsKey, storedTopologyOf } from '../actions/stored-topology';
import {
  drainedRoles,
  editTopology,
  nodesFlag,
  prune,
  scaleIn,
  scaleOut,
  type TopologyEdit,
  tiupCommand,
  upgradeCluster,
  versionFlags,
} from '../actions/tiup';
import type { Deployer, Edits } from './deployer';

/** Returns the deployer for TiUP. `state` returns the cluster's state after the steps written so far. */
export function tiupDeployer(
  access: ClusterAccess,
  { after, kept, inherited, fields }: Difference,
  state: () => ClusterState,
): Deployer {
  const wantedMaps = storedTopologyOf(after).maps;
  /**
   * Returns the edits that bring the changed keys in TiUP's stored topology to their wanted values. An edit's `owner`
   * is the YAML map that holds the key, such as `server_configs > tikv`.
   */
  const editsOf = ({ settings = [], fields = [], relabelled = [] }: Edits): TopologyEdit[] => {
    const candidateKeys = [
      ...settings.flatMap(({ section, key, role }) => {
        const map = section === 'tiflash-learner' ? 'learner_config' : 'config';
        return [
          `server_configs > ${section}`,
          ...kept.flatMap((instance) => (instance.role === role ? `${instance.id} > ${map}` : [])),
        ].map((owner) => ({ owner, key }));
      }),
      ...fields.map(({ owner, name }) => ({ owner, key: name })),
      ...relabelled.map(({ id, role }) => ({
        owner: `${id} > ${role === 'tiflash' ? 'learner_config' : 'config'}`,
        key: labelsKey,
      })),
    ];
    return [...groupBy(candidateKeys, ({ owner, key }) => `${owner} ${key}`).values()]
      .map(([{ owner, key }]) => ({ owner, key, value: wantedMaps.get(owner)?.get(key) }))
      .filter(({ owner, key, value }) => state().topology.maps.get(owner)?.get(key) !== value);
  };
  // Returns the flags that select the instances to restart. If all remaining instances of a section such as
  // `tikv_servers` restart, and that holds for each section involved, it selects by role (`-R`). Otherwise it lists the
  // ids. With `isExact`, the instances that will leave must not restart either.
  const restartSelection = (instances: readonly Instance[], isExact: boolean) => {
    const sections = new Set(instances.map(({ section }) => section));
    const components = new Set(instances.map((instance) => deployedAs(after, instance)?.section.component));
    const sectionServers = [...state().topology.servers.values()].filter(({ section }) =>
      sections.has(section),
    );
    const coversSections =
      kept.every((instance) => !sections.has(instance.section) || instances.includes(instance)) &&
      !(isExact && sectionServers.length > instances.length);
    const nodes = (coversSections ? sectionServers : instances).map(({ id }) => id);
    return { flags: coversSections ? `-R ${[...components].join(',')}` : nodesFlag(nodes), nodes };
  };
  const edit: Deployer['edit'] = (changes, restarted) => {
    const edits = editsOf(changes);
    const labels = new Map(changes.relabelled?.map((store) => [store.id, storeLabels(store)]));
    if (restarted.length > 0)
      return [editTopology(state(), edits, { ...restartSelection(restarted, labels.size > 0), labels })];
    return edits.length === 0 ? [] : [editTopology(state(), edits)];
  };
  const versionEdits = () => editsOf({ fields: fields.filter(isVersionPin) });
  const isDead = ({ id }: Instance) => state().dead.has(id);
  return {
    show: tiupCommand(access, 'display'),
    // `waves` are the groups in which a rollback removes the new nodes.
    scaleOut: (instances, stepNumber, waves) => {
      const isForNewInstances = ({ key }: TopologyEdit) =>
        instances.some((instance) => versionKeyOf(instance) === key);
      return [
        // First write `inherited`: the changed shared settings that affect only new instances.
        ...edit({ settings: inherited.filter(({ role }) => role === instances[0]?.role) }, []),
        scaleOut(
          instances,
          `scale-out-step-${stepNumber}.yaml`,
          versionEdits().filter(isForNewInstances),
          waves,
        ),
      ];
    },
    scaleIn: (instances) => [
      scaleIn(
        instances,
        instances.every((instance) => needsForce(state(), instance)),
      ),
    ],
    cleanUp: (instances) =>
      instances.some(({ role }) => drainedRoles.includes(role)) ? [prune(instances.some(isDead))] : [],
    edit,
    restartsOnEdit: () => false,
    upgrade: () => [
      upgradeCluster(
        after.version.origin === 'default' ? undefined : after.version.value,
        versionEdits().filter(({ key }) => kept.some((instance) => versionKeyOf(instance) === key)),
      ),
    ],
  };
}

/**
 * Returns true for a server on the machine of a dead node. TiUP needs `--force` if that machine does not answer. The
 * roles that hand their data over first (`drainedRoles`) are never forced.
 */
export function needsForce({ topology, dead }: ClusterState, { role, host }: Instance): boolean {
  return (
    !drainedRoles.includes(role) &&
    host !== undefined &&
    [...dead].some((id) => topology.servers.get(id)?.host?.value === host.value)
  );
}

/**
 * Returns true if a change pins a version in `component_versions`, and TiUP can apply the pin with `upgrade` or with
 * the component's first `scale-out`.
 */
export function isVersionPin({ owner, name, newYaml }: FieldChange): boolean {
  return owner === 'component_versions' && newYaml !== undefined && name in versionFlags;
}

/** Returns the key of `component_versions` for an instance. */
export function versionKeyOf({ section = '' }: Instance): string {
  return section.replace(/_servers$/, '');
}
