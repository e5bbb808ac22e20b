/**
 * Builds the summary of the `design` command: what to buy, where to place it and what it costs. The written design,
 * or else the recommended one, is shown in full, and the others in folded sections.
 */

import { shellWord } from '../../answers/actions/shell';
import { waitSentences } from '../../answers/network/application-waits';
import { sum } from '../../base/collections/sum';
import { type Format, formatIn, type Language, type Template, tr } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import { printBytes, printDuration, printNumber } from '../../base/units/print';
import {
  type Design,
  type DesignNodes,
  type DesignResult,
  shownDesigns,
} from '../../model/results/design-result';
import { partName } from '../../model/results/names';
import type { NextStep } from '../../model/results/next-step';
import { componentNames, countedName } from '../../model/sizing/components';
import { legacySummaryOf } from '../legacy';
import type { Section, Summary, Table } from '../summary';
import { billNotes, serviceCosts } from './design/bill';
import { diskNotes, repairNotes } from './design/disks';
import { poolList, poolStep } from './design/pools';
import { comparisonOf, designComparisonFigures, designTitle } from './design-comparison';
import { durationRemark } from './durations';
import { expectedNotes, leftColumn, rightColumn, type SummaryOptions, sampleSteps } from './parts';

/** The sentence that says where the prices come from. */
export const priceSourceText = tr('{what} prices: {terms}, {date}, from {source}');

const messages = {
  replicas: tr('{replicas} replicas'),
  horizon: tr('for {horizon} months'),
  role: tr('Role'),
  count: tr('Count'),
  zones: tr('By zone'),
  machine: tr('Machine'),
  USD: tr('USD a month'),
  relative: tr('Relative cost'),
  cores: tr('{cores} cores'),
  machines: tr('{machines} machines'),
  beside: tr('on the machines of {name}'),
  total: tr('Total'),
  simulated: tr('In a simulated failure of {failure}, service is back in about {usual}, at most {time}.'),
  limit: tr('{label}: {text}.'),
  five: tr('Five replicas keep their majority if any two machines fail.'),
  sentence: tr('{text}.'),
  written: tr('the design “{name}” in {folder}'),
  notRecommended: tr('To write the recommended design instead, add --choose recommended.'),
  pools: tr('the pools'),
  others: tr('the other designs'),
  rejected: tr('Rejected'),
  rejectedContents: tr('what was rejected'),
  reason: tr('{what}: {reason}.'),
  write: tr('Write the topology and its plan file.'),
  choose: tr('Write the recommended design, or use --choose {names}.'),
  check: tr('Put your own addresses and names into {folder}, and check it.'),
  change: tr('Give the new nodes in {folder} their real addresses, and plan the steps.'),
  margin: tr(
    '{fewer} of the {all} {name} carry the expected load. The rest is margin for the guess at {key}.',
  ),
  plainMargin: tr('{fewer} of the {all} {name} carry the expected load. The rest is margin.'),
  assumedCost: tr('The lower likelihood allows for heavier queries than assumed.'),
  guess: tr('Guess: {sentence}'),
  guesses: tr('Smaller guesses'),
  recommendedGuesses: tr('Guesses of the recommended design'),
  twoSites: tr('With two sites, a failover is always by hand. You can have one of these:'),
  relax: tr('Change the plan file as one of the lines above says.'),
};

/** The most guesses that are shown as notes, the largest first. The others go into a folded section. */
const maxGuessNotes = 2;

/** A range of likelihoods needs an explanation from this width on. */
const wideRange = 0.05;

export interface DesignSummaryOptions extends SummaryOptions {
  /** The command-line arguments that repeat this design request. */
  readonly input: readonly string[];
  /** The folder that the files were written to. Undefined if none were written. */
  readonly output?: string | undefined;
  /** The path of the existing topology that the design extends, as given with `--from`. */
  readonly from?: string | undefined;
}

