/** Measures the CPU use of a role at its own peak. Each `yield` sends a query to Prometheus and receives its series. */

import { sum } from '../../../base/collections/sum';
import { roleName } from '../../../base/facts/roles';
import { message } from '../../../base/messages/message';
import { printNumber, printShare, printThousands } from '../../../base/units/print';
import { coresMetric, type Machines, type ScrapedRole } from './machines';
import { messages } from './messages';
import { peakSource, spikeArguments } from './peak-texts';
import { notableFactor, type Peak, peakOf } from './peaks';
import { type QuerySteps, type TimeSample, valuesBy } from './query';
import { type Survey, timeOf } from './survey';

const metric = 'process_cpu_seconds_total';
/** A difference of less than this share of the cores is not worth a warning. */
const notableShare = 0.05;

/** Measures `observed.tidbCpu` or `observed.tikvCpu`, and how unevenly the nodes share that work. */
export function* measureCpu(
  survey: Survey,
  role: ScrapedRole,
  machines: Machines,
  queries: { readonly history: readonly TimeSample[]; readonly peak: Peak },
): QuerySteps<void> {
  const [key, name, cores] = [`observed.${role}Cpu`, roleName(role), machines.cores.get(role)];
  if (cores === undefined) return;
  const rates = `${survey.rates(metric)} and on (instance) ${survey.select(coresMetric[role])}`;
  // The peak is that of the cores in use, and the plan gives it as a share of today's cores. So the days before and
  // after a change of the nodes can be compared.
  const history = yield* survey.loadHistory(rates, queries.history[0]?.[0]);
  const shareOf = (used: number) => Math.min(1, used / cores);
  const peak = peakOf(history);
  if (!peak?.value) return survey.warn(messages.noMetric, { metric, key });
  survey.add(key, printShare(shareOf(peak.value), 'exact').text, messages.cpuAtPeak, {
    used: printNumber(peak.value),
    cores,
    peak: peakSource(peak, history),
  });

  const printUse = (used: number) => printShare(shareOf(used), 'rough');
  const exceeds = (more: number, less: number) =>
    more > notableFactor * less && shareOf(more) - shareOf(less) > notableShare;
  if (peak.spike !== undefined && exceeds(peak.spike.value, peak.value))
    survey.doubt([key], messages.leftOut, {
      load: message(messages.cpuUse, { name, use: printUse(peak.spike.value) }),
      next: printUse(peak.value),
      ...spikeArguments(peak.spike, survey.now),
    });
  const [usedByQueries, qps] = [valueAt(history, queries.peak.time), valueAt(queries.history, peak.time)];
  if (usedByQueries !== undefined && qps !== undefined && exceeds(peak.value, usedByQueries))
    survey.doubt([key], messages.ownPeak, {
      name,
      use: printUse(peak.value),
      qps: printThousands(qps),
      other: printUse(usedByQueries),
    });

  // A hot node may be busier at the peak of the QPS than any node is during an even batch job.
  const candidates = [];
  for (const time of new Set([peak.time, queries.peak.time])) {
    const used = valuesBy('instance', yield { query: `sum by (instance) (${rates})`, time });
    const count = machines.counts.get(role) ?? 0;
    if (time === peak.time && used.size > count)
      survey.doubt([key], messages.fewerNodes, { name, before: used.size, count, key });
    const busiest = busiestOf(used, machines.coresByInstance);
    const shareOfPeak = Math.min(1, sum([...used.values()]) / peak.value);
    if (busiest !== undefined) candidates.push({ ...busiest, time, skew: busiest.skew * shareOfPeak });
  }
  const [busiest] = candidates.sort((a, b) => b.skew - a.skew);
  if (busiest !== undefined)
    survey.add(`observed.cpuSkew.${role}`, Math.max(1, busiest.skew).toFixed(2), messages.busiest, {
      instance: busiest.instance,
      use: printShare(busiest.use),
      time: timeOf(busiest.time),
    });
}

function valueAt(history: readonly TimeSample[], time: number): number | undefined {
  return history.find(([at]) => at === time)?.[1];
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
