/** Measures the load of a MySQL or MariaDB from outputs of `SHOW GLOBAL STATUS`. */

import { present } from '../../../base/collections/present';
import { sum } from '../../../base/collections/sum';
import { type Message, message, type Template, tr } from '../../../base/messages/message';
import { type Result, refused } from '../../../base/result';
import { printDuration, printNumber, printShare } from '../../../base/units/print';
import { type MeasurementCaveat, withDoubts } from '../doubts';
import type { ImportedMeasurement } from '../inventory';
import { readShare } from '../prometheus/load';
import { type Counters, risingCounters, type ServerStatus, type StatusCounter } from './counters';

/** The load of a MySQL or MariaDB. A figure is absent if the output lacks its counters. */
export interface ServerLoad {
  /** The time between the two outputs, or since the server started. */
  readonly seconds: number;
  readonly qps: number;
  /** The share of the queries that do not write. */
  readonly reads?: number;
  /** The share of the queries that ran a statement which was prepared earlier. */
  readonly prepared?: number;
  /** The rows that the storage engine read for each query. */
  readonly rowsRead?: number;
  /** True if there is only one output. The figures are then means since the server started, and no peak. */
  readonly sinceStart?: true;
}

export interface MeasuredLoad {
  readonly load: ServerLoad;
  readonly measured: readonly ImportedMeasurement[];
  /** What the figures leave out. */
  readonly notes: readonly Message[];
  readonly warnings: readonly Message[];
}

const messages = {
  restarted: tr(
    'The server seems to have restarted between the two outputs of SHOW GLOBAL STATUS: its Uptime is {long} in one, and only {short} in the other. Take both again.',
  ),
  falls: tr(
    '{counter} falls while Uptime rises, so the outputs of SHOW GLOBAL STATUS are from two servers, or the server has restarted. Take both from one server.',
  ),
  otherStart: tr(
    'The outputs of SHOW GLOBAL STATUS show different times at which InnoDB started, so they are from two servers, or the server has restarted. Take both from one server.',
  ),
  tooClose: tr(
    'The outputs of SHOW GLOBAL STATUS are only {seconds} s apart, and at least {least} seconds are needed. Take them some minutes apart.',
  ),
  source: tr('SHOW GLOBAL STATUS, {period}: {what}'),
  sinceStart: tr('{duration} since the server started'),
  qps: tr('from Questions, without the reads of replicas'),
  reads: tr('from Com_insert, Com_update and the like'),
  prepared: tr('{share} of the queries reused a prepared statement'),
  connected: tr('from Threads_connected'),
  mostConnected: tr('from Max_used_connections'),
  mean: tr(
    'A single output of SHOW GLOBAL STATUS gives only the mean since the server started, {qps} QPS. The peak is higher, so the plan file gets no QPS.',
  ),
  replicas: tr('The reads of MySQL’s replicas are missing. If replicas serve queries, add their QPS.'),
  idle: tr('The server ran less than one query a second, so its load is not written.'),
  long: tr('The outputs are {duration} apart, so {qps} QPS is a mean, and the peak may be much higher.'),
  manyRows: tr(
    'A query reads {rows} rows on average. Above {limit}, the estimate of the CPU does not hold, so try the real queries on TiDB before you buy.',
  ),
  innerStatements: tr(
    'The server ran {count} statements for each query of a client, in stored programs or by replication. The QPS leaves those out.',
  ),
};

/** Uptime counts whole seconds, so a shorter time would be wrong by over a tenth. */
const minSeconds = 10;
const hourSeconds = 3600;
/** From this share of reused prepared statements, an application counts as `typical`. */
const minPreparedShare = 0.8;
/** The applications behind the estimate of the CPU read at most 400 rows for each query. */
const maxRowsRead = 1000;

const durationOf = (seconds: number) => printDuration(seconds * 1000);

/**
 * Returns the load between two outputs, which may come in any order. Of more outputs, the two neighbours with the most
 * queries a second count. One output gives the mean since the server started.
 */