export function designSummary(answer: DesignResult, options: DesignSummaryOptions): Summary {
  const { language, output } = options;
  const format = formatIn(language);
  const result = { ...answer, ...answer.written };
  const [leading, ...otherDesigns] = shownDesigns(result);
  // The guesses are weighed for the recommended design, so they are no notes on another. A guess that only uses up
  // spare capacity, and whose measurement saves nothing, changes no purchase.
  const weighty = result.guesses.filter(
    ({ costPerMonth, savesPerMonth }) => costPerMonth > 0 || savesPerMonth,
  );
  const guessNoteCount = result.written ? 0 : Math.min(maxGuessNotes, weighty.length);
  const rejectedSection: Section = {
    id: 'rejected',
    title: format(messages.rejected),
    contents: leading ? undefined : format(messages.rejectedContents),
    items: result.rejected.map((rejection) => format(messages.reason, rejection)),
  };
  const margins = leading && !result.written ? marginNotes(leading, result, format) : [];
  const offers = result.written ? [] : (result.offers ?? []);
  const disks = leading ? diskNotes(leading, language) : [];
  const repairs = leading ? repairNotes(leading, language, result.designs[0]) : [];
  // A guess for which the design would need more nodes, and keeps no margin, comes before the others.
  const uncovered = result.guesses.filter(({ hasNoMargin, costPerMonth }) => hasNoMargin && costPerMonth > 0);
  const guesses = [...new Set([...uncovered, ...weighty, ...result.guesses])].map(({ sentence }) => sentence);
  const guessNotes = guesses.slice(0, guessNoteCount).map((sentence) => format(messages.guess, { sentence }));
  const costNotes = guessNotes.slice(0, uncovered.length);
  const hasRanges = result.designs.some(
    ({ holds, holdsAtAssumedCost }) => holdsAtAssumedCost - holds >= wideRange,
  );
  const rangeNotes = hasRanges ? [format(messages.assumedCost)] : [];
  const waits = leading ? waitNotes(leading, language) : [];
  const essentials = [...waits, ...costNotes, ...disks, ...repairs, ...offers];
  const horizonText = format(messages.horizon, { horizon: result.horizon });
  const objectiveCosts = result.objectiveCosts.map(({ text }) => format(messages.sentence, { text }));
  const remarks = leading
    ? [
        ...simulatedRemark(leading, language),
        ...durationRemark(leading.durations, language),
        ...(objectiveCosts.length === 0 ? [] : [objectiveCosts.join(punctuation(language).sentence)]),
        ...limitRemark(leading, result, format),
      ]
    : [];
  const details = [
    ...remarks,
    ...(result.details ?? []),
    // The table has the use of the disks. Their note says more only if fewer stores do for a start.
    ...(leading?.firstLoad ? [] : disks),
  ];
  // If no design is possible, show the first reason, and the changes to the plan that would help (`result.instead`).
  const parts =
    leading === undefined
      ? {
          subject: [],
          notes: [
            ...(rejectedSection.items ?? [])
              .slice(0, 1)
              .map((text) => ({ text: String(text), status: 'failed' as const })),
            ...result.instead.map((text) => ({ text })),
          ],
          ...(result.notes.length > 0 && {
            reasons: [{ id: 'two-sites', title: format(messages.twoSites), items: result.notes }],
          }),
          next: result.instead.length === 0 ? [] : [{ title: format(messages.relax), commands: [] }],
          sections: [rejectedSection],
        }
      : {
          subject: [
            ...(output === undefined
              ? [options.from ?? []].flat()
              : [format(messages.written, { name: designTitle(leading, result, format), folder: output })]),
            ...(result.data === undefined ? [] : [result.data]),
            format(messages.replicas, { replicas: leading.replicas }),
          ],
          table: tableOf(leading, format),
          comparison: comparisonOf(result, format),
          notes: [
            ...(result.written ? [format(messages.notRecommended)] : []),
            // The doubts are the notes that explain why the verdict is not a tick, so they come early.
            ...result.doubts,
            ...result.instead,
            ...essentials,
            ...margins,
            ...rangeNotes,
            ...guessNotes.slice(uncovered.length),
            ...billNotes(leading, language),
            ...result.notes.filter((note) => !result.doubts.includes(note) && !offers.includes(note)),
            ...result.priceSources.map((source) => format(priceSourceText, { ...source })),
            ...remarks,
          ].map((text) => ({
            text,
            isCaveat: ![...waits, ...costNotes, ...disks, ...offers, ...margins, ...rangeNotes].includes(
              text,
            ),
            isEssential: essentials.includes(text),
            isDetail: details.includes(text),
          })),
          next: result.designs.some(({ nodes }) => nodes.some(({ added }) => added > 0))
            ? [
                ...(output === undefined ? sampleSteps(result.guesses, language) : []),
                nextStep(result, options, format),
                ...(leading.pools ? [poolStep(leading.pools, language)] : []),
              ]
            : [],
          sections: [
            ...(leading.pools
              ? [{ id: 'pools', contents: format(messages.pools), ...poolList(leading.pools, language) }]
              : []),
            ...otherDesigns.map((design) => otherDesignSection(design, result, language)),
            {
              id: 'guesses',
              title: format(result.written ? messages.recommendedGuesses : messages.guesses),
              items: guesses.slice(guessNoteCount),
            },
            rejectedSection,
          ],
        };
  // `summaryOf` shows `path` at the end of the line that names the cluster. A design has no path, so the horizon is
  // shown there.
  return legacySummaryOf({ ...result, path: horizonText }, options, {
    ...parts,
    notes: [...expectedNotes(result), ...parts.notes],
  });
}

