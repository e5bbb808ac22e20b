/**
 * Asks for the values that sizing estimates if the plan omits them. These questions are asked only through a chip or
 * by key.
 */

import { unpricedMachines } from '../../answers/size/machines';
import { roleName } from '../../base/facts/roles';
import { filled, message, type Template, tr } from '../../base/messages/message';
import { printNumber } from '../../base/units/print';
import { instanceLocations } from '../../input/cluster/location';
import type { Description } from '../../model/description/describe';
import { usualRoundTripMs } from '../../model/facts/round-trips';
import { widestLevel } from '../../model/sizing/round-trips';
import { type Choice, choice } from '../new/question';
import { optionalQuestion, type PlanQuestion, typedNumber, typedSize, writes, writesKey } from './question';

const messages = {
  reads: tr('Which share of the queries are reads?'),
  cost: tr('How much CPU does a query take?'),
  simple: tr('Simple'),
  simpleIs: tr('like sysbench'),
  typical: tr('Typical'),
  typicalIs: tr('prepared statements that hit the plan cache'),
  heavy: tr('Heavy'),
  heavyIs: tr('each statement is planned anew'),
  autocommit: tr('Which share of the writes are a transaction of their own (autocommit)?'),
  cpu: tr('How much of its CPU does {name} use at the peak?'),
  cpuAt: tr('How much of its CPU does {name} use at {qps} QPS?'),
  compression: tr('How large is the data after compression, as a share of its size before?'),
  noRatio: tr('Type a share above 0 and up to 100 %, such as 45 %.'),
  headroom: tr('How much of each disk must stay free?'),
  hot: tr('How much of the data is read often?'),
  used: tr('How much disk space does a TiKV store use on average?'),
  ingest: tr('How much does the application write, before compression?'),
  cdc: tr('How many changed rows a second does TiCDC read?'),
  allWrites: tr('All writes'),
  inserts: tr('Which share of the writes are inserts?'),
  noShare: tr('Type a share from 0 to 100 %, such as 30 %.'),
  ceiling: tr('How many rows a second can one Region take?'),
  noRows: tr('Type a number above 0, such as 30000.'),
  zone: tr('In which zone does the application run?'),
  trip: tr('How long is a round trip between two {level}s?'),
  price: tr('What does a machine cost that has no price yet?'),
};

/** A question for one key. The answer is written as typed, unless `entries` converts it. */
interface Row extends Partial<Pick<PlanQuestion, 'entries'>> {
  readonly id: string;
  readonly title: Template;
  readonly choices?: readonly Choice[];
  /** An example of a typed answer. Without an example, only the choices are valid. */
  readonly example?: string;
  readonly isOpen: boolean;
}

export function estimateQuestions(cluster: Description): PlanQuestion[] {
  return [...dataRows(cluster), ...queryRows(cluster), ...cpuRows(cluster), ...latencyRows(cluster)].map(
    ({ example, ...row }) => {
      const toYaml = example?.includes('B') ? typedSize : typedNumber;
      return optionalQuestion({ entries: (answer) => writesKey(row.id, toYaml(answer)), ...row }, example);
    },
  );
}

function dataRows({ demand: { subject } }: Description): Row[] {
  const { plan, workload, measured } = subject;
  const isModelled =
    workload.knowsData && measured.usedBytes === undefined && plan?.profile?.value !== 'textbook';
  const isOwn = (formula: string) => plan?.formulas.some(({ name }) => name === formula) === true;
  return [
    {
      id: 'formulas.compression_ratio',
      title: messages.compression,
      example: '45 %',
      isOpen: isModelled && !isOwn('compression_ratio'),
      entries: (answer) => {
        const ratio = readRatio(answer);
        return ratio > 0 && ratio <= 1
          ? writes({ path: ['formulas', 'compression_ratio'], yaml: String(ratio) })
          : { ok: false, problem: message(messages.noRatio) };
      },
    },
    {
      id: 'objectives.headroom',
      title: messages.headroom,
      example: '25 %',
      isOpen: workload.knowsData && plan?.objectives.headroom === undefined,
    },
    {
      id: 'workload.hotData',
      title: messages.hot,
      example: '300 GB',
      isOpen: workload.knowsData && plan?.workload.hotData === undefined,
    },
    {
      id: 'observed.storeUsed',
      title: messages.used,
      example: '610 GiB',
      isOpen: isModelled,
    },
    {
      id: 'observed.ingest',
      title: messages.ingest,
      example: '40 GB/day',
      isOpen: workload.knowsData && plan?.observed.ingest === undefined,
    },
    {
      id: 'formulas.insert_share',
      title: messages.inserts,
      example: '30 %',
      isOpen: workload.tables.length > 0 && !isOwn('insert_share'),
      entries: (answer) =>
        readRatio(answer) <= 1
          ? writes({ path: ['formulas', 'insert_share'], yaml: String(readRatio(answer)) })
          : { ok: false, problem: message(messages.noShare) },
    },
    {
      id: 'formulas.hot_region_rows',
      title: messages.ceiling,
      example: '30000',
      isOpen: workload.tables.length > 0 && !isOwn('hot_region_rows'),
      entries: (answer) =>
        /^[1-9]\d*$/.test(answer)
          ? writes({ path: ['formulas', 'hot_region_rows'], yaml: `${answer}/1 s` })
          : { ok: false, problem: message(messages.noRows) },
    },
    {
      id: 'prices.node',
      title: messages.price,
      example: '0.4 USD/h',
      isOpen: (plan?.prices.nodes.size ?? 0) > 0 && unpricedMachines(subject) > 0,
    },
  ];
}

