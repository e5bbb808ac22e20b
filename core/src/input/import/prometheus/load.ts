/**
 * Measures the peak query rate, and the cluster's load at that peak. Each `yield` sends a query to Prometheus and
 * receives its series. The `survey` builds the selectors and collects the results.
 */

import { sum } from '../../../base/collections/sum';
import { roleName } from '../../../base/facts/roles';
import { daySeconds } from '../../../base/units/factors';
import { printDuration, printNumber, printShare } from '../../../base/units/print';
import { coresMetric, type Machines } from './machines';
import { messages } from './messages';
import { lastValue, type QuerySteps, type TimeSample, valuesBy } from './query';
import { dateOf, type Survey, timeOf } from './survey';

const statementsMetric = 'tidb_executor_statement_total';
/** The seconds between two samples, which is also the window of each rate. */
const step = 300;
/**
 * The time span of one range query. The history is queried in parts, to stay far below Prometheus's limits on steps,
 * samples and time.
 */
const partSeconds = 3 * daySeconds;

/** Measures `qps`, `reads` and `connections` of the workload, and the CPU use and the cache hits at the peak. */
export function* measureLoad(survey: Survey, { cores, coresByInstance, counts }: Machines): QuerySteps<void> {
  const ratesOf = (metric: string) => survey.deduplicated(`rate(${survey.select(metric)}[${step}s])`);
  const rates = ratesOf(statementsMetric);
  const history: TimeSample[] = [];
  for (let start = Math.ceil(survey.start / step) * step; start <= survey.now; start += partSeconds) {
    const range = { start, end: Math.min(start + partSeconds - step, survey.now), step };
    history.push(...((yield { query: `sum(${rates})`, range })[0]?.samples ?? []));
  }
  const [first] = history;
  if (first === undefined) {
    survey.warn(messages.noMetric, { metric: statementsMetric, key: 'workload.qps' });
    return;
  }
  const since = dateOf(first[0]);
  // A sample is a pair of a time and a value. Find the sample with the highest value.
  const [time, qps] = history.reduce((peak, sample) => (sample[1] >= peak[1] ? sample : peak));
  if (qps < 1) {
    survey.warn(messages.idle, { since });
    return;
  }
  warnOfGaps(survey, history);
  const peakTimeArgs = { time: timeOf(time) };
  survey.add('workload.qps', String(Math.round(qps)), messages.peak, { since, ...peakTimeArgs });
  const ratesByType = valuesBy('type', yield { query: `sum by (type) (${rates})`, time });
  if (ratesByType.size > 0)
    survey.add(
      'workload.reads',
      printShare(readShare(ratesByType), 'exact').text,
      messages.atPeak,
      peakTimeArgs,
    );
  const [connectionSeries] = yield {
    query: `sum(${survey.deduplicated(survey.select('tidb_server_connections'))})`,
    time,
  };
  const connections = Math.round(lastValue(connectionSeries) ?? 0);
  if (connections > 0) survey.add('workload.connections', String(connections), messages.atPeak, peakTimeArgs);
  survey.add('observed.qps', String(Math.round(qps)), messages.atPeak, peakTimeArgs);
  yield* measureHitRate(survey, time);
  for (const [role, totalCores] of cores) {
    const [key, metric] = [`observed.${role}Cpu`, 'process_cpu_seconds_total'];
    const query = `sum by (instance) (${ratesOf(metric)} and on (instance) ${survey.select(coresMetric[role])})`;
    const usedCoresByInstance = valuesBy('instance', yield { query, time });
    const usedCores = sum([...usedCoresByInstance.values()]);
    const instancesToday = counts.get(role) ?? 0;
    if (usedCoresByInstance.size > instancesToday)
      survey.warn(messages.fewerNodes, {
        name: roleName(role),
        before: usedCoresByInstance.size,
        count: instancesToday,
        key,
      });
    // The plan gives the CPU use as a share of today's machines, so divide by today's cores even if the cluster was
    // resized since the peak.
    const args = { used: printNumber(usedCores), cores: totalCores };
    if (usedCores > 0)
      survey.add(
        key,
        printShare(Math.min(1, usedCores / totalCores), 'exact').text,
        messages.cpuAtPeak,
        args,
      );
    else survey.warn(messages.noMetric, { metric, key });
    const busiest = busiestOf(usedCoresByInstance, coresByInstance);
    if (busiest !== undefined)
      survey.add(`observed.cpuSkew.${role}`, busiest.skew.toFixed(2), messages.busiestAtPeak, {
        instance: busiest.instance,
        use: printShare(busiest.use),
      });
  }
}

