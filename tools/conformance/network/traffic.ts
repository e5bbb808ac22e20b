/** Compares the modelled traffic between zones with the recorded bytes of one statement, and of an idle cluster. */

import { stringify } from 'yaml';
import { sum } from '#core/base/collections/sum';
import type { Interval } from '#core/base/units/quantity';
import { describeCluster } from '#core/model/description/describe';
import { atEachEnd } from '#core/model/sizing/intervals';
import { openWorkspace } from '#core/workspace/workspace';
import { quantile } from '../../calibrate/errors';
import type { Aim, Note } from '../suite';

interface Run {
  readonly statement: string;
  readonly rowBytes: number;
  readonly replicaRead: string;
  readonly gzip: boolean;
  readonly payloadBytes: number;
}

interface Recorded {
  readonly traffic: readonly Run[];
  readonly idle: readonly { readonly ipBytesPerSecond: Readonly<Record<string, number>> }[];
}

const factorMost = 1.5;
const qps = 1000;

/** Returns a line for each run, and the aim. */
export function trafficResults(text: string): (Aim | Note)[] {
  const { traffic, idle } = JSON.parse(text) as Recorded;
  const rows = traffic.map((run) => {
    const { statement, rowBytes, replicaRead, gzip, payloadBytes } = run;
    const bytes = trafficOf(planOf(run), 0);
    const { low, mid, high } = atEachEnd((end) => Math.round(bytes[end] / qps));
    const title = `${statement} of ${rowBytes} B, ${replicaRead}${gzip ? ', gzip' : ''}`;
    return {
      factor: Math.max(mid / payloadBytes, payloadBytes / mid),
      isWithin: low <= payloadBytes && payloadBytes <= high,
      note: `${title}: ${mid} B (${low}–${high}) for ${payloadBytes}`,
    };
  });
  const factors = rows.map(({ factor }) => factor);
  const median = quantile(factors, 0.5);
  const within = rows.filter(({ isWithin }) => isWithin).length;
  const idleRates = idle.map(({ ipBytesPerSecond }) => sum(Object.values(ipBytesPerSecond)));
  return [
    ...rows.map(({ note }) => ({ note })),
    { note: `${within} of ${rows.length} within the range; worst factor ${Math.max(...factors).toFixed(2)}` },
    {
      note: `idle: ${Math.round(trafficOf({ workload: { qps: 1 } }).mid)} B/s for ${idleRates.join(' and ')}`,
    },
    {
      name: 'median factor of the bytes between zones',
      wanted: `at most ${factorMost}`,
      got: median.toFixed(2),
      ok: median <= factorMost,
    },
  ];
}

/** Returns the plan of a run. A transaction with one update counts as one update in autocommit. */
function planOf({ statement, rowBytes, replicaRead }: Run): Plan {
  const kind = statement === 'point' ? 'pointGet' : statement === 'range100' ? 'rangeScan' : 'write';
  return {
    workload: {
      qps,
      statements: { [kind]: '100 %' },
      autocommit: '100 %',
      replicaRead,
      tables: [
        { name: 't', rows: 1000, row: `${rowBytes} B`, indexes: statement === 'insertIndexed' ? 1 : 0 },
      ],
    },
    formulas: { scan_bytes: `${100 * rowBytes} B`, insert_share: statement.startsWith('insert') ? 1 : 0 },
  };
}

interface Plan {
  readonly workload: object;
  readonly formulas?: object;
}

/** Returns the bytes per second between three zones, each with a PD, a TiDB and a TiKV. `idle` replaces the idle rate. */
function trafficOf({ workload, formulas }: Plan, idle?: number): Interval {
  const zones = ['z1', 'z2', 'z3'];
  const hostOf = (zone: string) => `10.0.${zone.slice(1)}.1`;
  const servers = () => zones.map((zone) => ({ host: hostOf(zone) }));
  const topology = {
    server_configs: { pd: { 'replication.location-labels': ['zone'] } },
    pd_servers: servers(),
    tidb_servers: zones.map((zone) => ({ host: hostOf(zone), config: { labels: { zone } } })),
    tikv_servers: zones.map((zone) => ({ host: hostOf(zone), config: { 'server.labels': { zone } } })),
  };
  const idleTraffic = idle === undefined ? undefined : `${idle} B/s`;
  const plan = { version: 'v8.5.0', workload, formulas: { ...formulas, idle_traffic: idleTraffic } };
  const files = [
    { path: 'topology.yaml', text: stringify(topology) },
    { path: 'topology.plan.yaml', text: stringify(plan) },
  ];
  const { clusters, plans } = openWorkspace(files, {});
  const sheet = clusters[0] && describeCluster(clusters[0], plans.get(clusters[0])).demand.sheet;
  const traffic = sheet?.value('crossing_traffic');
  if (traffic === undefined) throw new Error('The cluster has no traffic.');
  return traffic;
}
