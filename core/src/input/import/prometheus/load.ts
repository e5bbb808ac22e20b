/** The peak of the queries, and what the cluster did then. */

import { printDuration, printNumber, printShare } from '../../../base/units/print';
import { coresMetric, type Machines } from './machines';
import { messages } from './messages';
import { type Asking, lastValue, type Sample, valuesBy } from './query';
import { dateOf, daySeconds, type Survey, timeOf } from './survey';

const statements = 'tidb_executor_statement_total';
const step = 300;
/** Short enough that one query stays far below Prometheus's limits of steps, samples and time. */
const partSeconds = 3 * daySeconds;

/** Measures `qps`, `reads` and `connections` of the workload, and the CPU use at those queries. */
export function* measureLoad(survey: Survey, { cores }: Machines): Asking<void> {
  const rates = `rate(${survey.select(statements)}[${step}s])`;
  const history: Sample[] = [];
  for (let start = Math.ceil(survey.start / step) * step; start <= survey.now; start += partSeconds) {
    const range = { start, end: Math.min(start + partSeconds - step, survey.now), step };
    history.push(...((yield { query: `sum(${rates})`, range })[0]?.samples ?? []));
  }
  const [first] = history;
  if (first === undefined) {
    survey.warn(messages.noMetric, { metric: statements, key: 'workload.qps' });
    return;
  }
  const since = dateOf(first[0]);
  const [time, qps] = history.reduce((peak, sample) => (sample[1] >= peak[1] ? sample : peak));
  if (qps < 1) {
    survey.warn(messages.idle, { since });
    return;
  }
  warnOfGaps(survey, history);
  const at = { time: timeOf(time) };
  survey.add('workload.qps', String(Math.round(qps)), messages.peak, { since, ...at });
  const mix = valuesBy('type', yield { query: `sum by (type) (${rates})`, time });
  if (mix.size > 0) survey.add('workload.reads', printShare(readShare(mix)), messages.atPeak, at);
  const [open] = yield { query: `sum(${survey.select('tidb_server_connections')})`, time };
  const connections = Math.round(lastValue(open) ?? 0);
  if (connections > 0) survey.add('workload.connections', String(connections), messages.atPeak, at);
  survey.add('observed.qps', String(Math.round(qps)), messages.atPeak, at);
  for (const [role, all] of cores) {
    const [key, metric] = [`observed.${role}Cpu`, 'process_cpu_seconds_total'];
    const query = `sum(rate(${survey.select(metric)}[${step}s]) and on (instance) ${survey.select(coresMetric[role])})`;
    const used = lastValue((yield { query, time })[0]) ?? 0;
    // The plan's share is of today's machines, also where the cluster was resized since the peak.
    const args = { used: printNumber(used), cores: all };
    if (used > 0) survey.add(key, printShare(Math.min(1, used / all)), messages.cpuAtPeak, args);
    else survey.warn(messages.noMetric, { metric, key });
  }
}

/**
 * The share of statements that do not write, from their rates by type. The cost of a write is fitted to sysbench, which
 * counts BEGIN and COMMIT as writes. So they count here too, but at most two for each statement that changes rows.
 */
export function readShare(rates: ReadonlyMap<string, number>): number {
  const sum = (types: Iterable<string>) => [...types].reduce((all, type) => all + (rates.get(type) ?? 0), 0);
  const changes = sum(['Insert', 'Replace', 'Update', 'Delete', 'LoadData']);
  const writes = changes + Math.min(2 * changes, sum(['Begin', 'Commit', 'Rollback']));
  return Math.max(0, Number((1 - writes / sum(rates.keys())).toFixed(3)));
}

function warnOfGaps(survey: Survey, history: readonly Sample[]): void {
  const gaps = history
    .map(([time], index) => ({ time, seconds: (history[index + 1]?.[0] ?? survey.now) - time - step }))
    .filter(({ seconds }) => seconds > 0);
  const missing = gaps.reduce((all, { seconds }) => all + seconds, 0);
  if (gaps[0] !== undefined)
    survey.warn(messages.gaps, {
      duration: printDuration(missing * 1000),
      time: timeOf(gaps[0].time + step),
    });
  const covered = history.length * step;
  if (covered + missing < 7 * daySeconds - step)
    survey.warn(messages.shortPeak, { duration: printDuration(covered * 1000) });
}
