/** The questions about what sizing estimates when the plan is silent. Only a chip or a key asks them. */

import { unpricedMachines } from '../../answers/size/machines';
import { roleName } from '../../base/facts/roles';
import { filled, message, type Template, tr } from '../../base/messages/message';
import { printNumber, printShare } from '../../base/units/print';
import { standings } from '../../input/cluster/location';
import { quantityText } from '../../input/formats/plan/edit';
import type { Description } from '../../model/description/describe';
import { usualRoundTripMs } from '../../model/facts/round-trips';
import type { ChipTopic } from '../../model/results/report';
import { widestLevel } from '../../model/sizing/round-trips';
import { type Choice, choice } from '../new/question';
import { orType, type PlanQuestion, unknown, unknownChoice, writes, writesKey } from './question';

const messages = {
  reads: tr('Which share of the queries are reads?'),
  readsChip: tr('{share} reads'),
  cost: tr('How much CPU does a query take?'),
  costChip: tr('simple queries'),
  simple: tr('Simple'),
  simpleIs: tr('like sysbench'),
  typical: tr('Typical'),
  typicalIs: tr('prepared statements that hit the plan cache'),
  heavy: tr('Heavy'),
  heavyIs: tr('each statement is planned anew'),
  autocommit: tr('Which share of the writes are a transaction of their own (autocommit)?'),
  autocommitChip: tr('no autocommit'),
  cpu: tr('How much of its CPU does {name} use at the peak?'),
  cpuAt: tr('How much of its CPU does {name} use at {qps} QPS?'),
  cpuChip: tr('{name} CPU use ?'),
  compression: tr('How large is the data after compression, as a share of its size before?'),
  compressionChip: tr('compression {share}'),
  noRatio: tr('Type a share above 0 and up to 100 %, such as 45 %.'),
  headroom: tr('How much of each disk must stay free?'),
  headroomChip: tr('headroom {share}'),
  hot: tr('How much of the data is read often?'),
  hotChip: tr('hot data ?'),
  used: tr('How much disk space does a TiKV store use on average?'),
  usedChip: tr('used disk space ?'),
  ingest: tr('How much does the application write, before compression?'),
  ingestChip: tr('write rate ?'),
  cdc: tr('How many changed rows a second does TiCDC read?'),
  cdcChip: tr('TiCDC load ?'),
  allWrites: tr('All writes'),
  inserts: tr('Which share of the writes are inserts?'),
  insertsChip: tr('inserts ?'),
  noShare: tr('Type a share from 0 to 100 %, such as 30 %.'),
  ceiling: tr('How many rows a second can one Region take?'),
  ceilingChip: tr('{rows} rows/s a Region'),
  noRows: tr('Type a number above 0, such as 30000.'),
  zone: tr('In which zone does the application run?'),
  zoneChip: tr('zone of the application ?'),
  trip: tr('How long is a round trip between two {level}s?'),
  tripChip: tr('{ms} ms between {level}s'),
  price: tr('What does a machine cost that has no price yet?'),
  priceChip: tr('price of other machines ?'),
};

/** A question for one key. Its answer is written as it is, unless `entries` says otherwise. */
interface Row extends Partial<Pick<PlanQuestion, 'entries'>> {
  readonly id: string;
  readonly title: Template;
  readonly label: Template;
  readonly choices: readonly (string | Choice)[];
  /** Of a typed answer. Without one, only the choices count. */
  readonly example?: string;
  readonly isOpen: boolean;
  /** Default: capacity. */
  readonly topics?: readonly ChipTopic[];
  readonly settles?: readonly string[];
}

/** No choice is suggested: Enter alone would turn a guess into a stated fact. */
export function estimateQuestions(cluster: Description): PlanQuestion[] {
  return [...dataRows(cluster), ...queryRows(cluster), ...cpuRows(cluster), ...latencyRows(cluster)].map(
    ({ id, title, label, choices, example, isOpen, topics = ['capacity'], settles = [], entries }) => ({
      id,
      title,
      choices: [...choices.map((one) => (typeof one === 'string' ? choice(one) : one)), unknownChoice()],
      suggested: unknown,
      ...(example !== undefined && { hint: orType(example) }),
      isOpen,
      isOptional: true,
      chip: { label, topics, settles },
      entries: entries ?? ((answer) => writesKey(id, quantityText(answer))),
    }),
  );
}

