/** Builds the summary of the `size` command, with one row for each component. */

import { newLocationsText, shownCount } from '../../answers/size/order';
import { priceAfterOrder } from '../../answers/size/prices/bill';
import { dueReplacement } from '../../answers/size/verdict/out-of-service';
import { withFields } from '../../base/collections/lazy-fields';
import { type Format, formatIn, type Language, type Template, tr, trAs } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import { printHardwareBytes, printNumber } from '../../base/units/print';
import type { NextStep } from '../../model/results/next-step';
import type { AnswerOutcome } from '../../model/results/outcome';
import { countAfter } from '../../model/results/proposal/saving';
import { chosenRemedy } from '../../model/results/remedy';
import { resourceNames } from '../../model/results/resource';
import type { Measurement, Need, NodeMachine, SizeResult } from '../../model/results/size-result';
import { mainFiguresOf } from '../../model/results/size-result';
import { countedName } from '../../model/sizing/components';
import type { Section, Summary, Value } from '../summary';
import { withDiskContents } from './disk-contents/before-order';
import { durationRemark } from './durations';
import { memoryRowsSection } from './memory/rows';
import { memorySizesParts } from './memory/sizes';
import {
  commandForSameCluster,
  detailSection,
  leftColumn,
  markedValue,
  repairPriceNotes,
  type SummaryOptions,
  sampleSteps,
  summaryOf,
} from './parts';
import { remedyChoices, savingSteps } from './remedies';
import { limitNotes } from './size/limits';
import { basisSection, shortageSections } from './size-basis';
import { budgetSection, componentName } from './size-budgets';
import { figureSection } from './size-figures';
import { holdingSection, noHeadroomNotes } from './size-headroom';
import { comparisonSection, firstScreenLines, guessSentences, horizonMonthsOf } from './size-lines';
import { hasSchedule, ordersTable } from './size-orders';
import { foldedRoomSection, roomSection } from './size-room';
import { needsTable, otherThanNodes } from './size-table';

const messages = {
  sentence: tr('{due}.'),
  horizon: trAs('planning period', 'for {horizon} months'),
  profile: tr('profile {profile}'),
  memoryFirst: tr('Add memory, lower the caches, or move a process.'),
  stateDisks: tr('Give the size of the disks in the plan file.'),
  stateWorkload: tr('Give your workload to see how many nodes it needs.'),
  role: tr('Role'),
  nodes: tr('The nodes and their limits'),
  machine: tr('Each node'),
  limit: tr('Limited by'),
  billed: tr('The bill is that of month {month}.'),
  ordered: tr('With the new nodes, the bill is {cost} {currency} a month.'),
  changed: tr('With this change, the bill is {cost} {currency} a month.'),
  once: tr('The machines cost {cost} {currency} once, which is not in the monthly cost.'),
  cores: tr('{cores} cores'),
  redundancy: tr('redundancy'),
  unknown: tr('not sized'),
  orMore: tr('Add {count} {name}, or {all} if those out of service do not return.'),
  add: tr('Add {count} {name}.'),
  addAt: tr('Add {count} {name}: {places}.'),
  inAll: tr('{name} in all'),
  additions: tr('What to add, and when'),
  growth: tr('As the data grows, with all stores up'),
  measure: tr('For a narrower range'),
};

const workloadKeys = ['workload.data', 'workload.qps'];

