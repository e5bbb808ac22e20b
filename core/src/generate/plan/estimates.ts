/**
 * Defines questions for the values that sizing would otherwise estimate. They are optional, and are asked only if the
 * user clicks a chip or names the plan key.
 */

import { unpricedMachineCount } from '../../answers/size/prices/machines';
import { roleName } from '../../base/facts/roles';
import { filled, message, type Template, tr } from '../../base/messages/message';
import { parseQuantity } from '../../base/units/parse-quantity';
import { printNumber } from '../../base/units/print';
import { levelNamed } from '../../input/cluster/level-names';
import { lacksKey } from '../../input/formats/plan/key-facts';
import { meansByRole, measuredRoles } from '../../input/formats/plan/plan';
import { typedEntry } from '../../input/formats/plan/typed';
import type { Description } from '../../model/description/describe';
import { usualRoundTripMs } from '../../model/facts/round-trips';
import { widestLevelAmong } from '../../model/network/network';
import { choice, type QuestionChoice } from '../new/question';
import { preciseSize } from './precise-size';
import { preparedQuestion } from './prepared';
import { acceptTyped, acceptWithEntries, optionalQuestion, type PlanQuestion } from './question';

const messages = {
  reads: tr('Which share of the queries are reads?'),
  autocommit: tr('Which share of the writes are a transaction of their own (autocommit)?'),
  cpu: tr('How much of its CPU does {name} use at the peak?'),
  cpuAt: tr('How much of its CPU does {name} use at {qps} QPS?'),
  compression: tr('How large are the keys and values after compression, as a share of their size before?'),
  noRatio: tr('Type a share above 0 and up to 100 %, such as 45 %.'),
  headroom: tr('How much of each disk must stay free?'),
  hot: tr('How much of the data is read often?'),
  hits: tr('Which share of the data blocks does TiKV find in its block cache at the peak?'),
  used: tr('How much disk space does a TiKV store use on average?'),
  measuredNodes: tr('On how many {name} nodes did you measure?'),
  ingest: tr('How much does the application write, before compression?'),
  cdc: tr('How many changed rows a second does TiCDC read?'),
  allWrites: tr('All writes'),
  inserts: tr('Which share of the writes are inserts?'),
  noShare: tr('Type a share from 0 to 100 %, such as 30 %.'),
  regionRowLimit: tr('How many rows a second can one Region take?'),
  noRows: tr('Type a number above 0, such as 30000.'),
  zone: tr('In which zone does the application run?'),
  trip: tr('How long is a round trip between two {level}s?'),
  failures: tr('How often does one {level} fail?'),
  repair: tr('How long does it take until what failed is replaced or back?'),
  price: tr('What does each machine without a price cost?'),
};

/**
 * A question for the plan key `id`. The answer is written as typed, unless `entries` converts it to the keys and
 * values to write.
 */
interface EstimateQuestion extends Partial<Pick<PlanQuestion, 'entries'>> {
  readonly id: string;
  readonly title: Template;
  readonly choices?: readonly QuestionChoice[];
  /** An example of a typed answer. Without an example, only the choices are valid. */
  readonly example?: string;
  /** True if the question applies to the cluster and the files do not answer it yet. */
  readonly isOpen: boolean;
}

export function estimateQuestions(described: Description): PlanQuestion[] {
  return [
    ...dataQuestions(described),
    ...queryQuestions(described),
    ...cpuQuestions(described),
    ...measuredNodesQuestions,
    ...latencyQuestions(described),
    ...failureQuestions(described),
  ].map(({ example, ...question }) =>
    optionalQuestion(
      { entries: (answer) => typedEntries(described, question.id, answer), ...question },
      example,
    ),
  );
}

/**
 * Returns the entries for a typed value. A mean over nodes also records their number, unless the plan has that.
 * A share of known disks is written in bytes, because it would mean another amount on other disks.
 */
function typedEntries({ demand }: Description, key: string, answer: string) {
  const { plan, measuredOn } = demand.subject;
  const counts = measuredRoles.flatMap((role) => {
    const isMean = meansByRole[role].some((mean) => key === `observed.${mean}`);
    const { count } = measuredOn[role];
    return isMean && count > 0 && !plan?.observed.nodes?.[role]
      ? { path: ['observed', 'nodes', role], yaml: String(count) }
      : [];
  });
  const share = key === 'observed.storeUsed' && /[%％]/.test(answer) ? readNumber(answer, 'share') : 0;
  const bytes = share <= 1 ? (share * (measuredOn.diskBytes ?? 0)) / measuredOn.tikv.count : 0;
  return acceptWithEntries(
    typedEntry(key.split('.'), bytes ? preciseSize(bytes, 'decimal') : answer),
    ...counts,
  );
}

/** These questions are never open. The form shows them once the plan has the key, so that it can be corrected. */
const measuredNodesQuestions = measuredRoles.map(
  (role): EstimateQuestion => ({
    id: `observed.nodes.${role}`,
    title: filled(messages.measuredNodes, { name: roleName(role) }),
    example: '6',
    isOpen: false,
  }),
);