function dataRows({ demand: { subject, sheet } }: Description): Row[] {
  const { plan, workload, measured } = subject;
  const isModelled =
    workload.knowsData && measured.usedBytes === undefined && plan?.profile?.value !== 'textbook';
  const share = (name: string) => ({ share: printShare(sheet.value(name)?.mid ?? 0) });
  const isOwn = (formula: string) => plan?.formulas.some(({ name }) => name === formula) === true;
  return [
    {
      id: 'formulas.compression_ratio',
      title: messages.compression,
      label: filled(messages.compressionChip, share('compression_ratio')),
      choices: ['25 %', '40 %', '60 %', '100 %'],
      example: '45 %',
      isOpen: isModelled && !isOwn('compression_ratio'),
      topics: ['capacity', 'writes'],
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
      label: filled(messages.headroomChip, share('headroom')),
      choices: ['10 %', '20 %', '30 %'],
      example: '25 %',
      isOpen: workload.knowsData && plan?.objectives.headroom === undefined,
    },
    {
      id: 'workload.hotData',
      title: messages.hot,
      label: messages.hotChip,
      choices: ['1 %', '5 %', '20 %', '100 %'],
      example: '300 GB',
      isOpen: workload.knowsData && plan?.workload.hotData === undefined,
    },
    {
      id: 'observed.storeUsed',
      title: messages.used,
      label: messages.usedChip,
      choices: [],
      example: '610 GiB',
      isOpen: isModelled,
      topics: [],
    },
    {
      id: 'observed.ingest',
      title: messages.ingest,
      label: messages.ingestChip,
      choices: ['10 GB/day', '100 GB/day', '1 TB/day'],
      example: '40 GB/day',
      isOpen: workload.knowsData && plan?.observed.ingest === undefined,
      // With queries, the write rate follows from them.
      topics: workload.knowsQueries ? [] : ['capacity'],
    },
    {
      id: 'formulas.insert_share',
      title: messages.inserts,
      label: messages.insertsChip,
      choices: ['0 %', '50 %', '100 %'],
      example: '30 %',
      isOpen: workload.tables.length > 0 && !isOwn('insert_share'),
      topics: [],
      entries: (answer) =>
        readRatio(answer) <= 1
          ? writes({ path: ['formulas', 'insert_share'], yaml: String(readRatio(answer)) })
          : { ok: false, problem: message(messages.noShare) },
    },
    {
      id: 'formulas.hot_region_rows',
      title: messages.ceiling,
      label: filled(messages.ceilingChip, { rows: printNumber(sheet.value('hot_region_rows')?.mid ?? 0) }),
      choices: [],
      example: '30000',
      isOpen: workload.tables.length > 0 && !isOwn('hot_region_rows'),
      topics: [],
      entries: (answer) =>
        /^[1-9]\d*$/.test(answer)
          ? writes({ path: ['formulas', 'hot_region_rows'], yaml: `${answer}/1 s` })
          : { ok: false, problem: message(messages.noRows) },
    },
    {
      id: 'prices.node',
      title: messages.price,
      label: messages.priceChip,
      choices: [],
      example: '0.4 USD/h',
      isOpen: (plan?.prices.nodes.size ?? 0) > 0 && unpricedMachines(subject) > 0,
    },
  ];
}

/** `45 %` or `0.45`. Not a number for any other text. */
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
      label: filled(messages.readsChip, { share: printShare(sheet.value('read_share')?.mid ?? 0) }),
      choices: ['50 %', '80 %', '95 %'],
      example: '70 %',
      isOpen: knowsQueries && (reads ?? statements) === undefined,
      topics: ['capacity', 'writes'],
    },
    {
      id: 'workload.costPerQuery',
      title: messages.cost,
      label: messages.costChip,
      choices: (['simple', 'typical', 'heavy'] as const).map((kind) =>
        choice(kind, messages[kind], messages[`${kind}Is`]),
      ),
      isOpen: knowsQueries && (costPerQuery ?? tidbCpu) === undefined,
    },
    {
      id: 'workload.autocommit',
      title: messages.autocommit,
      label: messages.autocommitChip,
      choices: ['0 %', '50 %', '100 %'],
      example: '30 %',
      isOpen: knowsQueries && hasWrites && autocommit === undefined && !(tidbCpu && tikvCpu),
    },
    {
      id: 'workload.cdc',
      title: messages.cdc,
      label: messages.cdcChip,
      choices: [...(knowsQueries ? [choice('all', messages.allWrites)] : []), '5k', '20k', '100k'],
      example: '30k',
      isOpen: cdc === undefined && nodes.some(({ role }) => role === 'ticdc'),
    },
  ];
}

/** For TiDB and TiKV the QPS come first: a measured use stands for a number of queries. */
function cpuRows({ demand: { subject } }: Description): Row[] {
  const { plan, shapes, workload } = subject;
  const qps = plan?.observed.qps?.value.mid;
  return (['tidb', 'tikv', 'tiflash'] as const).map((role) => {
    const args = { name: roleName(role), qps: printNumber(qps ?? 0) };
    return {
      id: `observed.${role}Cpu`,
      title: filled(qps === undefined ? messages.cpu : messages.cpuAt, args),
      label: filled(messages.cpuChip, args),
      choices: ['10 %', '25 %', '50 %', '75 %'],
      example: '45 %',
      isOpen:
        shapes[role].count > 0 &&
        plan?.observed[`${role}Cpu`] === undefined &&
        (workload.knowsQueries || role === 'tiflash'),
      topics: ['capacity', 'failures'],
      settles: ['observed'],
    };
  });
}

/** Only a p99 depends on these. */
function latencyRows({ demand: { subject } }: Description): Row[] {
  const { plan, cluster } = subject;
  const level = widestLevel(subject);
  if (plan?.objectives.p99 === undefined || level === undefined) return [];
  const zones = new Set([...standings(cluster).values()].flatMap((one) => one.value('zone') ?? []));
  const { low, mid, high } = usualRoundTripMs[level];
  return [
    {
      id: `network.${level}`,
      title: filled(messages.trip, { level }),
      label: filled(messages.tripChip, { level, ms: mid }),
      choices: [low, mid, high].map((ms) => `${ms} ms`),
      example: `${2 * mid} ms`,
      isOpen: plan.network[level] === undefined,
    },
    {
      id: 'workload.zone',
      title: messages.zone,
      label: messages.zoneChip,
      choices: [...zones],
      isOpen: zones.size > 1 && plan.workload.zone === undefined,
    },
  ];
}
