/** The questions about what sizing estimates when the plan is silent. Only a chip or a key asks them. */

import { unpricedMachines } from '../../answers/size/machines';
import { message, type Template } from '../../base/messages/message';
import { printNumber, printShare } from '../../base/units/print';
import { standings } from '../../input/cluster/location';
import { quantityText } from '../../input/formats/plan/edit';
import type { Description } from '../../model/description/describe';
import { usualRoundTripMs } from '../../model/facts/round-trips';
import type { ChipTopic } from '../../model/results/report';
import { widestLevel } from '../../model/sizing/round-trips';
import { type Choice, choice } from '../new/question';
import { filled, orType, type PlanQuestion, unknown, unknownChoice, writes } from './question';

const messages = {
  reads: { en: 'Which share of the queries are reads?', 'zh-cn': '读请求占全部查询的多少？' },
  readsChip: { en: '{share} reads', 'zh-cn': '读占比 {share}' },
  cost: { en: 'How much CPU does a query take?', 'zh-cn': '单条查询的 CPU 开销如何？' },
  costChip: { en: 'simple queries', 'zh-cn': '简单查询' },
  simple: { en: 'Simple', 'zh-cn': '简单' },
  simpleIs: { en: 'like sysbench', 'zh-cn': '与 sysbench 相当' },
  typical: { en: 'Typical', 'zh-cn': '一般' },
  typicalIs: { en: 'prepared statements that hit the plan cache', 'zh-cn': '预处理语句，命中执行计划缓存' },
  heavy: { en: 'Heavy', 'zh-cn': '较重' },
  heavyIs: { en: 'each statement is planned anew', 'zh-cn': '每条语句都重新生成执行计划' },
  autocommit: {
    en: 'Which share of the writes are a transaction of their own (autocommit)?',
    'zh-cn': '自动提交的写入占全部写入的多少？',
  },
  autocommitChip: { en: 'no autocommit', 'zh-cn': '无自动提交' },
  cpu: {
    en: 'How much of its CPU does {name} use at the peak?',
    'zh-cn': '峰值时 {name} 的 CPU 使用率是多少？',
  },
  cpuAt: {
    en: 'How much of its CPU does {name} use at {qps} QPS?',
    'zh-cn': '{qps} QPS 时 {name} 的 CPU 使用率是多少？',
  },
  cpuChip: { en: '{name} CPU use ?', 'zh-cn': '{name} CPU 使用率 ?' },
  compression: {
    en: 'How large is the data after compression, as a share of its size before?',
    'zh-cn': '压缩后的数据是压缩前的百分之多少？',
  },
  compressionChip: { en: 'compression {share}', 'zh-cn': '压缩至 {share}' },
  noRatio: {
    en: 'Type a share above 0 and up to 100 %, such as 45 %.',
    'zh-cn': '请输入大于 0 且不超过 100 % 的比例，如 45 %。',
  },
  headroom: { en: 'How much of each disk must stay free?', 'zh-cn': '每块磁盘需预留多少空间？' },
  headroomChip: { en: 'headroom {share}', 'zh-cn': '预留空间 {share}' },
  hot: { en: 'How much of the data is read often?', 'zh-cn': '经常读取的热数据有多少？' },
  hotChip: { en: 'hot data ?', 'zh-cn': '热数据 ?' },
  used: {
    en: 'How much disk space does a TiKV store use on average?',
    'zh-cn': '每个 TiKV 平均已用多少磁盘空间？',
  },
  usedChip: { en: 'used disk space ?', 'zh-cn': '已用磁盘空间 ?' },
  ingest: {
    en: 'How much does the application write, before compression?',
    'zh-cn': '应用的写入量是多少（压缩前）？',
  },
  ingestChip: { en: 'write rate ?', 'zh-cn': '写入量 ?' },
  cdc: { en: 'How many changed rows a second does TiCDC read?', 'zh-cn': 'TiCDC 每秒读取多少行变更？' },
  cdcChip: { en: 'TiCDC load ?', 'zh-cn': 'TiCDC 负载 ?' },
  allWrites: { en: 'All writes', 'zh-cn': '全部写入' },
  ceiling: { en: 'How many rows a second can one Region take?', 'zh-cn': '单个 Region 每秒可写入多少行？' },
  ceilingChip: { en: '{rows} rows/s a Region', 'zh-cn': '单 Region 每秒 {rows} 行' },
  noRows: { en: 'Type a number above 0, such as 30000.', 'zh-cn': '请输入大于 0 的数，如 30000。' },
  zone: { en: 'In which zone does the application run?', 'zh-cn': '应用运行在哪个可用区？' },
  zoneChip: { en: 'zone of the application ?', 'zh-cn': '应用所在可用区 ?' },
  trip: {
    en: 'How long is a round trip between two {level}s?',
    'zh-cn': '两个 {level} 之间的往返延迟是多少？',
  },
  tripChip: { en: '{ms} ms between {level}s', 'zh-cn': '{level} 间延迟 {ms} ms' },
  price: { en: 'What does a machine cost that has no price yet?', 'zh-cn': '尚未定价的机器单价是多少？' },
  priceChip: { en: 'price of other machines ?', 'zh-cn': '其他机器的价格 ?' },
} satisfies Readonly<Record<string, Template>>;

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
      entries: entries ?? ((answer) => writes({ path: id.split('.'), yaml: quantityText(answer) })),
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
  const names = { tidb: 'TiDB', tikv: 'TiKV', tiflash: 'TiFlash' } as const;
  return (['tidb', 'tikv', 'tiflash'] as const).map((role) => {
    const args = { name: names[role], qps: printNumber(qps ?? 0) };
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
