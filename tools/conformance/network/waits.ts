/** Compares the modelled waits with the recorded medians, in round trips. */

import { stringify } from 'yaml';
import { sum } from '#core/base/collections/sum';
import { describeCluster } from '#core/model/description/describe';
import type { Hop, RequestKind } from '#core/model/network/hops';
import { waitOf } from '#core/model/network/waits';
import { openWorkspace } from '#core/workspace/workspace';
import { quantile } from '../../calibrate/errors';
import type { Aim, Note } from '../suite';
import { rule } from './placement-rule';

interface Run {
  readonly layout: 'zones' | 'cities' | 'dr-auto-sync';
  readonly pdLeader: string;
  readonly application: string;
  readonly statement: string;
  /** The least, the median and the most. */
  readonly trips?: readonly [number, number, number];
}

interface Statement {
  readonly kind: RequestKind;
  /** How often a hop of that kind of request counts, if not once. */
  readonly times?: Partial<Record<Hop['what'], number>>;
  readonly replicaRead?: string;
}

const statements: Readonly<Record<string, Statement>> = {
  point: { kind: 'point' },
  range: { kind: 'read' },
  index: { kind: 'index' },
  update: { kind: 'write' },
  txn: { kind: 'transaction' },
  // An insert reads no row first. An update through an index also reads the index.
  insert: { kind: 'write', times: { read: 0 } },
  insertIndexed: { kind: 'write', times: { read: 0 } },
  updateByIndex: { kind: 'write', times: { read: 2 } },
  follower: { kind: 'point', replicaRead: 'follower' },
  'closest-replicas': { kind: 'point', replicaRead: 'closest-replicas' },
  'closest-adaptive': { kind: 'point', replicaRead: 'closest-adaptive' },
};

const metLeast = 0.85;
const tripMs = 1000;

/** Returns a line for each run, and the aim. A run is met within half a round trip, or within a fifth. */
export function waitResults(text: string): (Aim | Note)[] {
  const rows = (JSON.parse(text) as { latency: Run[] }).latency.flatMap((run) => {
    const statement = statements[run.statement];
    if (statement === undefined || run.trips === undefined) return [];
    const [, measured] = run.trips;
    const modelled = modelledTrips(run, statement);
    const error = Math.abs(modelled - measured);
    const isMet = error <= Math.max(0.5, measured / 5);
    const title = `${run.layout}, PD’s leader in ${run.pdLeader}, ${run.statement} from ${run.application}`;
    return {
      error,
      isMet,
      note: `${title}: ${modelled.toFixed(1)} for ${measured}${isMet ? '' : ', missed'}`,
    };
  });
  const errors = rows.map(({ error }) => error);
  const met = rows.filter(({ isMet }) => isMet).length;
  return [
    ...rows.map(({ note }) => ({ note })),
    {
      note: `error in round trips: median ${quantile(errors, 0.5).toFixed(1)}, most ${Math.max(...errors).toFixed(1)}`,
    },
    {
      name: 'waits that are met',
      wanted: `at least ${100 * metLeast} %`,
      got: `${met} of ${rows.length}`,
      ok: met >= metLeast * rows.length,
    },
  ];
}

function modelledTrips(run: Run, { kind, times, replicaRead }: Statement): number {
  const { clusters, plans } = openWorkspace(filesOf(run, replicaRead), {});
  const network = clusters[0] && describeCluster(clusters[0], plans.get(clusters[0])).network;
  const origin = network?.sites.all.find(({ name }) => name === run.application);
  if (network === undefined || origin === undefined) throw new Error(`There is no site ${run.application}.`);
  return sum(waitOf(network, origin, kind).hops.map(({ what, ms }) => ms * (times?.[what] ?? 1))) / tripMs;
}

/** Writes the cluster of a run. Each zone has one machine with a PD, a TiDB and a TiKV. */
function filesOf({ layout, pdLeader }: Run, replicaRead: string | undefined) {
  const zones = ['z1', 'z2', 'z3'];
  const hostOf = (zone: string) => `10.0.${zone.slice(1)}.1`;
  const servers = zones.map((zone) => ({ host: hostOf(zone) }));
  const drAutoSync = {
    'label-key': 'dc',
    primary: 'near',
    dr: 'far',
    'primary-replicas': 2,
    'dr-replicas': 1,
  };
  const mode = { 'replication-mode': 'dr-auto-sync', 'dr-auto-sync': drAutoSync };
  const topology = {
    server_configs: {
      pd: {
        'replication.location-labels': ['dc', 'zone'],
        ...(layout === 'dr-auto-sync' && { 'replication-mode': mode }),
      },
    },
    pd_servers: servers,
    tidb_servers: servers,
    tikv_servers: zones.map((zone) => ({
      host: hostOf(zone),
      config: { 'server.labels': { dc: zone === 'z3' ? 'far' : 'near', zone } },
    })),
  };
  const link = (between: string[], ms: number) => ({ between, roundTrip: `${ms} ms` });
  const plan = {
    version: 'v8.5.0',
    workload: { replicaRead },
    network: { links: [link(['near', 'far'], tripMs), link(['z1', 'z2'], layout === 'zones' ? tripMs : 1)] },
  };
  const rules = [
    { group_id: 'pd', rules: [rule('leader', 1, 'zone', ['z1']), rule('voter', 2, 'zone', ['z2', 'z3'])] },
  ];
  const yaml = stringify(topology, { aliasDuplicateObjects: false });
  return [
    { path: 'topology.yaml', text: `# regionwise: pd-leader=${hostOf(pdLeader)}:2379\n${yaml}` },
    { path: 'topology.plan.yaml', text: stringify(plan) },
    { path: 'rules.json', text: JSON.stringify(rules) },
  ];
}
