/** Measures the peak query rate, and the cluster's load at that peak. */

import { sum } from '../../../base/collections/sum';
import { roleName } from '../../../base/facts/roles';
import { printDuration, printNumber, printShare } from '../../../base/units/print';
import { coresMetric, type Machines } from './machines';
import { messages } from './messages';
import { lastValue, type QuerySteps, type Sample, valuesBy } from './query';
import { dateOf, daySeconds, type Survey, timeOf } from './survey';

const statements = 'tidb_executor_statement_total';
const step = 300;
/** The period of one range query. It keeps the query far below Prometheus's limits on steps, samples and time. */
const partSeconds = 3 * daySeconds;

/** Measures `qps`, `reads` and `connections` of the workload, and the CPU use at the peak. */
export function* measureLoad(survey: Survey, { cores, counts }: Machines): QuerySteps<void> {
  const ratesOf = (metric: string) => survey.once(`rate(${survey.select(metric)}[${step}s])`);
  const rates = ratesOf(statements);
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
  if (mix.size > 0)
    survey.add('workload.reads', printShare(readShare(mix), 'exact').text, messages.atPeak, at);
  const [open] = yield { query: `sum(${survey.once(survey.select('tidb_server_connections'))})`, time };
  const connections = Math.round(lastValue(open) ?? 0);
  if (connections > 0) survey.add('workload.connections', String(connections), messages.atPeak, at);
  survey.add('observed.qps', String(Math.round(qps)), messages.atPeak, at);
  for (const [role, all] of cores) {
    const [key, metric] = [`observed.${role}Cpu`, 'process_cpu_seconds_total'];
    const query = `sum by (instance) (${ratesOf(metric)} and on (instance) ${survey.select(coresMetric[role])})`;
    const byInstance = valuesBy('instance', yield { query, time });
    const used = sum([...byInstance.values()]);
    const count = counts.get(role) ?? 0;
    if (byInstance.size > count)
      survey.warn(messages.fewerNodes, { name: roleName(role), before: byInstance.size, count, key });
    // The plan's share refers to today's machines, even if the cluster was resized since the peak.
    const args = { used: printNumber(used), cores: all };
    if (used > 0)
      survey.add(key, printShare(Math.min(1, used / all), 'exact').text, messages.cpuAtPeak, args);
    else survey.warn(messages.noMetric, { metric, key });
  }
}

/**
 * Returns the share of statements that do not write, from their rates by type. The cost of a write is fitted to
 * sysbench, which counts BEGIN and COMMIT as writes. They count here too, but at most two for each statement that
 * changes rows.
 */
export function readShare(rates: ReadonlyMap<string, number>): number {
  const rateOf = (types: Iterable<string>) => sum([...types].map((type) => rates.get(type) ?? 0));
  const changes = rateOf(['Insert', 'Replace', 'Update', 'Delete', 'LoadData']);
  const writes = changes + Math.min(2 * changes, rateOf(['Begin', 'Commit', 'Rollback']));
  return Math.max(0, Number((1 - writes / rateOf(rates.keys())).toFixed(3)));
}

function warnOfGaps(survey: Survey, history: readonly Sample[]): void {
  const gaps = history
    .map(([time], index) => ({ time, seconds: (history[index + 1]?.[0] ?? survey.now) - time - step }))
    .filter(({ seconds }) => seconds > 0);
  const missing = gaps.reduce((all, { seconds }) => all + seconds, 0);
  if (gaps[0] !== undefined)
    survey.warn(messages.gaps, {
      duration: printDuration(missing * 1000, 'exact'),
      time: timeOf(gaps[0].time + step),
    });
  const covered = history.length * step;
  if (covered + missing < 7 * daySeconds - step)
    survey.warn(messages.shortPeak, { duration: printDuration(covered * 1000, 'exact') });
}