/** Returns what the cluster has and needs, with the cost if the plan has prices. */
export function sizeSummary(result: SizeResult, options: SummaryOptions): Summary {
  const { language } = options;
  const format = formatIn(language);
  const { cluster, profile, outcome, latency, saving } = result;
  if (result.unread !== undefined)
    return summaryOf(withFields(result, { assumptions: [] }), options, { subject: [cluster] });
  const months = horizonMonthsOf(result);
  const sentenceSection = (
    id: string,
    title: Template,
    rows: readonly { readonly sentence: string }[],
  ): Section => ({
    id,
    title: format(title),
    items: rows.map(({ sentence }) => sentence),
  });
  const rates = mainFiguresOf(result).filter(
    ({ name }) => name === 'tikv.diskSaturation' || name === 'zones.traffic',
  );
  // The next step is to add nodes, or else to measure. So only an order needs a note on what is estimated.
  const estimates = result.additions.length > 0 ? doubtsOf(result).slice(0, 1) : [];
  const reasons = shortageSections(result.needs, language, otherThanNodes(result));
  const memory = memorySizesParts(result, language);
  // A headline that only lacks the workload must not push a warning on memory to the end.
  const overcommitted =
    outcome.status === 'unknown'
      ? result.memoryByProcess.find(({ advice, status }) => advice && status === 'warning')
      : undefined;
  const machines = result.memoryByProcess.map((machine) => ({
    ...memoryRowsSection(machine, language, machine.title === outcome.headline || machine === overcommitted),
    // The remedy already names the settings.
    ...(result.remedies.some(({ settings }) => settings) && { items: [] }),
    isShort: machine.advice !== undefined,
  }));
  const essentials = [...(result.onOrder ? [result.onOrder.sentence] : []), ...(result.premises ?? [])];
  const guess = guessSentences(result, language);
  const doubts: Value[] = [
    ...(result.measuredNotes ?? []).filter((note) => !essentials.includes(note)).map((text) => ({ text })),
    // The sentences on a guess already ask for its measurement.
    ...estimates.map(({ sentence, key }) => ({ text: sentence, isDetail: guess?.includes(key) === true })),
  ];
  const { figures, overflow } = firstScreenLines(result, language);
  // The sentence on the verdict's assumptions names the keys of unknown disks, so a note need not ask for them again.
  const diskKeys = outcome.conditions.find(({ what }) => what === 'disks')?.rests ?? [];
  const assumedKeys = diskKeys.every((key) => outcome.assumes?.includes(key)) ? diskKeys : [];
  const notes: Value[] = [
    ...(result.fileSystemNote ? [{ text: result.fileSystemNote, isEssential: true }] : []),
    ...essentials.map((text) => ({ text, isEssential: true })),
    // A repair across zones qualifies a tick, but changes no order.
    ...repairPriceNotes(result).map((note) => ({
      ...note,
      isDetail: note.text === result.repairPrice && result.additions.length > 0,
    })),
    ...(result.manyRegions ? [{ text: result.manyRegions, status: 'warning' as const }] : []),
    ...limitNotes(result),
    ...(result.outageRoom ? [{ text: result.outageRoom.sentence }] : []),
    ...doubts,
    ...noHeadroomNotes(result, language),
    ...(result.notes ?? []).map((text) => ({
      text,
      status: 'warning' as const,
      isDetail: assumedKeys.length > 0 && assumedKeys.every((key) => text.includes(key)),
    })),
    ...result.memoryUse.map(({ sentence, details }) => ({
      text: [sentence, ...details].join(punctuation(language).sentence),
    })),
    ...billNotes(result, format).map((text) => ({ text })),
    ...(latency === null ? [] : [{ text: latency }]),
    ...(asksForBackups(result) ? durationRemark(result.durations, language) : []).map((text) => ({ text })),
    ...overflow,
    ...rates.map(({ name, title, text }) => ({
      text: title + punctuation(language).colon + text,
      isDetail: name === 'zones.traffic',
    })),
  ];
  const explanation = [
    overcommitted && markedValue('warning', overcommitted.title + punctuation(language).stop).text,
    result.expected?.advice,
    result.expected?.sentence,
    result.noRemedy ?? saving?.sentence,
    result.laterOrder?.startsWith(outcome.headline) ? undefined : result.laterOrder,
    guess,
  ].filter((sentence) => sentence !== undefined);
  const purchases = result.additions.length > 0 ? (chosenRemedy(result)?.purchases ?? []) : [];
  const parts = {
    subject: [
      cluster,
      // Show the horizon only if there is growth. With a tick, the headline already names the months.
      ...(months > 0 &&
      (result.forecast.length > 0 || result.additions.some(({ month }) => month > 0)) &&
      outcome.status !== 'ok'
        ? [format(messages.horizon, { horizon: months })]
        : []),
      ...(profile === 'physical' ? [] : [format(messages.profile, { profile })]),
    ],
    explanation: explanation.join(punctuation(language).sentence) || undefined,
    choices: remedyChoices(result, language),
    orders: hasSchedule(purchases) ? ordersTable(purchases, result, language) : undefined,
    table: needsTable(result, language),
    figures,
    ...(memory.comparison && { comparison: memory.comparison }),
    reasons: [
      ...reasons,
      ...machines.filter(({ isShort }) => isShort),
      ...(result.holdings ? roomSection(result, language) : []),
    ],
    notes,
    next: [
      ...(result.cure ? [result.cure] : []),
      ...(saving ? savingSteps(saving, result, options) : nextSteps(result, language)),
      ...sampleSteps(result.measureNext, language),
    ],
    sections: [
      detailSection(result.answer, format),
      sentenceSection('additions', messages.additions, result.additions),
      ...result.needs.flatMap((need) =>
        need.short === null && (countAfter(saving, need.component) ?? shownCount(need)) === need.count.mid
          ? basisSection(need, language)
          : [],
      ),
      holdingSection(result, language),
      ...(result.holdings ? [] : foldedRoomSection(result, language)),
      nodeSection(result.needs, language),
      ...machines.filter(({ isShort }) => !isShort),
      ...memory.sections,
      budgetSection(result, months, language),
      comparisonSection(result, language),
      sentenceSection('growth', messages.growth, result.growth),
      sentenceSection('measure', messages.measure, result.measureNext),
      figureSection(result, language),
    ],
  };
  const summary = summaryOf(result, options, withDiskContents(parts, result, language));
  // Without a workload, the way to state one is shown even if another step is more urgent.
  // Monitoring needs its disk with or without one.
  const hasLoad = result.needs.some(
    ({ component, because }) => component !== 'monitoring' && because !== null && because !== 'failures',
  );
  const missingKeys = outcome.conditions.find(({ what }) => what === 'nodes')?.rests ?? [];
  if (hasLoad || result.now !== undefined || !workloadKeys.every((key) => missingKeys.includes(key)))
    return summary;
  const command = commandForSameCluster(
    result,
    options,
    'size',
    ...'--data 2TB --qps 20k --growth 30%'.split(' '),
  );
  const step = { title: format(messages.stateWorkload), commands: [command], keys: workloadKeys };
  return { ...summary, next: [...summary.next, step] };
}

