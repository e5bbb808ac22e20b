/**
 * Lists the guesses of a plan, which are the inputs that it leaves uncertain. Each comes with the demand that results
 * if it turns out badly.
 */

import { cachedDemandOf, printQueryMs, queryCostOf } from '../../../answers/size/verdict/query-cost';
import { queryRoles } from '../../../base/facts/query-costs';
import { type Message, type Template, tr } from '../../../base/messages/message';
import { printBytes, printNumber, printShare } from '../../../base/units/print';
import { exactly } from '../../../base/units/quantity';
import { defaultSampling } from '../../../engines/formula/sampling';
import type { Growth } from '../../../input/formats/plan/growth';
import type { Description } from '../../../model/description/describe';
import { componentNames } from '../../../model/sizing/components';
import { type Demand, demandOf } from '../../../model/sizing/demand';
import { isCpuGuessed } from '../../../model/sizing/measured/query-class';

export interface OpenGuess {
  /** The key of the plan that settles the guess. */
  readonly key: string;
  /** The demand if the guess turns out badly. */
  readonly demand: Demand;
  /** The formulas or inputs that a measurement would make certain. Empty for a growth rate that the plan omits. */
  readonly names: readonly string[];
  /** A sentence on the guess. The caller fills in `{effect}`, and `args` has the other arguments. */
  readonly template: Template;
  readonly args: Message['args'];
  /** True if only the application's real traffic can settle the guess. */
  readonly needsTraffic?: true;
  /** True if the recommended design keeps no margin for the guess. */
  readonly hasNoMargin?: boolean;
}

/** An input that is known only as a range from low to high. */
interface UncertainInput {
  readonly key: string;
  /** The formulas or inputs that are raised to their high ends. The sentence shows the figures of the first. */
  readonly names: readonly [string, ...string[]];
  readonly print: (value: number) => string | Message;
  readonly template: Template;
}

const printSize = (value: number) => printBytes(value, 'decimal');

const uncertainInputs: readonly UncertainInput[] = [
  {
    key: 'workload.data',
    names: ['data'],
    print: printSize,
    template: tr('The data is assumed to be {mid} before compression. With {high}, {effect}.'),
  },
  {
    key: 'workload.qps',
    names: ['qps'],
    print: printNumber,
    template: tr('The peak is assumed to be {mid} QPS. With {high}, {effect}.'),
  },
  {
    key: 'formulas.compression_ratio',
    names: ['compression_ratio'],
    print: printShare,
    template: tr('Compression is assumed to shrink the data to {mid}. At {high}, {effect}.'),
  },
  {
    key: 'workload.autocommit',
    names: ['autocommit_share'],
    print: printShare,
    template: tr('{mid} of the writes are assumed to use autocommit. At {high}, {effect}.'),
  },
  {
    key: 'workload.reads',
    names: ['write_share'],
    print: (writeShare) => printShare(1 - writeShare),
    template: tr('{mid} of the queries are assumed to be reads. At {high}, {effect}.'),
  },
  {
    key: 'workload.tables[].row',
    names: ['row_bytes', 'indexed_row_bytes'],
    print: printSize,
    template: tr('A row is assumed to have {mid}. With {high}, {effect}.'),
  },
  {
    key: 'workload.statements',
    names: ['rows_read'],
    print: (rows) => printNumber(Math.round(rows)),
    template: tr('A read is assumed to return {mid} rows. With {high} rows, {effect}.'),
  },
  {
    key: 'formulas.cold_share',
    names: ['cold_share'],
    print: printShare,
    template: tr('{mid} of the reads are assumed to go to cold data. At {high}, {effect}.'),
  },
];

const noGrowthSentences = {
  growth: tr('The data is assumed not to grow. If it grows by {rate} a year, {effect}.'),
  qpsGrowth: tr('The QPS is assumed not to grow. If it grows by {rate} a year, {effect}.'),
};

const queryCostSentences = {
  guess: tr(
    'A query is assumed to take {mid} ms of {name}’s CPU. If your queries are heavy and take {high} ms, {effect}.',
  ),
  orCached: tr(
    'A query is assumed to take {mid} ms of {name}’s CPU, which lies between a cached prepared statement ({ms} ms) and a heavy query ({high} ms). If your queries are heavy, {effect}.',
  ),
};

/** The yearly growth that is tried if the plan states none. */
const exampleGrowth = 0.3;

/**
 * Returns one guess for each uncertain input, with that input at its high end and all others at their middle. Also
 * returns a guess for each growth rate that the plan omits.
 */
export function openGuesses(described: Description): OpenGuess[] {
  const { subject, sheet } = described.demand;
  const { plan, profile, workload } = subject;
  if (plan === undefined) return [];

  const rangeGuesses = uncertainInputs.flatMap(({ key, names, print, template }) => {
    const demand = demandOf(subject, profile, { ...defaultSampling, raised: new Set(names) });
    const [mid = 0, high = 0] = [sheet, demand.sheet].map((oneSheet) => oneSheet.value(names[0])?.mid);
    return high > mid ? { key, demand, names, template, args: { mid: print(mid), high: print(high) } } : [];
  });
  const rate: Growth = { origin: 'default', value: { dimension: 'growth', ...exactly(exampleGrowth) } };
  const growthGuesses = (['growth', 'qpsGrowth'] as const).flatMap((name) => {
    if (plan.workload[name] !== undefined || (name === 'qpsGrowth' && !workload.knowsQueries)) return [];
    const planWithGrowth = { ...plan, workload: { ...plan.workload, [name]: rate } };
    return {
      key: `workload.${name}`,
      demand: demandOf({ ...subject, plan: planWithGrowth }),
      names: [],
      template: noGrowthSentences[name],
      args: { rate: printShare(exampleGrowth) },
    };
  });
  return [...rangeGuesses, ...queryCostGuess(described), ...growthGuesses];
}

/** Returns the guess at the CPU time of a query, or none if that time is certain or no figure rests on it. */
function queryCostGuess(described: Description): OpenGuess[] {
  const { subject, sheet } = described.demand;
  const cost = queryCostOf(described);
  const role = queryRoles.find((one) => cost?.ms[one]);
  if (cost === undefined || role === undefined) return [];
  const names = queryRoles.map((one) => `${one}_query_factor`);
  const demand = demandOf(subject, subject.profile, { ...defaultSampling, raised: new Set(names) });
  const [mid = 0, high = 0] = [sheet, demand.sheet].map((one) => one.value(`${role}_cost`)?.mid);
  if (high <= mid) return [];
  const cached = cachedDemandOf(described);
  const args = {
    name: componentNames[role],
    mid: printQueryMs(described.demand, role),
    ms: cached ? printQueryMs(cached, role) : '',
    high: printQueryMs(demand, role),
  };
  // Once the class of the queries is stated, only a measurement narrows the range.
  const key = subject.plan?.workload.costPerQuery ? `observed.${role}Cpu` : 'workload.costPerQuery';
  const hasNoMargin = queryRoles.some((one) => isCpuGuessed(subject, one));
  return [
    {
      key,
      demand,
      names,
      template: queryCostSentences[cached ? 'orCached' : 'guess'],
      args,
      needsTraffic: true,
      hasNoMargin,
    },
  ];
}
