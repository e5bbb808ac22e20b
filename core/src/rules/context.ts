import { once } from '../base/collections/remembered';
import { type Groups, rememberedGroups } from '../base/collections/remembered-groups';
import type { Edit } from '../base/findings/finding';
import type { Cluster, Instance } from '../input/cluster/cluster';
import { type Standing, standingOf } from '../input/cluster/location';
import type { Plan } from '../input/formats/plan/plan';
import type { EffectiveTopology } from '../input/formats/tiup/effective';
import { topologyOf } from '../input/formats/tiup/of-cluster';
import type { Description } from '../model/description/describe';
import { type Located, type Locations, locate, locationsOf } from './locations';
import { type RuleStore, ruleStoresOf } from './placement-stores';

/** The cluster as it would run after these edits. Nothing where they bring a new error. Too slow for a keystroke. */
export type Trial = (edits: readonly Edit[]) => Description | undefined;

/** Indexes over a cluster that many rules share, each made at most once for a run. */
export interface RuleContext {
  readonly tikv: readonly Instance[];
  readonly byHost: Groups<Instance>;
  readonly ofRole: (role: Instance['role']) => readonly Instance[];
  /** The TiKV stores by their location labels. */
  readonly locations: Locations;
  /** The stores of a role with their value for each level. */
  readonly located: (role: 'tikv' | 'tiflash') => readonly Located[];
  /** The stores as placement rules see them. */
  readonly ruleStores: () => readonly RuleStore[];
  /** Where an instance stands, PD and TiDB by the stores on their machines. */
  readonly standing: (instance: Instance) => Standing;
  /** What TiUP makes of the cluster; on Kubernetes there are no instances in it. */
  readonly topology: () => EffectiveTopology;
  /** All clusters of this run, for rules across clusters. */
  readonly clusters: readonly Cluster[];
  /** The plan beside the cluster's file. */
  readonly plan: Plan | undefined;
  /** Absent where the files are not at hand. */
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
    standing: (instance) => standingOf(instance, cluster.replication.locationLabels.value, byHost),
    topology: once(() => topologyOf(cluster)),
    clusters,
    plan,
    tryEdits,
  };
}