function dataQuestions({ demand: { subject } }: Description): EstimateQuestion[] {
  const { plan, workload, measured } = subject;
  // The formulas of the profile `textbook` do not use these estimates.
  const isDiskUseEstimated =
    workload.knowsData && measured.usedBytes === undefined && plan?.profile?.value !== 'textbook';
  const planOverrides = (formula: string) => plan?.formulas.some(({ name }) => name === formula) === true;
  return [
    {
      id: 'formulas.compression_ratio',
      title: messages.compression,
      example: '45 %',
      isOpen: isDiskUseEstimated && !planOverrides('compression_ratio'),
      entries: (answer) => {
        const ratio = readNumber(answer, 'share');
        return ratio > 0 && ratio <= 1
          ? acceptWithEntries({ path: ['formulas', 'compression_ratio'], yaml: String(ratio) })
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
      isOpen: isDiskUseEstimated,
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
      isOpen: workload.tables.length > 0 && !planOverrides('insert_share'),
      entries: (answer) =>
        readNumber(answer, 'share') <= 1
          ? acceptWithEntries({
              path: ['formulas', 'insert_share'],
              yaml: String(readNumber(answer, 'share')),
            })
          : { ok: false, problem: message(messages.noShare) },
    },
    {
      id: 'formulas.hot_region_rows',
      title: messages.regionRowLimit,
      example: '30000',
      isOpen: workload.tables.length > 0 && !planOverrides('hot_region_rows'),
      entries: (answer) =>
        readNumber(answer, 'rate') > 0
          ? acceptWithEntries({
              path: ['formulas', 'hot_region_rows'],
              yaml: `${readNumber(answer, 'rate')}/1 s`,
            })
          : { ok: false, problem: message(messages.noRows) },
    },
    {
      id: 'prices.node',
      title: messages.price,
      example: '0.4 USD/h',
      isOpen: (plan?.prices.nodes.size ?? 0) > 0 && unpricedMachineCount(subject) > 0,
    },
  ];
}

/** Returns the value of a typed figure, or NaN if it is invalid, negative or ambiguous. */
function readNumber(answer: string, dimension: 'share' | 'rate'): number {
  const figure = parseQuantity(answer, dimension);
  return figure.ok && !figure.readings && figure.value.mid >= 0 ? figure.value.mid : Number.NaN;
}

function queryQuestions({ demand: { subject, sheet }, nodes }: Description): EstimateQuestion[] {
  const { plan } = subject;
  const { knowsQueries } = subject.workload;
  const lacks = (key: string) => lacksKey(subject.cluster, plan, key);
  const { tidbCpu, tikvCpu } = plan?.observed ?? {};
  const hasWrites = (sheet.value('write_share')?.high ?? 0) > 0;
  return [
    {
      id: 'workload.reads',
      title: messages.reads,
      example: '70 %',
      isOpen: lacks('workload.reads'),
    },
    {
      id: preparedQuestion.id,
      title: preparedQuestion.title,
      choices: (['heavy', 'typical', 'simple'] as const).map((kind) =>
        choice(kind, preparedQuestion[kind].label, preparedQuestion[kind].example),
      ),
      isOpen: lacks(preparedQuestion.id) && tidbCpu === undefined,
    },
    {
      id: 'workload.autocommit',
      title: messages.autocommit,
      example: '30 %',
      isOpen: lacks('workload.autocommit') && hasWrites && !(tidbCpu && tikvCpu),
    },
    {
      id: 'observed.cacheHitRate',
      title: messages.hits,
      example: '97 %',
      isOpen: lacks('observed.cacheHitRate') && subject.workload.knowsData,
    },
    {
      id: 'workload.cdc',
      title: messages.cdc,
      choices: knowsQueries ? [choice('all', messages.allWrites)] : [],
      example: '30k',
      isOpen: lacks('workload.cdc') && nodes.some(({ role }) => role === 'ticdc'),
    },
  ];
}

/**
 * Returns the questions on measured CPU use. The questions for TiDB and TiKV apply only once the QPS is known,
 * because a CPU use means little without the load at which it was measured.
 */
function cpuQuestions({ demand: { subject } }: Description): EstimateQuestion[] {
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

/** Returns the questions that matter only for the latency objective, `objectives.p99`. */
function latencyQuestions({ source: { plan }, network }: Description): EstimateQuestion[] {
  if (plan?.objectives.p99 === undefined) return [];
  const { sites, links } = network;
  const level = widestLevelAmong(sites.all);
  if (level === 'host') return [];
  return [
    {
      id: `network.${level}`,
      title: filled(messages.trip, { level }),
      example: `${2 * usualRoundTripMs[level].mid} ms`,
      isOpen: links.all().some((link) => link.level === level && link.isAssumed),
    },
    {
      id: 'workload.zone',
      title: messages.zone,
      choices: sites.all.map(({ name }) => choice(name)),
      isOpen: plan.workload.zone === undefined,
    },
  ];
}

/** Returns the questions for a year of failures. A rate without a unit is that of a year. */
function failureQuestions({ demand, levels }: Description): EstimateQuestion[] {
  const failures = demand.subject.plan?.failures;
  return [
    ...['host', 'zone'].map((level) => ({
      id: `failures.${level}`,
      title: filled(messages.failures, { level }),
      example: level === 'host' ? '0.02/year' : '0.001/year',
      isOpen: !failures?.levels.has(level) && (level === 'host' || levelNamed(levels, level) !== undefined),
      entries: (answer: string) => acceptTyped(`failures.${level}`, answer, '/year'),
    })),
    { id: 'failures.repair', title: messages.repair, example: '4 h', isOpen: failures?.repair === undefined },
  ];
}