/** Parses `45 %` or `0.45` as a fraction. Returns NaN for any other text. */
function readRatio(answer: string): number {
  const [, digits, percent] = /^(\d*\.?\d+)\s*(%?)$/.exec(answer) ?? [];
  return Number(percent ? `${digits}e-2` : digits);
}

function queryRows({ demand: { subject, sheet }, nodes }: Description): Row[] {
  const { plan } = subject;
  const { knowsQueries } = subject.workload;
  const { reads, statements, costPerQuery, autocommit, cdc } = plan?.workload ?? {};
  const { tidbCpu, tikvCpu } = plan?.observed ?? {};
  const hasWrites = (sheet.value('write_share')?.high ?? 0) > 0;
  return [
    {
      id: 'workload.reads',
      title: messages.reads,
      example: '70 %',
      isOpen: knowsQueries && (reads ?? statements) === undefined,
    },
    {
      id: 'workload.costPerQuery',
      title: messages.cost,
      choices: (['simple', 'typical', 'heavy'] as const).map((kind) =>
        choice(kind, messages[kind], messages[`${kind}Is`]),
      ),
      isOpen: knowsQueries && (costPerQuery ?? tidbCpu) === undefined,
    },
    {
      id: 'workload.autocommit',
      title: messages.autocommit,
      example: '30 %',
      isOpen: knowsQueries && hasWrites && autocommit === undefined && !(tidbCpu && tikvCpu),
    },
    {
      id: 'workload.cdc',
      title: messages.cdc,
      choices: knowsQueries ? [choice('all', messages.allWrites)] : [],
      example: '30k',
      isOpen: cdc === undefined && nodes.some(({ role }) => role === 'ticdc'),
    },
  ];
}

/**
 * Returns the questions on measured CPU use. For TiDB and TiKV they need the QPS first, because a measurement refers
 * to a load.
 */
function cpuRows({ demand: { subject } }: Description): Row[] {
  const { plan, shapes, workload } = subject;
  const qps = plan?.observed.qps?.value.mid;
  return (['tidb', 'tikv', 'tiflash'] as const).map((role) => {
    const args = { name: roleName(role), qps: printNumber(qps ?? 0) };
    return {
      id: `observed.${role}Cpu`,
      title: filled(qps === undefined ? messages.cpu : messages.cpuAt, args),
      example: '45 %',
      isOpen:
        shapes[role].count > 0 &&
        plan?.observed[`${role}Cpu`] === undefined &&
        (workload.knowsQueries || role === 'tiflash'),
    };
  });
}

/** Returns the questions that matter only for `objectives.p99`. */
function latencyRows({ demand: { subject } }: Description): Row[] {
  const { plan, cluster } = subject;
  const level = widestLevel(subject);
  if (plan?.objectives.p99 === undefined || level === undefined) return [];
  const zones = new Set([...instanceLocations(cluster).values()].flatMap((one) => one.value('zone') ?? []));
  const { mid } = usualRoundTripMs[level];
  return [
    {
      id: `network.${level}`,
      title: filled(messages.trip, { level }),
      example: `${2 * mid} ms`,
      isOpen: plan.network[level] === undefined,
    },
    {
      id: 'workload.zone',
      title: messages.zone,
      choices: [...zones].map((zone) => choice(zone)),
      isOpen: zones.size > 1 && plan.workload.zone === undefined,
    },
  ];
}
