/** The folded part of `why`: obstacles, rules, schedulers, and what PD tried. */

import { formatIn, type Language, type Template } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import { printNumber } from '../../base/units/print';
import { percent } from '../../model/results/percent';
import type {
  OverallWhy,
  RegionCounts,
  RegionWhy,
  RuleOfStore,
  SchedulerWhy,
  StoreWhy,
  TriedStep,
  WhyResult,
} from '../../model/results/why-result';
import type { ListItem, Section } from '../summary';
import { left, right } from './parts';

const messages = {
  blocked: { en: 'Why Regions are stuck', 'zh-cn': 'Region 受阻的原因' },
  reasons: { en: 'every reason', 'zh-cn': '全部原因' },
  reason: {
    en: '{amount}: {reason} Example: Region {example}.',
    'zh-cn': '{amount}：{reason}例如 Region {example}。',
  },
  obstacles: { en: 'Obstacles', 'zh-cn': '存在的障碍' },
  schedulers: { en: 'Schedulers', 'zh-cn': '调度器' },
  theSchedulers: { en: 'the schedulers', 'zh-cn': '调度器' },
  rules: { en: 'Rules', 'zh-cn': '规则' },
  theRules: { en: 'the rules', 'zh-cn': '规则' },
  labels: { en: 'Role and labels', 'zh-cn': '角色与标签' },
  limits: { en: 'Store limit, in peers a minute', 'zh-cn': 'Store limit（每分钟 peer 数）' },
  limitPair: { en: 'adding {add}, removing {remove}', 'zh-cn': '添加 {add}，移除 {remove}' },
  unlimited: { en: 'unlimited', 'zh-cn': '不限' },
  scores: {
    en: 'Scores: PD fills the store with the lowest region score first',
    'zh-cn': '得分：PD 优先填充 region 得分最低的 store',
  },
  theScores: { en: 'the scores of all stores', 'zh-cn': '各 store 的得分' },
  store: { en: 'Store', 'zh-cn': 'store' },
  regionScore: { en: 'Region score', 'zh-cn': 'region 得分' },
  leaderScore: { en: 'Leader score', 'zh-cn': 'leader 得分' },
  placeScore: { en: 'Location score', 'zh-cn': '位置得分' },
  peers: { en: 'Peers', 'zh-cn': 'peer' },
  leaders: { en: 'Leaders', 'zh-cn': 'leader' },
  fill: { en: 'Disk usage', 'zh-cn': '磁盘使用率' },
  refused: { en: 'Refused by', 'zh-cn': '拒绝原因' },
  orphans: { en: 'No rule needs: {peers}', 'zh-cn': '没有规则需要：{peers}' },
  operators: { en: 'What PD does', 'zh-cn': 'PD 的操作' },
  oneOf: { en: 'This is one of {count} equally good operators.', 'zh-cn': '这是 {count} 个等价操作之一。' },
  tried: { en: 'What PD tries', 'zh-cn': 'PD 的尝试' },
  attempts: { en: 'what PD tries', 'zh-cn': 'PD 的尝试' },
  targets: { en: 'Where a peer of {rule} could go', 'zh-cn': '{rule} 的副本可放置的位置' },
} satisfies Record<string, Template>;

/** A share where no dump lists the Regions, because then their number may be assumed too. */
export function regionAmount({ source, count }: RegionCounts, regions: number, language: Language): string {
  return source === 'made' ? percent(regions / Math.max(1, count), language) : String(regions);
}

export function whySections({ overall, store, region }: WhyResult, language: Language): Section[] {
  return [
    ...(overall ? overallSections(overall, language) : []),
    ...(store ? storeSections(store, language) : []),
    ...(region ? regionSections(region, language) : []),
  ];
}