export function measureServerLoad(statuses: readonly ServerStatus[]): Result<MeasuredLoad> | undefined {
  const [first, ...others] = statuses.toSorted(
    ({ counters: a }, { counters: b }) => a.Uptime - b.Uptime || a.Questions - b.Questions,
  );
  if (first === undefined) return undefined;
  if (others.length === 0) {
    const { counters } = first;
    const load = { ...loadOf(counters), sinceStart: true } as const;
    return { ok: true, result: described(load, counters, counters.Max_used_connections) };
  }
  const periods = [];
  let earlier = first;
  for (const later of others) {
    const problem = whyNotOneRun(earlier, later);
    if (problem !== undefined) return { ok: false, problem };
    const growth = growthBetween(earlier.counters, later.counters);
    if ((growth.Uptime ?? 0) < minSeconds) continue;
    // The plan's `connections` are those that are open. The counter `Connections` counts every attempt to connect.
    const open = Math.max(...[earlier, later].map(({ counters }) => counters.Threads_connected ?? 0));
    periods.push({ load: loadOf(growth), growth, open });
    earlier = later;
  }
  const [busiest] = periods.sort((a, b) => b.load.qps - a.load.qps);
  if (busiest !== undefined)
    return { ok: true, result: described(busiest.load, busiest.growth, busiest.open) };
  const seconds = (others.at(-1) ?? first).counters.Uptime - first.counters.Uptime;
  return refused(messages.tooClose, { seconds, least: minSeconds });
}

/** Returns why two outputs cannot be from one run of one server. `later` has the longer Uptime. */
function whyNotOneRun(earlier: ServerStatus, later: ServerStatus): Message | undefined {
  const [short, long] = [earlier.counters.Uptime, later.counters.Uptime];
  const marks = [earlier, later].flatMap(({ startMark }) => startMark ?? []);
  // An output has no clock. After a restart all counters are small, so they look like those of a much earlier output.
  // But nobody takes one output right after a start, and waits for hours to take the other.
  const longestWait = marks.length === 2 && marks[0] === marks[1] ? 6 * hourSeconds : hourSeconds / 2;
  if (long > 10 * short && long - short > longestWait)
    return message(messages.restarted, { long: durationOf(long), short: durationOf(short) });
  const growth = growthBetween(earlier.counters, later.counters);
  const counter = risingCounters.find((name) => (growth[name] ?? 0) < 0);
  if (counter !== undefined) return message(messages.falls, { counter });
  return new Set(marks).size > 1 ? message(messages.otherStart) : undefined;
}

function growthBetween(earlier: Counters, later: Counters): Counters {
  return Object.fromEntries(
    [...risingCounters, 'Uptime' as const].flatMap((name) => {
      const [from, to] = [earlier[name], later[name]];
      return from === undefined || to === undefined ? [] : [[name, to - from]];
    }),
  );
}

/** The counters of the statements that change rows, by the type of statement in TiDB's metrics. */
const rowChanges: Readonly<Record<string, readonly StatusCounter[]>> = {
  Insert: ['Com_insert', 'Com_insert_select'],
  Replace: ['Com_replace', 'Com_replace_select'],
  Update: ['Com_update', 'Com_update_multi'],
  Delete: ['Com_delete', 'Com_delete_multi'],
  LoadData: ['Com_load'],
};
const transactionBounds: typeof rowChanges = {
  Begin: ['Com_begin'],
  Commit: ['Com_commit'],
  Rollback: ['Com_rollback'],
};

const totalOf = (growth: Counters, names: readonly StatusCounter[]) =>
  sum(names.map((name) => growth[name] ?? 0));

function loadOf(growth: Counters): ServerLoad {
  const { Uptime: seconds = 0, Questions: queries = 0 } = growth;
  const perQuery = (count: number | undefined) =>
    count === undefined || queries === 0 ? undefined : Number((count / queries).toFixed(3));
  return present<ServerLoad>({
    seconds,
    qps: Number((queries / Math.max(1, seconds)).toFixed(2)),
    reads: queries === 0 ? undefined : readsOf(growth, queries),
    prepared: perQuery(reusedIn(growth)),
    // MariaDB has only the second counter.
    rowsRead: perQuery(growth.Innodb_rows_read ?? growth.Rows_read),
  });
}