/** Measures `observed.cacheHitRate` at `time`. Source: the series `data` of the panel Block cache hit in TiKV-Details. */
function* measureHitRate(survey: Survey, time: number): QuerySteps<void> {
  const blocks = survey.select('tikv_engine_cache_efficiency', { db: 'kv' });
  const query = `sum by (type) (${survey.deduplicated(`rate(${blocks}[${step}s])`)})`;
  const rates = valuesBy('type', yield { query, time });
  const [hits, misses] = [rates.get('block_cache_data_hit'), rates.get('block_cache_data_miss')];
  if (hits === undefined || misses === undefined || hits + misses < 1) return;
  // The disks serve the misses, so rounding must not lose any of them.
  const percent = Math.floor((10_000 * hits) / (hits + misses) + 1e-6) / 100;
  survey.add('observed.cacheHitRate', `${percent} %`, messages.atPeak, { time: timeOf(time) });
}

/**
 * Returns the instance that uses the largest share of its cores, and that share divided by the mean. Instances that have
 * been removed since do not count. Returns undefined unless several instances have used their CPU.
 */
export function busiestOf(
  usedCoresByInstance: ReadonlyMap<string, number>,
  coresByInstance: ReadonlyMap<string, number>,
): { instance: string; use: number; skew: number } | undefined {
  const instances = [...usedCoresByInstance].flatMap(([instance, used]) => {
    const cores = coresByInstance.get(instance);
    return cores && used > 0 ? { instance, used, cores, use: used / cores } : [];
  });
  const [busiest, second] = instances.toSorted((a, b) => b.use - a.use);
  if (busiest === undefined || second === undefined) return undefined;
  const meanUse = sum(instances.map(({ used }) => used)) / sum(instances.map(({ cores }) => cores));
  return { instance: busiest.instance, use: busiest.use, skew: busiest.use / meanUse };
}

/**
 * Returns the share of statements that do not write, from their rates by type. Regionwise's cost of a write is
 * calibrated with sysbench, which counts BEGIN and COMMIT as writes. So they count as writes here too, up to two for
 * each statement that changes rows.
 */
export function readShare(rates: ReadonlyMap<string, number>): number {
  const rateOf = (types: Iterable<string>) => sum([...types].map((type) => rates.get(type) ?? 0));
  const rowChanges = rateOf(['Insert', 'Replace', 'Update', 'Delete', 'LoadData']);
  const writes = rowChanges + Math.min(2 * rowChanges, rateOf(['Begin', 'Commit', 'Rollback']));
  return Math.max(0, Number((1 - writes / rateOf(rates.keys())).toFixed(3)));
}

/** Warns if samples are missing from the history, and if it is shorter than a week. */
function warnOfGaps(survey: Survey, history: readonly TimeSample[]): void {
  const gaps = history
    .map(([time], index) => ({ time, seconds: (history[index + 1]?.[0] ?? survey.now) - time - step }))
    .filter(({ seconds }) => seconds > 0);
  const missingSeconds = gaps.reduce((total, { seconds }) => total + seconds, 0);
  if (gaps[0] !== undefined)
    survey.warn(messages.gaps, {
      duration: printDuration(missingSeconds * 1000, 'exact'),
      time: timeOf(gaps[0].time + step),
    });
  const coveredSeconds = history.length * step;
  if (coveredSeconds + missingSeconds < 7 * daySeconds - step)
    survey.warn(messages.shortPeak, { duration: printDuration(coveredSeconds * 1000, 'exact') });
}
