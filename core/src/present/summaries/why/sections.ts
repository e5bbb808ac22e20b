/** Builds the folded sections of the `why` command: obstacles, placement rules, schedulers, and what PD tried. */

import { formatIn, type Language, render, tr, translate } from '../../../base/messages/message';
import { punctuation } from '../../../base/messages/punctuation';
import { printNumber, printShare } from '../../../base/units/print';
import type {
  OverallWhy,
  RegionCounts,
  RegionWhy,
  RuleOfStore,
  SchedulerWhy,
  StoreWhy,
  TriedStep,
  WhyResult,
} from '../../../model/results/why-result';
import type { ListItem, Section } from '../../summary';
import { leftColumn, rightColumn } from '../parts';

const messages = {
  blocked: tr('Why Regions are stuck'),
  reason: tr('{reason} This affects {amount} of the Regions, such as Region {example}.'),
  obstacles: tr('Obstacles'),
  schedulers: tr('Schedulers'),
  rules: tr('Rules'),
  labels: tr('Role and labels'),
  limits: tr('Store limit, in peers a minute'),
  limitPair: tr('adding {add}, removing {remove}'),
  unlimited: tr('unlimited'),
  scores: tr('Scores (PD fills the store with the lowest region score first)'),
  store: tr('Store'),
  regionScore: tr('Region score'),
  leaderScore: tr('Leader score'),
  placeScore: tr('Location score'),
  peers: tr('Peers'),
  leaders: tr('Leaders'),
  fill: tr('Disk usage'),
  refused: tr('Refused by'),
  orphans: tr('No rule needs the peers on {peers}.'),
  operators: tr('What PD does'),
  oneOf: tr('This is one of {count} equally good operators.'),
  tried: tr('What PD tries'),
  targets: tr('Where a peer of {rule} could go'),
};

/**
 * Formats a number of Regions. For a generated sample (source `made`), returns a percentage instead, because the total
 * may be only assumed.
 */
export function regionAmount({ source, count }: RegionCounts, regions: number, language: Language): string {
  return source === 'made' ? render(printShare(regions / Math.max(1, count)), language) : String(regions);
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
  const reasons = blockedBy.map(({ regions: regionCount, sentence, example }) =>
    format(messages.reason, {
      amount: regionAmount(regions, regionCount, language),
      reason: sentence,
      example,
    }),
  );
  return [
    { id: 'blocked', title: format(messages.blocked), items: reasons },
    {
      id: 'obstacles',
      title: format(messages.obstacles),
      items: obstacles.map(({ sentence }) => sentence),
    },
    schedulerSection(schedulers, language),
  ];
}

function schedulerSection(schedulers: readonly SchedulerWhy[], language: Language): Section {
  return {
    id: 'schedulers',
    title: translate(messages.schedulers, language),
    items: schedulers.map(({ name, sentence }) => name + punctuation(language).colon + sentence),
  };
}

function ruleSection(
  rules: readonly Omit<RuleOfStore, 'matches'>[],
  language: Language,
  ...extraItems: string[]
): Section {
  const { remark: inParentheses, colon } = punctuation(language);
  return {
    id: 'rules',
    title: translate(messages.rules, language),
    items: [
      ...rules.map(
        ({ rule, count, role, sentence }) => rule + inParentheses(`${count} ${role}`) + colon + sentence,
      ),
      ...extraItems,
    ],
  };
}

function storeSections(store: StoreWhy, language: Language): Section[] {
  const format = formatIn(language);
  const printLimit = (limit: number | null) => limit ?? format(messages.unlimited);
  const limits = { add: printLimit(store.limits.addPeer), remove: printLimit(store.limits.removePeer) };
  const numberHeadings = [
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
      table: {
        columns: [
          leftColumn(format(messages.store)),
          ...numberHeadings.map((heading) => rightColumn(format(heading))),
          leftColumn(format(messages.refused)),
        ],
        rows: store.scores.map((row) => [
          `${row.id === store.id ? '→' : ' '} ${row.address}`,
          printNumber(row.regionScore),
          printNumber(row.leaderScore),
          String(row.peers),
          String(row.leaders),
          row.usedShare === null ? '?' : render(printShare(row.usedShare), language),
          row.refusedBy.join(', '),
        ]),
      },
    },
  ];
}

function regionSections({ rules, orphans, operators, tried }: RegionWhy, language: Language): Section[] {
  const format = formatIn(language);
  const { remark: inParentheses, semicolon } = punctuation(language);
  const toListItem = ({ sentence, steps }: TriedStep): ListItem => ({
    text: sentence,
    items: steps.map(toListItem),
  });
  const orphanNotes = orphans.length === 0 ? [] : [format(messages.orphans, { peers: orphans.join(', ') })];
  return [
    ruleSection(rules, language, ...orphanNotes),
    // Show only the first of the operators that PD could create, because all of them are equally good.
    ...operators.slice(0, 1).map(({ description, priority, steps }) => ({
      id: 'operators',
      title: format(messages.operators),
      text: operators.length > 1 ? format(messages.oneOf, { count: operators.length }) : '',
      items: [description + inParentheses(priority), ...steps],
    })),
    {
      id: 'tried',
      title: format(messages.tried),
      items: tried.map(toListItem),
    },
    ...rules.map(({ rule, stores }) => ({
      id: 'targets',
      title: format(messages.targets, { rule }),
      table: {
        columns: [
          leftColumn(format(messages.store)),
          rightColumn(format(messages.placeScore)),
          rightColumn(format(messages.regionScore)),
          leftColumn(format(messages.refused)),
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
