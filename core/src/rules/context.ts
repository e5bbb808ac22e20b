/** Defines the context that every rule receives together with the cluster. */

import { once } from '../base/collections/remembered';
import { type Groups, rememberedGroups } from '../base/collections/remembered-groups';
import type { Edit } from '../base/findings/finding';
import type { Cluster, Instance } from '../input/cluster/cluster';
import { type InstanceLocation, locateInstance } from '../input/cluster/location';
import type { Plan } from '../input/formats/plan/plan';
import type { EffectiveTopology } from '../input/formats/tiup/effective';
import { topologyOf } from '../input/formats/tiup/of-cluster';
import type { Description } from '../model/description/describe';
import { type LocatedStore, type Locations, locate, locationsOf } from './locations';
import { type RuleStore, ruleStoresOf } from './placement-stores';

/**
 * A function that tries edits on copies of the files. It returns the description of the edited cluster, or undefined
 * if the edits add an error. It is too slow to run on each keystroke.
 */
export type EditTrial = (edits: readonly Edit[]) => Description | undefined;

/** The lookups in a cluster that many rules share. Each is computed at most once in a run. */
export interface RuleContext {
  readonly tikv: readonly Instance[];
  /** The instances, grouped by the address of their machine. */
  readonly byHost: Groups<Instance>;
  readonly ofRole: (role: Instance['role']) => readonly Instance[];
  /** The TiKV stores, grouped by their location labels. */
  readonly locations: Locations;
  /** Returns the stores of a role with their label value for each level. */
  readonly locatedStores: (role: 'tikv' | 'tiflash') => readonly LocatedStore[];
  /** Returns the stores in the form that placement rules are matched against. */
  readonly ruleStores: () => readonly RuleStore[];
  /** Returns the location of an instance. PD and TiDB get their location from the stores on the same machine. */
  readonly locationOf: (instance: Instance) => InstanceLocation;
  /** Returns the topology with TiUP's defaults filled in. On Kubernetes it has no instances. */
  readonly topology: () => EffectiveTopology;
  /** All clusters of this run, for rules across clusters. */
  readonly clusters: readonly Cluster[];
  /** The plan beside the cluster's file. */
  readonly plan: Plan | undefined;
  /** Tries the edits of a fix. Undefined if the files are not available. */
  readonly tryEdits: EditTrial | undefined;
}

const groupsByRole = rememberedGroups(({ role }: Instance) => role);
const groupsByHost = rememberedGroups(({ host }: Instance) => host?.value);

export function ruleContext(
  cluster: Cluster,
  clusters: readonly Cluster[],
  plan?: Plan,
  tryEdits?: EditTrial,
): RuleContext {
  const byRole = groupsByRole(cluster.instances);
  const byHost = groupsByHost(cluster.instances);
  const ofRole = (role: Instance['role']) => byRole.get(role) ?? [];
  const tikv = ofRole('tikv');
  const locations = locationsOf(cluster, tikv);
  const locatedTiFlash = once(() => ofRole('tiflash').map((instance) => locate(instance, locations.levels)));
  return {
    tikv,
    byHost,
    ofRole,
    locations,
    locatedStores: (role) => (role === 'tikv' ? locations.stores : locatedTiFlash()),
    ruleStores: once(() => ruleStoresOf(cluster)),
    locationOf: (instance) => locateInstance(instance, cluster.replication.locationLabels.value, byHost),
    topology: once(() => topologyOf(cluster)),
    clusters,
    plan,
    tryEdits,
  };
}