/** Returns the measurements of the components that may need more nodes than they have or are ordered, the best first. */
export function doubtsOf({ needs, measureNext }: Pick<SizeResult, 'needs' | 'measureNext'>): Measurement[] {
  return measureNext.filter(({ component, before }) =>
    needs.some((need) => need.component === component && before.high > Math.max(need.present, before.mid)),
  );
}

/** Returns true if the verdict is not a tick and its headline is about the number of nodes. */
export function isHeadlineAboutNodeCount({ decidedBy }: AnswerOutcome): boolean {
  return decidedBy === 'nodes';
}

/** Returns the notes on the bill: its month (if it grows), the one-time prices, and its total with the new nodes. */
function billNotes(result: SizeResult, format: Format): string[] {
  const grows =
    result.forecast.length > 0 && result.bill.some(({ costPerMonth: { low, high } }) => low < high);
  const costAfterOrder = priceAfterOrder(result);
  return [
    ...(grows ? [format(messages.billed, { month: horizonMonthsOf(result) })] : []),
    ...(result.oneTimeCost
      ? [format(messages.once, { cost: printNumber(result.oneTimeCost), currency: result.currency ?? 'USD' })]
      : []),
    ...(costAfterOrder === undefined
      ? []
      : [
          format(otherThanNodes(result) ? messages.changed : messages.ordered, {
            cost: printNumber(costAfterOrder),
            currency: result.currency ?? 'USD',
          }),
        ]),
  ];
}