/**
 * Returns a note for each component whose new nodes include a margin. It names the guess that raises the load most. It
 * does not call the lower count a need, because `size` shows no need below the nodes that an estimate is served by.
 */
function marginNotes(
  { nodes, replicas, firstLoad }: Design,
  { guesses }: DesignResult,
  format: Format,
): string[] {
  return nodes.flatMap(({ component, count: all, needed, added, machines }) => {
    // The count to start with says more about TiKV's margin. One store for each replica would also repair less.
    if (machines === 0 || (component === 'tikv' && (firstLoad || needed <= replicas))) return [];
    const [largest] = guesses
      .filter(({ hasNoMargin }) => !hasNoMargin)
      .flatMap(({ key, loads }) =>
        loads.flatMap((load) => (load.component === component ? { key, ...load } : [])),
      )
      .sort((a, b) => b.factor - a.factor);
    const args = { all, fewer: needed, name: countedName(component, all), key: largest?.key ?? '' };
    return added > 0 && all > needed ? format(largest ? messages.margin : messages.plainMargin, args) : [];
  });
}

function waitNotes(design: Design, language: Language): string[] {
  const sentences = waitSentences(design, language);
  return sentences.length > 0 ? [sentences.join(punctuation(language).sentence)] : [];
}

/** Returns a remark on the resource that runs out first, or none if no resource does. */
function limitRemark(design: Design, result: DesignResult, format: Format): string[] {
  const { label, text } = designComparisonFigures(design, format, result).limit;
  return text === '' ? [] : [format(messages.limit, { label, text })];
}

function otherDesignSection(design: Design, result: DesignResult, language: Language): Section {
  const format = formatIn(language);
  return {
    id: design.name,
    title: designTitle(design, result, format),
    contents: format(messages.others),
    items: [
      ...design.risks,
      ...waitNotes(design, language),
      ...diskNotes(design, language),
      ...repairNotes(design, language),
      ...billNotes(design, language),
      ...limitRemark(design, result, format),
      ...simulatedRemark(design, language),
      ...durationRemark(design.durations, language),
      ...(design.replicas === 5 ? [format(messages.five)] : []),
    ],
    table: tableOf(design, format),
  };
}