function overallSections(
  { regions, blockedBy, obstacles, schedulers }: OverallWhy,
  language: Language,
): Section[] {
  const format = formatIn(language);
  const reasons = blockedBy.map(({ regions: some, sentence, example }) =>
    format(messages.reason, { amount: regionAmount(regions, some, language), reason: sentence, example }),
  );
  const contents = format(messages.reasons);
  return [
    { id: 'blocked', title: format(messages.blocked), contents, items: reasons },
    {
      id: 'obstacles',
      title: format(messages.obstacles),
      contents,
      items: obstacles.map(({ sentence }) => sentence),
    },
    schedulerSection(schedulers, language),
  ];
}

function schedulerSection(schedulers: readonly SchedulerWhy[], language: Language): Section {
  return {
    id: 'schedulers',
    title: messages.schedulers[language],
    contents: messages.theSchedulers[language],
    items: schedulers.map(({ name, sentence }) => name + punctuation[language].colon + sentence),
  };
}

function ruleSection(
  rules: readonly Omit<RuleOfStore, 'matches'>[],
  language: Language,
  ...more: string[]
): Section {
  const { remark, colon } = punctuation[language];
  return {
    id: 'rules',
    title: messages.rules[language],
    contents: messages.theRules[language],
    items: [
      ...rules.map(({ rule, count, role, sentence }) => rule + remark(`${count} ${role}`) + colon + sentence),
      ...more,
    ],
  };
}

function storeSections(store: StoreWhy, language: Language): Section[] {
  const format = formatIn(language);
  const rate = (limit: number | null) => limit ?? format(messages.unlimited);
  const limits = { add: rate(store.limits.addPeer), remove: rate(store.limits.removePeer) };
  const numbers = [
    messages.regionScore,
    messages.leaderScore,
    messages.peers,
    messages.leaders,
    messages.fill,
  ];
  return [
    { id: 'labels', title: format(messages.labels), text: [store.role, ...store.labels].join(' · ') },
    ruleSection(store.rules, language),
    { id: 'limits', title: format(messages.limits), text: format(messages.limitPair, limits) },
    schedulerSection(store.schedulers, language),
    {
      id: 'scores',
      title: format(messages.scores),
      contents: format(messages.theScores),
      table: {
        columns: [
          left(format(messages.store)),
          ...numbers.map((head) => right(format(head))),
          left(format(messages.refused)),
        ],
        rows: store.scores.map((row) => [
          `${row.id === store.id ? '→' : ' '} ${row.address}`,
          printNumber(row.regionScore),
          printNumber(row.leaderScore),
          String(row.peers),
          String(row.leaders),
          row.usedShare === null ? '?' : percent(row.usedShare, language),
          row.refusedBy.join(', '),
        ]),
      },
    },
  ];
}

function regionSections({ rules, orphans, operators, tried }: RegionWhy, language: Language): Section[] {
  const format = formatIn(language);
  const { remark, semicolon } = punctuation[language];
  const tree = ({ sentence, steps }: TriedStep): ListItem => ({ text: sentence, items: steps.map(tree) });
  const spare = orphans.length === 0 ? [] : [format(messages.orphans, { peers: orphans.join(', ') })];
  return [
    ruleSection(rules, language, ...spare),
    ...operators.slice(0, 1).map(({ description, priority, steps }) => ({
      id: 'operators',
      title: format(messages.operators),
      text: operators.length > 1 ? format(messages.oneOf, { count: operators.length }) : '',
      items: [description + remark(priority), ...steps],
    })),
    {
      id: 'tried',
      title: format(messages.tried),
      contents: format(messages.attempts),
      items: tried.map(tree),
    },
    ...rules.map(({ rule, stores }) => ({
      id: 'targets',
      title: format(messages.targets, { rule }),
      table: {
        columns: [
          left(format(messages.store)),
          right(format(messages.placeScore)),
          right(format(messages.regionScore)),
          left(format(messages.refused)),
        ],
        rows: stores.map(({ address, distinctScore, regionScore, refusals }) => [
          address,
          printNumber(distinctScore),
          printNumber(regionScore),
          refusals.map(({ sentence }) => sentence).join(semicolon),
        ]),
      },
    })),
  ];
}