/** Returns true if the plan is about backups or restores. Only then do their durations get a note. */
function asksForBackups(result: SizeResult): boolean {
  const { uses, outcome } = result;
  return (
    mainFiguresOf(result).some(({ name }) => name === 'backup.storage') ||
    uses.some(({ resource }) => resource === 'restore') ||
    outcome.conditions.some(({ what }) => what === 'objectives.restore')
  );
}

function nodeSection(needs: readonly Need[], language: Language): Section {
  const format = formatIn(language);
  const rows = needs.map(({ component, each, because }) => {
    // `because` names what determines the needed number of nodes.
    const reason =
      because === null
        ? messages.unknown
        : because === 'failures'
          ? messages.redundancy
          : resourceNames[because];
    return [componentName(component, language), printNodeHardware(each, language), format(reason)];
  });
  const columns = [messages.role, messages.machine, messages.limit].map((heading) =>
    leftColumn(format(heading)),
  );
  return { id: 'nodes', title: format(messages.nodes), table: { columns, rows } };
}

/** Formats the hardware of a node, such as `16 cores · 64 GiB · 2 TB`. */
export function printNodeHardware(
  { cores, memoryBytes, diskBytes }: NodeMachine,
  language: Language,
): string {
  return [
    formatIn(language)(messages.cores, { cores: printNumber(cores) }),
    ...[memoryBytes, diskBytes].filter((bytes) => bytes > 0).map(printHardwareBytes),
  ].join(' · ');
}

/** Returns the most urgent next step. The sizing has already checked the counts and locations of new nodes. */
function nextSteps(
  { needs, additions, measureNext, outcome, remedies, costsQuorum, today }: SizeResult,
  language: Language,
): NextStep[] {
  // The explanation below the headline already says to change the placement rules first.
  if (costsQuorum) return [];
  const format = formatIn(language);
  const orders = needs
    .filter(({ short }) => short !== null)
    .map((need) => {
      const domains = newLocationsText(need);
      const isAddedInSteps = additions.filter(({ component }) => component === need.component).length > 1;
      const plainName = countedName(need.component, need.count.mid - need.present);
      const name = isAddedInSteps ? format(messages.inAll, { name: plainName }) : plainName;
      const args = { count: need.count.mid - need.present, name, places: domains };
      // `args.count` assumes that the nodes out of service return, and `all` assumes that they do not.
      const outOfServiceCount = need.outOfService?.count;
      if (outOfServiceCount !== undefined)
        return format(messages.orMore, { ...args, all: args.count + outOfServiceCount });
      return format(domains === '' ? messages.add : messages.addAt, args);
    });
  const replacementSentence = dueReplacement(
    needs.filter(({ short }) => short === null),
    today,
  )?.sentence;
  const titles = [
    ...orders,
    ...(replacementSentence ? [format(messages.sentence, { due: replacementSentence })] : []),
  ];
  const memory = outcome.conditions.find(({ what }) => what === 'memory');
  // One of several remedies is not the next step for everybody.
  if (remedies.some(({ kind }) => kind !== 'nodes') && !needs.some(({ outOfService }) => outOfService))
    return [];
  if (memory?.status === 'failed' && !needs.some(({ short, because }) => short && because === 'memory'))
    return [{ title: format(messages.memoryFirst), commands: [] }];
  if (orders.length > 0) return [{ title: titles.join(punctuation(language).sentence), commands: [] }];
  // No measurement leads to a date while the size of the disks is unknown.
  const disks = outcome.conditions.find(({ what, status }) => what === 'disks' && status === 'unknown');
  if (disks) return [{ title: format(messages.stateDisks), commands: [], keys: disks.rests }];
  // A measurement is a next step only if its component may need more nodes than it has.
  return doubtsOf({ needs, measureNext })
    .slice(0, 1)
    .filter(({ commands }) => !commands)
    .map(({ sentence, key }) => ({ title: sentence, commands: [], keys: [key] }));
}
