/** Implements `Deployer` with the commands of TiUP. */

import { groupBy } from '../../base/collections/maps';
import type { Instance } from '../../input/cluster/cluster';
import { storeLabels } from '../../model/description/stores';
import type { Access, ClusterState } from '../actions/action';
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
import type { Difference } from './difference/difference';
import { deployedAs, type FieldChange } from './difference/tiup-fields';

/** Returns the deployer for TiUP. `state` returns the state after the steps written so far. */
export function tiupDeployer(
  subject: Access,
  { after, kept, inherited, fields }: Difference,
  state: () => ClusterState,
): Deployer {
  const wanted = storedTopologyOf(after).maps;
  /** Returns an edit for each map in which the stored and the wanted topology differ on a changed key. */
  const editsOf = ({ settings = [], fields = [], relabelled = [] }: Edits): TopologyEdit[] => {
    const places = [
      ...settings.flatMap(({ section, key, role }) => {
        const map = section === 'tiflash-learner' ? 'learner_config' : 'config';
        return [
          `server_configs > ${section}`,
          ...kept.flatMap((one) => (one.role === role ? `${one.id} > ${map}` : [])),
        ].map((owner) => ({ owner, key }));
      }),
      ...fields.map(({ owner, name }) => ({ owner, key: name })),
      ...relabelled.map(({ id, role }) => ({
        owner: `${id} > ${role === 'tiflash' ? 'learner_config' : 'config'}`,
        key: labelsKey,
      })),
    ];
    return [...groupBy(places, ({ owner, key }) => `${owner} ${key}`).values()]
      .map(([{ owner, key }]) => ({ owner, key, value: wanted.get(owner)?.get(key) }))
      .filter(({ owner, key, value }) => state().topology.maps.get(owner)?.get(key) !== value);
  };
  const chosen = (instances: readonly Instance[]) => {
    const sections = new Set(instances.map(({ section }) => section));
    const components = new Set(instances.map((instance) => deployedAs(after, instance)?.section.component));
    const isWhole = kept.every((one) => !sections.has(one.section) || instances.includes(one));
    const all = [...state().topology.servers.values()].filter(({ section }) => sections.has(section));
    const nodes = (isWhole ? all : instances).map(({ id }) => id);
    return { flags: isWhole ? `-R ${[...components].join(',')}` : nodesFlag(nodes), nodes };
  };
  const edit: Deployer['edit'] = (changes, restarted) => {
    const edits = editsOf(changes);
    const labels = new Map(changes.relabelled?.map((one) => [one.id, storeLabels(one)]));
    if (restarted.length > 0) return [editTopology(edits, { ...chosen(restarted), labels })];
    return edits.length === 0 ? [] : [editTopology(edits)];
  };
  const pins = () => editsOf({ fields: fields.filter(isPin) });
  const isDead = ({ id }: Instance) => state().dead.has(id);
  return {
    show: tiupCommand(subject, 'display'),
    scaleOut: (instances, n, waves) => {
      const isOwn = ({ key }: TopologyEdit) => instances.some((one) => versionKeyOf(one) === key);
      return [
        ...edit({ settings: inherited.filter(({ role }) => role === instances[0]?.role) }, []),
        scaleOut(instances, `scale-out-step-${n}.yaml`, pins().filter(isOwn), waves),
      ];
    },
    scaleIn: (instances) => [
      scaleIn(
        instances,
        instances.every((one) => needsForce(state(), one)),
      ),
    ],
    cleanUp: (instances) =>
      instances.some(({ role }) => drainedRoles.includes(role)) ? [prune(instances.some(isDead))] : [],
    edit,
    restartsOnEdit: () => false,
    upgrade: () => [
      upgradeCluster(
        after.version.origin === 'default' ? undefined : after.version.value,
        pins().filter(({ key }) => kept.some((one) => versionKeyOf(one) === key)),
      ),
    ],
  };
}

/** Returns true for a server on the machine of a dead node. TiUP needs `--force` if that machine does not answer. */
export function needsForce({ topology, dead }: ClusterState, { role, host }: Instance): boolean {
  return (
    !drainedRoles.includes(role) &&
    host !== undefined &&
    [...dead].some((id) => topology.servers.get(id)?.host?.value === host.value)
  );
}

/** Returns true for a new value in `component_versions` that `upgrade` or a first `scale-out` can set. */
export function isPin({ owner, name, written }: FieldChange): boolean {
  return owner === 'component_versions' && written !== undefined && name in versionFlags;
}

/** Returns the key of `component_versions` for an instance. */
export function versionKeyOf({ section = '' }: Instance): string {
  return section.replace(/_servers$/, '');
}
