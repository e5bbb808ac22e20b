import { once } from '../base/collections/remembered';
import { type Groups, rememberedGroups } from '../base/collections/remembered-groups';
import type { Edit } from '../base/findings/finding';
import type { Cluster, Instance } from '../input/cluster/cluster';
import { type InstanceLocation, locateInstance } from '../input/cluster/location';
import type { Plan } from '../input/formats/plan/plan';
import type { EffectiveTopology } from '../input/formats/tiup/effective';
import { topologyOf } from '../input/formats/tiup/of-cluster';
import type { Description } from '../model/description/describe';
import { type Located, type Locations, locate, locationsOf } from './locations';
import { type RuleStore, ruleStoresOf } from './placement-stores';

/** Describes the cluster after the edits, or returns undefined if they add an error. Too slow to run on each keystroke. */
export type Trial = (edits: readonly Edit[]) => Description | undefined;

/** The indexes over a cluster that many rules share. Each is built at most once in a run. */
export interface RuleContext {
  readonly tikv: readonly Instance[];
  readonly byHost: Groups<Instance>;
  readonly ofRole: (role: Instance['role']) => readonly Instance[];
  /** The TiKV stores, grouped by their location labels. */
  readonly locations: Locations;
  /** Returns the stores of a role with their label value for each level. */
  readonly located: (role: 'tikv' | 'tiflash') => readonly Located[];
  /** Returns the stores in the form that placement rules are matched against. */
  readonly ruleStores: () => readonly RuleStore[];
  /** Returns the location of an instance. PD and TiDB take that of the stores on their machine. */
  readonly standing: (instance: Instance) => InstanceLocation;
  /** Returns the topology with TiUP's defaults filled in. On Kubernetes it has no instances. */
  readonly topology: () => EffectiveTopology;
  /** All clusters of this run, for rules across clusters. */
  readonly clusters: readonly Cluster[];
  /** The plan beside the cluster's file. */
  readonly plan: Plan | undefined;
  /** Tries edits on copies of the files. Undefined if the files are not available. */
  readonly tryEdits: Trial | undefined;
}

const groupsByRole = rememberedGroups(({ role }: Instance) => role);
const groupsByHost = rememberedGroups(({ host }: Instance) => host?.value);

export function ruleContext(
  cluster: Cluster,
  clusters: readonly Cluster[],
  plan?: Plan,
  tryEdits?: Trial,
): RuleContext {
  const byRole = groupsByRole(cluster.instances);
  const byHost = groupsByHost(cluster.instances);
  const ofRole = (role: Instance['role']) => byRole.get(role) ?? [];
  const tikv = ofRole('tikv');
  const locations = locationsOf(cluster, tikv);
  const tiflash = once(() => ofRole('tiflash').map((instance) => locate(instance, locations.levels)));
  return {
    tikv,
    byHost,
    ofRole,
    locations,
    located: (role) => (role === 'tikv' ? locations.stores : tiflash()),
    ruleStores: once(() => ruleStoresOf(cluster)),
    standing: (instance) => locateInstance(instance, cluster.replication.locationLabels.value, byHost),
    topology: once(() => topologyOf(cluster)),
    clusters,
    plan,
    tryEdits,
  };
}
