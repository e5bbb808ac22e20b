/**
 * Measures the peak query rate, and the cluster's load at that peak. Each `yield` sends a query to Prometheus and
 * receives its series. The `survey` builds the selectors and collects the results.
 */

import { sum } from '../../../base/collections/sum';
import { message } from '../../../base/messages/message';
import { daySeconds } from '../../../base/units/factors';
import { printDuration, printShare, printThousands } from '../../../base/units/print';
import { printDay } from '../../../base/units/print-day';
import { measureCpu } from './cpu';
import type { Machines } from './machines';
import { messages } from './messages';
import { peakSource, spikeArguments } from './peak-texts';
import { loadStep, peakOf, riseOf } from './peaks';
import { lastValue, type QuerySteps, type TimeSample, valuesBy } from './query';
import { dateOf, type Survey, timeOf } from './survey';

const statementsMetric = 'tidb_executor_statement_total';
const qpsKey = 'workload.qps';
/** The values that are too low if the history lacks the real peak. */
const peakKeys = [qpsKey, 'observed.tidbCpu', 'observed.tikvCpu'];

/** Measures `qps`, `reads`, `connections` and the cache hits at the peak of the QPS, and then the CPU of each role. */
export function* measureLoad(survey: Survey, machines: Machines): QuerySteps<void> {
  const rates = survey.rates(statementsMetric);
  const history = yield* survey.loadHistory(rates);
  const peak = peakOf(history);
  if (peak === undefined) return survey.warn(messages.noMetric, { metric: statementsMetric, key: qpsKey });
  const { time, value: qps, spike } = peak;
  const leftOut = spike !== undefined &&
    spike.value >= 1 && {
      load: message(messages.qps, { qps: printThousands(spike.value) }),
      ...spikeArguments(spike, survey.now),
    };
  if (qps < 1) {
    const since = dateOf(history[0]?.[0] ?? time);
    return survey.warn(leftOut ? messages.idleButOnce : messages.idle, { since, ...leftOut });
  }
  const { template, args } = peakSource(peak, history);
  survey.add(qpsKey, String(Math.round(qps)), template, args);
  if (leftOut) survey.doubt([qpsKey], messages.leftOut, { next: printThousands(qps), ...leftOut });
  warnOfRise(survey, history);
  warnOfGaps(survey, history);
  const peakTimeArgs = { time: timeOf(time) };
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
  // Sizing multiplies the CPU use by `workload.qps` ÷ `observed.qps`. So this is the peak of the QPS even if a CPU peaks
  // at another time: with the few statements of a nightly job, that job would count many times over.
  survey.add('observed.qps', String(Math.round(qps)), messages.atPeak, peakTimeArgs);
  yield* measureHitRate(survey, time);
  for (const role of machines.cores.keys()) yield* measureCpu(survey, role, machines, { history, peak });
}

/** Measures `observed.cacheHitRate` at `time`. Source: the series `data` of the panel Block cache hit in TiKV-Details. */
function* measureHitRate(survey: Survey, time: number): QuerySteps<void> {
  const query = `sum by (type) (${survey.rates('tikv_engine_cache_efficiency', { db: 'kv' })})`;
  const rates = valuesBy('type', yield { query, time });
  const [hits, misses] = [rates.get('block_cache_data_hit'), rates.get('block_cache_data_miss')];
  if (hits === undefined || misses === undefined || hits + misses < 1) return;
  // The disks serve the misses, so rounding must not lose any of them.
  const percent = Math.floor((10_000 * hits) / (hits + misses) + 1e-6) / 100;
  survey.add('observed.cacheHitRate', `${percent} %`, messages.atPeak, { time: timeOf(time) });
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

/** Warns if the weekly peaks rise. The rate is not written, because a few weeks cannot tell a trend from a season. */
function warnOfRise(survey: Survey, history: readonly TimeSample[]): void {
  const rise = riseOf(history);
  if (rise === undefined) return;
  survey.doubt([qpsKey], messages.rises, {
    first: printThousands(rise.first.value),
    last: printThousands(rise.last.value),
    since: printDay(dateOf(rise.first.time), dateOf(survey.now)),
    growth: `${Number((100 * rise.perMonth).toPrecision(2))} %/month`,
  });
}

/** Warns if samples are missing from the history, and if it is shorter than a week. */
function warnOfGaps(survey: Survey, history: readonly TimeSample[]): void {
  const gaps = history
    .map(([time], index) => ({ time, seconds: (history[index + 1]?.[0] ?? survey.now) - time - loadStep }))
    .filter(({ seconds }) => seconds > 0);
  const missingSeconds = gaps.reduce((total, { seconds }) => total + seconds, 0);
  if (gaps[0] !== undefined)
    survey.doubt(peakKeys, messages.gaps, {
      duration: printDuration(missingSeconds * 1000, 'exact'),
      time: timeOf(gaps[0].time + loadStep),
    });
  const coveredSeconds = history.length * loadStep;
  if (coveredSeconds + missingSeconds < 7 * daySeconds - loadStep)
    survey.doubt(peakKeys, messages.shortPeak, { duration: printDuration(coveredSeconds * 1000, 'exact') });
}