function tableOf(design: Design, format: Format): Table {
  const { nodes, costPerMonth, costUnit } = design;
  // `machines` is set only if nodes share machines. It is 0 for nodes on the machines of another component.
  const sharesMachines = nodes.some(({ machines }) => machines !== undefined);
  const zones = [...new Set(nodes.flatMap(({ byZone }) => Object.keys(byZone)))];
  // Returns two cells, such as `6 (+2)` and `2 + 2 + 2`: the count with the new nodes in brackets, and the counts by
  // zone.
  const countCells = (nodeGroups: readonly DesignNodes[]) => {
    const [count, added] = [
      sum(nodeGroups.map((group) => group.count)),
      sum(nodeGroups.map((group) => group.added)),
    ];
    const byZone = zones.map((zone) => sum(nodeGroups.map((group) => group.byZone[zone] ?? 0)));
    return [added === count || added === 0 ? `${count}` : `${count} (+${added})`, byZone.join(' + ')];
  };
  const zoneNames = zones.join(' + ');
  return {
    columns: [
      leftColumn(format(messages.role)),
      rightColumn(format(messages.count)),
      // The heading names the zones if that keeps the column narrow.
      leftColumn(zoneNames.length > 0 && zoneNames.length <= 26 ? zoneNames : format(messages.zones)),
      leftColumn(format(messages.machine)),
      rightColumn(format(messages[costUnit])),
    ],
    rows: [
      ...nodes.map((group) => [
        componentNames[group.component],
        ...countCells([group]),
        machineText(group, format),
        printNumber(group.costPerMonth),
      ]),
      ...serviceCosts(design, format).map(({ name, range, cost }) => [name, '', '', range, cost]),
      [
        format(messages.total),
        ...countCells(nodes),
        sharesMachines ? format(messages.machines, { machines: machineCount(design) }) : '',
        printNumber(costPerMonth),
      ],
    ],
  };
}

function machineCount({ nodes }: Design): number {
  return sum(nodes.map(({ count, machines = count }) => machines));
}

/** Formats a machine with its name, such as `tikv-16c: 16 cores, 64 GiB, 2 TB`. */
function machineText(nodes: DesignNodes, format: Format): string {
  const { machine, machines } = nodes;
  const size = machineSize(nodes, format);
  return machines === 0 ? size : `${machines === undefined ? '' : `${machines} × `}${machine}: ${size}`;
}

/**
 * Formats the size of the machine to buy, such as `16 cores, 64 GiB, 2 TB`. On Kubernetes, that is the Kubernetes Node
 * that hosts the Pod, not the Pod itself.
 */
export function machineSize(
  { machines, beside = 'tidb', each: nodeSize, node: machine = nodeSize }: DesignNodes,
  format: Format,
): string {
  const { cores, memoryBytes, diskBytes } = machine;
  if (machines === 0) return format(messages.beside, { name: componentNames[beside] });
  const printSize = (bytes: number) => printBytes(bytes, bytes % 1024 ** 3 === 0 ? 'binary' : 'decimal');
  const parts = [
    format(messages.cores, { cores }),
    printSize(memoryBytes),
    ...(diskBytes > 0 ? [printSize(diskBytes)] : []),
  ];
  return parts.join(', ');
}

function simulatedRemark({ simulated }: Design, language: Language): string[] {
  if (simulated === null) return [];
  const { failure, usualMs, downtimeMs } = simulated;
  const [typicalTime, longestTime] = [printDuration(usualMs), printDuration(downtimeMs)];
  return [
    formatIn(language)(messages.simulated, {
      failure: partName(failure, { withLevel: true }),
      usual: typicalTime,
      time: longestTime,
    }),
  ];
}

/**
 * Returns the command to run next. If no files were written, it is `design` with `--output`. Otherwise it is `check`
 * for a new cluster, and `change` for an extended one.
 */
function nextStep(
  { designs, recommended }: DesignResult,
  { input: designArguments, output: folder, from }: DesignSummaryOptions,
  format: Format,
): NextStep {
  const step = (title: Template, ...commandArguments: readonly string[]) => ({
    title: format(title, {
      folder: folder ?? '',
      names: designs.flatMap(({ name }) => (name === recommended ? [] : name)).join('|'),
    }),
    commands: [['regionwise', ...commandArguments].map(shellWord).join(' ')],
  });
  if (folder === undefined)
    return step(
      designs.length > 1 ? messages.choose : messages.write,
      'design',
      ...designArguments,
      ...(designs.length > 1 ? ['--choose', 'recommended'] : []),
      '--output',
      'cluster',
    );
  return from === undefined
    ? step(messages.check, 'check', folder)
    : step(messages.change, 'change', from, folder);
}
