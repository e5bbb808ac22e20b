/** Defines the controls for data, QPS and growth. They edit the plan, and scale the measurements that depend on them. */

import { scaleObserved } from '../../answers/size/observed';
import { type Message, message, tr, trAs, verbatim } from '../../base/messages/message';
import { printBytes, printNumber, printShare } from '../../base/units/print';
import { type Interval, isExact } from '../../base/units/quantity';
import type { Observed, Plan } from '../../input/formats/plan/plan';
import { describeCluster } from '../../model/description/describe';
import { sources } from '../../model/sizing/assumptions';
import { familiesOf } from '../../model/sizing/families';
import { dataAfter } from '../../model/sizing/growing';
import { hasTiFlashTables } from '../../model/sizing/subject';
import { type ControlDefinition, type Writing, written } from './control-definition';
import type { Draft } from './draft';
import { overriddenByDump, storesDump } from './refusals';
import { gigabytes, roundNumbers, sizeYaml } from './sizes';

const labels = {
  data: tr('Data'),
  qps: trAs('peak', 'QPS'),
  growth: tr('Growth'),
};

const messages = {
  about: tr('about {value}'),
  yearly: tr('{share} a year'),
  daily: tr('{bytes} a day'),
  range: tr('One value replaces the range of workload.{key}.'),
  scaled: tr('These measurements of the plan are scaled along: {keys}.'),
  tables: tr('The tables of the plan keep their sizes, so the data of TiFlash stays the same.'),
  measuredAt: tr('The plan gets observed.qps, so that the measured use of the CPUs stays that of {qps} QPS.'),
  unmeasured: tr(
    'The measured use of the CPUs is taken to be that of this QPS. Give the QPS of the measurement as observed.qps.',
  ),
  idle: tr('Growth counts only once the data is known.'),
};

const secondsOfDay = 86_400;

/** Returns the control for the data, in bytes. A size that is estimated from other facts is marked as an estimate. */
export function dataControl({ cluster, plan }: Draft): ControlDefinition {
  const { workload, measured } = describeCluster(cluster, plan).demand.subject;
  const known = workload.given.get('data');
  const family = familiesOf(cluster, plan).data;
  const print = (bytes: number) => printBytes(bytes, family);
  // Round, because the steps are whole bytes and `1.2 TiB` is not.
  const present = known && Math.round(known.value.mid);
  const isGiven = plan?.workload.data !== undefined && known?.source === sources.plan;
  const isEstimate = known !== undefined && !isGiven && known.source !== sources.counted;
  return {
    key: 'data',
    label: labels.data,
    present,
    presentText: isEstimate
      ? message(messages.about, { value: print(known.value.mid) })
      : rangeOf(known?.value, print),
    usual: gigabytes(1000, family),
    steps: () =>
      around(present ? present / 1e9 : undefined, 100, 200_000).map((size) => gigabytes(size, family)),
    print: (bytes) => message(verbatim(print(bytes))),
    refusal: overriddenByDump(measured.usedBytes?.isCounted ? storesDump(cluster) : undefined),
    write: (bytes) => {
      const along = scaledAlong(plan, ['storeUsed', 'regions'], present ? bytes / present : 1);
      return written({
        entries: [{ path: ['workload', 'data'], yaml: sizeYaml(bytes) }],
        edits: along.edits,
        notes: [
          ...rangeNote('data', isGiven ? known?.value : undefined),
          ...along.notes,
          ...(hasTiFlashTables(plan) ? [message(messages.tables)] : []),
        ],
      });
    },
  };
}