/** Returns how many queries ran a statement that was prepared earlier. */
function reusedIn({ Questions = 0, Com_stmt_execute, Com_stmt_prepare }: Counters): number | undefined {
  return Com_stmt_execute === undefined || Com_stmt_prepare === undefined
    ? undefined
    : Math.min(Questions, Math.max(0, Com_stmt_execute - Com_stmt_prepare));
}

/** Returns the share of reads. performance_schema's table of the status has no counters for it. */
function readsOf(growth: Counters, queries: number): number | undefined {
  if ((growth.Com_insert ?? growth.Com_update ?? growth.Com_delete) === undefined) return undefined;
  const counts = Object.entries({ ...rowChanges, ...transactionBounds }).map(
    ([type, names]) => [type, totalOf(growth, names)] as const,
  );
  // `Questions` leaves out the statements in stored programs, and the other counters do not.
  const rest = Math.max(growth.Com_select ?? 0, queries - sum(counts.map(([, count]) => count)));
  return readShare(new Map([...counts, ['Other', rest]]));
}

/** Returns the load with its values for the plan, and with what the user must know of them. */
function described(load: ServerLoad, growth: Counters, connections = 0): MeasuredLoad {
  const { seconds, reads, prepared, rowsRead = 0, sinceStart } = load;
  const notes = [message(messages.replicas)];
  if (load.qps < 1) return { load, measured: [], notes, warnings: [message(messages.idle)] };
  const [qps, duration] = [printNumber(load.qps), durationOf(seconds)];
  const period = sinceStart ? message(messages.sinceStart, { duration }) : duration;
  const measurement = (
    key: string,
    value: string | number,
    what: Template,
    args = {},
  ): ImportedMeasurement => ({
    key: `workload.${key}`,
    value: String(value),
    source: message(messages.source, { period, what: message(what, args) }),
  });
  const isPrepared = (reusedIn(growth) ?? 0) / (growth.Questions ?? 1) >= minPreparedShare;
  const statements = totalOf(growth, ['Com_select', ...Object.values(rowChanges).flat()]);
  const statementsPerQuery = statements / (growth.Questions ?? 1);
  const measured = [
    !sinceStart && measurement('qps', Math.round(load.qps), messages.qps),
    reads !== undefined && measurement('reads', printShare(reads, 'exact').text, messages.reads),
    connections > 0 &&
      measurement('connections', connections, sinceStart ? messages.mostConnected : messages.connected),
    prepared !== undefined &&
      measurement('costPerQuery', isPrepared ? 'typical' : 'heavy', messages.prepared, {
        share: printShare(prepared, 'exact'),
      }),
  ].filter((one) => one !== false);
  // The output may lack the counters for a key. Its doubt then stands beside the first value.
  const doubt = (name: string, template: Template, args = {}): MeasurementCaveat => {
    const value = measured.find(({ key }) => key === `workload.${name}`) ?? measured[0];
    return { keys: value === undefined ? [] : [value.key], text: message(template, args) };
  };
  const doubts = [
    !sinceStart && seconds > 2 * hourSeconds && doubt('qps', messages.long, { duration, qps }),
    rowsRead > maxRowsRead &&
      doubt('costPerQuery', messages.manyRows, {
        rows: printNumber(rowsRead),
        limit: printNumber(maxRowsRead),
      }),
    statementsPerQuery > 1.5 &&
      doubt('qps', messages.innerStatements, { count: printNumber(statementsPerQuery) }),
  ].filter((one) => one !== false);
  return {
    load,
    measured: withDoubts(measured, doubts),
    notes: sinceStart ? [message(messages.mean, { qps }), ...notes] : notes,
    warnings: doubts.map(({ text }) => text),
  };
}
