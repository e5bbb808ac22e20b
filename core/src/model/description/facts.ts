/** Lists the facts that a verdict can rest on, and how well each is known. */

import type { Cluster, Role } from '../../input/cluster/cluster';
import type { Unseen } from '../../input/cluster/shown';
import type { Sourced } from '../../input/cluster/source';
import { findPath } from '../../input/formats/keys';
import { undefinedPolicies } from './tables';

/**
 * How well a fact is known.
 * `measured`: a dump or pasted output shows it.
 * `stated`: a file says it, or leaves it to a documented default.
 * `assumed`: no source gives it, and the usual value is used.
 * `unknown`: a running cluster has a value that was not seen.
 */
export type Standing = 'measured' | 'stated' | 'assumed' | 'unknown';

/** The command that shows each fact. A verdict's `rests` lists these commands. */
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
  /** `members` lists the PD members, and `servers` the TiDB servers. */
  members: 'pd-ctl member',
  servers: 'tiup cluster display',
  /** The volumes, limits and spreading of Pods. */
  podSpec: 'kubectl get tidbcluster -o yaml',
} as const;

export type Fact = keyof typeof factSources;

export type Standings = Readonly<Record<Fact, Standing>>;

/**
 * Returns how well the files and dumps give each fact. A fact that an import did not see is unknown until a file or
 * dump gives it.
 */
export function standingsOf(cluster: Cluster): Standings {
  const { running, placement, shown, replication, instances } = cluster;
  const { config, stores, members } = running?.state ?? {};
  const standing = (isMeasured: boolean, word: Unseen, isStated: boolean): Standing =>
    isMeasured ? 'measured' : !isStated && shown?.unseen.has(word) === true ? 'unknown' : 'stated';
  const states = (isDumped: boolean, role: Role): Standing =>
    isDumped || shown?.seenRoles.has(role) === true ? 'measured' : 'assumed';
  const has = (wanted: Role) => instances.some(({ role }) => role === wanted);
  const hasRuleDump = placement?.ruleFiles.some(({ isDump }) => isDump) === true;
  const setting = (word: Unseen, { origin }: Sourced<unknown>) =>
    standing(
      origin === 'state' || findPath(config, `replication.${word}`) !== undefined,
      word,
      origin !== 'default',
    );
  return {
    replicas: setting('max-replicas', replication.maxReplicas),
    locationLabels: setting('location-labels', replication.locationLabels),
    storeLabels: standing(
      stores !== undefined,
      'store-labels',
      instances.some(
        ({ role, labels }) =>
          role === 'tikv' && labels.some(({ where }) => where !== 'plan' && where !== 'scheduling'),
      ),
    ),
    storeStates: states(stores !== undefined, 'tikv'),
    memberStates: states(members?.[0]?.isHealthy !== undefined, 'pd'),
    serverStates: states(false, 'tidb'),
    rules: hasRuleDump ? 'measured' : rulesStanding(cluster),
    policies: hasRuleDump ? 'measured' : undefinedPolicies(cluster).length > 0 ? 'unknown' : 'stated',
    members: standing(members !== undefined, 'pd', has('pd')),
    servers: standing(false, 'tidb', has('tidb')),
    podSpec: standing(false, 'pod-spec', false),
  };
}

/**
 * Returns the standing of the rules without a dump of them. A TiFlash with Regions proves that unseen rules exist,
 * because it receives copies only through TiDB's rule for each table. Source: docs, troubleshoot-tiflash.
 */
function rulesStanding({ running, placement }: Cluster): Standing {
  const isInUse = running?.state.stores?.some(
    ({ isTiFlash, regions = 0, state }) => isTiFlash && regions > 0 && state !== 'Tombstone',
  );
  return isInUse === true ? 'unknown' : placement === undefined ? 'assumed' : 'stated';
}

/** Returns true if placement rules that were not given decide what this node holds. */
export function areRulesOpen(
  { standings }: { readonly standings: Standings },
  { role }: { readonly role: string },
): boolean {
  return role === 'tiflash' && standings.rules === 'unknown';
}
