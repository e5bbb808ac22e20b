/** The facts that a verdict can rest on, and how well each is known. */

import type { Cluster } from '../../input/cluster/cluster';

/**
 * `measured`: a dump or pasted output shows it. `stated`: a file says it, or leaves it to a documented default.
 * `assumed`: nothing says it, and the usual value is taken. `unknown`: a running cluster has a value that was not seen.
 */
export type Standing = 'measured' | 'stated' | 'assumed' | 'unknown';

/** The dump that gives each fact. A verdict's `rests` lists these. */
export const factSources = {
  replicas: 'pd-ctl config show replication',
  locationLabels: 'pd-ctl config show replication',
  storeLabels: 'pd-ctl store',
  storeStates: 'pd-ctl store',
  memberStates: 'pd-ctl health',
  serverStates: 'tiup cluster display',
  rules: 'pd-ctl config placement-rules show',
} as const;

export type Fact = keyof typeof factSources;

export type Standings = Readonly<Record<Fact, Standing>>;

/** How well the files and dumps of a cluster give each fact. */
export function standingsOf({ running, placement }: Cluster): Standings {
  const { config, stores, members } = running?.state ?? {};
  const settings = config === undefined ? 'stated' : 'measured';
  const hasRuleDump = placement?.ruleFiles.some(({ isDump }) => isDump) === true;
  return {
    replicas: settings,
    locationLabels: settings,
    storeLabels: stores === undefined ? 'stated' : 'measured',
    storeStates: stores === undefined ? 'assumed' : 'measured',
    memberStates: members?.[0]?.isHealthy === undefined ? 'assumed' : 'measured',
    serverStates: 'assumed',
    rules: hasRuleDump ? 'measured' : placement === undefined ? 'assumed' : 'stated',
  };
}