/** Returns the control for the queries a second at the peak. */
export function qpsControl({ plan }: Draft): ControlDefinition {
  const { workload, observed } = plan ?? {};
  const known = (workload?.qps ?? observed?.qps)?.value;
  const present = known?.mid;
  // Without observed.qps, a measured CPU use is assumed to belong to the planned load, even if that load changes.
  const isLoose = (observed?.tidbCpu ?? observed?.tikvCpu) !== undefined && observed?.qps === undefined;
  return {
    key: 'qps',
    label: labels.qps,
    present,
    presentText: rangeOf(known, printNumber),
    usual: 10_000,
    steps: () => around(present, 500, 1_000_000).filter(Number.isInteger),
    print: (qps) => message(verbatim(printNumber(qps))),
    write: (qps) => {
      const along = scaledAlong(plan, ['ingest'], present ? qps / present : 1);
      const loose = present
        ? message(messages.measuredAt, { qps: printNumber(present) })
        : message(messages.unmeasured);
      return written({
        entries: [
          { path: ['workload', 'qps'], yaml: String(qps) },
          ...(isLoose && present ? [{ path: ['observed', 'qps'], yaml: String(present) }] : []),
        ],
        edits: along.edits,
        notes: [...rangeNote('qps', workload?.qps?.value), ...(isLoose ? [loose] : []), ...along.notes],
      });
    },
  };
}

const growthPercents = [0, 5, 10, 15, 20, 25, 30, 40, 50, 60, 70, 80, 90, 100, 125, 150, 200, 300];

/**
 * Returns the control for growth, as a fraction a year. Bytes a day are converted to the fraction that they add in
 * the first year.
 */
export function growthControl({ cluster, plan }: Draft): ControlDefinition {
  const growth = plan?.workload.growth;
  const data = describeCluster(cluster, plan).demand.subject.workload.given.get('data')?.value.mid;
  const daily = growth?.value.dimension === 'byteRate' ? growth.value : undefined;
  const firstYear = growth && data ? dataAfter(data, 12, growth, 'mid') / data - 1 : undefined;
  const printDaily = (rate: number) => printBytes(rate * secondsOfDay, daily?.family);
  const shares = rangeOf(growth?.value, (share) => printShare(share, 'exact'));
  return {
    key: 'growth',
    label: labels.growth,
    present: daily ? firstYear : growth?.value.mid,
    presentText: daily
      ? message(messages.daily, { bytes: rangeOf(daily, printDaily) ?? printDaily(daily.mid) })
      : shares && message(messages.yearly, { share: shares }),
    usual: 0.2,
    steps: () => growthPercents.map((percent) => percent / 100),
    print: (share) => message(messages.yearly, { share: printShare(share) }),
    write: (share) =>
      written({
        entries: [{ path: ['workload', 'growth'], yaml: `${Number((share * 100).toPrecision(6))} %/year` }],
        notes: [
          ...rangeNote('growth', growth?.value),
          ...(data === undefined ? [message(messages.idle)] : []),
        ],
      }),
  };
}

/** Returns the edits that multiply the plan's measurements `keys` by `factor`, and a note that names them. */
export function scaledAlong(
  plan: Plan | undefined,
  keys: readonly (keyof Observed)[],
  factor: number,
): Required<Pick<Writing, 'edits' | 'notes'>> {
  const own = factor === 1 ? [] : keys.filter((key) => plan?.observed[key] !== undefined);
  const names = own.map((key) => `observed.${key}`).join(', ');
  return {
    edits: own.flatMap((key) => scaleObserved(plan, key, factor)),
    notes: own.length === 0 ? [] : [message(messages.scaled, { keys: names })],
  };
}

/**
 * Returns round steps from a tenth of the present value to ten times as much, or from `least` to `most` if it is
 * unknown.
 */
function around(present: number | undefined, least: number, most: number): number[] {
  return present ? roundNumbers(present / 10, present * 10) : roundNumbers(least, most);
}

function rangeOf(
  known: Interval | undefined,
  print: (value: number) => string | Message,
): Message | undefined {
  return known === undefined || isExact(known)
    ? undefined
    : message(verbatim('{low}–{high}'), { low: print(known.low), high: print(known.high) });
}

function rangeNote(key: string, known: Interval | undefined): Message[] {
  return known === undefined || isExact(known) ? [] : [message(messages.range, { key })];
}
