/** Lists the facts that a verdict can rest on, and how well each is known. */

import type { Cluster, Role } from '../../input/cluster/cluster';
import type { Unseen } from '../../input/cluster/shown';
import type { Sourced } from '../../input/cluster/source';
import { findPath } from '../../input/formats/keys';
import { undefinedPolicies } from './tables';

/**
 * How well a fact is known.
 * - `measured`: a dump or pasted output shows it.
 * - `stated`: a file says it, or leaves it to a documented default.
 * - `assumed`: no source gives it, and the usual value is used.
 * - `unknown`: a running cluster has a value that was not seen.
 */
export type Standing = 'measured' | 'stated' | 'assumed' | 'unknown';

/** The command that shows each fact. A verdict lists these commands for the facts that it rests on. */
export const factSources = {
  replicas: 'pd-ctl config show replication',
  locationLabels: 'pd-ctl config show replication',
  storeLabels: 'pd-ctl store',
  storeStates: 'pd-ctl store',
  memberStates: 'pd-ctl health',
  serverStates: 'tiup cluster display',
  rules: 'pd-ctl config placement-rules show',
  /** The definitions of the placement policies that tables use. */
  policies: 'SHOW CREATE PLACEMENT POLICY',
  /** The list of PD members. */
  members: 'pd-ctl member',
  /** The list of TiDB servers. */
  servers: 'tiup cluster display',
  /** The volumes, limits and spreading of Pods. */
  podSpec: 'kubectl get tidbcluster -o yaml',
} as const;

export type Fact = keyof typeof factSources;

export type Standings = Readonly<Record<Fact, Standing>>;

/**
 * Returns how well each fact is known from the files and dumps. For a cluster that `import` created from pasted output:
 * - `shown.unseen` lists the facts that the output lacked. They are unknown until a file or dump gives them.
 * - `shown.seenRoles` lists the roles for which the output had the nodes' states.
 */
export function standingsOf(cluster: Cluster): Standings {
  const { running, placement, shown, replication, instances } = cluster;
  const { config, stores, members } = running?.state ?? {};
  const standingOf = (isMeasured: boolean, unseenKey: Unseen, isStated: boolean): Standing =>
    isMeasured ? 'measured' : !isStated && shown?.unseen.has(unseenKey) === true ? 'unknown' : 'stated';
  const standingOfStates = (isDumped: boolean, role: Role): Standing =>
    isDumped || shown?.seenRoles.has(role) === true ? 'measured' : 'assumed';
  const hasRole = (wanted: Role) => instances.some(({ role }) => role === wanted);
  const hasRuleDump = placement?.ruleFiles.some(({ isDump }) => isDump) === true;
  const standingOfSetting = (unseenKey: Unseen, { origin }: Sourced<unknown>) =>
    standingOf(
      // The origin `state` means that the value comes from a dump.
      origin === 'state' || findPath(config, `replication.${unseenKey}`) !== undefined,
      unseenKey,
      origin !== 'default',
    );
  return {
    replicas: standingOfSetting('max-replicas', replication.maxReplicas),
    locationLabels: standingOfSetting('location-labels', replication.locationLabels),
    storeLabels: standingOf(
      stores?.every(({ labels }) => labels) === true,
      'store-labels',
      // Labels from the plan or from the scheduling of Pods do not count as stated store labels.
      instances.some(
        ({ role, labels }) =>
          role === 'tikv' && labels.some(({ where }) => where !== 'plan' && where !== 'scheduling'),
      ),
    ),
    storeStates: standingOfStates(stores?.every(({ state }) => state) === true, 'tikv'),
    memberStates: standingOfStates(members?.[0]?.isHealthy !== undefined, 'pd'),
    serverStates: standingOfStates(false, 'tidb'),
    rules: hasRuleDump ? 'measured' : rulesStanding(cluster),
    policies: hasRuleDump ? 'measured' : undefinedPolicies(cluster).length > 0 ? 'unknown' : 'stated',
    members: standingOf(members !== undefined, 'pd', hasRole('pd')),
    servers: standingOf(false, 'tidb', hasRole('tidb')),
    podSpec: standingOf(false, 'pod-spec', false),
  };
}

/**
 * Returns the standing of the placement rules when there is no dump of them. TiFlash receives copies only through rules
 * that TiDB adds, one per table. So if a TiFlash store has Regions, there must be unseen rules, and the standing is
 * `unknown`. Source: TiDB documentation, troubleshoot-tiflash.
 */
function rulesStanding({ running, placement }: Cluster): Standing {
  const hasTiflashRegions = running?.state.stores?.some(
    ({ isTiFlash, regions = 0, state }) => isTiFlash && regions > 0 && state !== 'Tombstone',
  );
  return hasTiflashRegions === true ? 'unknown' : placement === undefined ? 'assumed' : 'stated';
}

/** Returns true if this node's data depends on placement rules that are unknown. */
export function dependsOnUnknownRules(
  { standings }: { readonly standings: Standings },
  { role }: { readonly role: string },
): boolean {
  return role === 'tiflash' && standings.rules === 'unknown';
}
