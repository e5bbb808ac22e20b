/** Builds the summary of `design`: what to buy, where to place it and what it costs. */

import { shellWord } from '../../answers/actions/shell';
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
import { componentNames } from '../../model/sizing/components';
import type { Section, Summary, Table } from '../summary';
import { billNotes, serviceCosts } from './design/bill';
import { comparisonOf, designTitle, factsOf } from './design-comparison';
import { durationRemark } from './durations';
import { left, right, type SummaryOptions, summaryOf } from './parts';

/** The one-line template for a `PriceSource`. */
export const priceSourceText = tr('{what} prices: {terms}, {date}, from {source}');

const messages = {
  recommended: tr('the recommended design'),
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
  besideTidb: tr('on the machines of TiDB'),
  total: tr('Total'),
  simulated: tr('In a simulated failure of {failure}, service is back in about {usual}, at most {time}.'),
  limit: tr('{label}: {text}.'),
  five: tr('Five replicas keep their majority if any two machines fail.'),
  sentence: tr('{text}.'),
  written: tr('{folder} has the design “{name}”. For the design above, add --choose recommended.'),
  others: tr('the other designs'),
  rejected: tr('Rejected'),
  rejectedContents: tr('what was rejected'),
  reason: tr('{what}: {reason}.'),
  write: tr('Write the topology and its plan.'),
  choose: tr('Write the files of the recommended design. For another, use --choose {names}.'),
  check: tr('Replace the example addresses and names in {folder} with yours, and check the files.'),
  change: tr('Give the new nodes in {folder} their real addresses, and plan the steps.'),
  guess: tr('Guess: {sentence}'),
  guesses: tr('Smaller guesses'),
  guessesContents: tr('smaller guesses'),
  relax: tr('Change the plan as one of the lines above says.'),
};

/** The number of guesses that are shown as notes, the largest first. The others go into a folded section. */
const guessesShown = 3;

export interface DesignSummaryOptions extends SummaryOptions {
  /** The command-line arguments that repeat this design request. */
  readonly input: readonly string[];
  /** The folder that the files were written to. */
  readonly output?: string | undefined;
  /** The design that was written. Default: the cheapest. */
  readonly chosen?: Design['name'] | undefined;
  /** The path of today's topology. */
  readonly from?: string | undefined;
}

export function designSummary(result: DesignResult, options: DesignSummaryOptions): Summary {
  const { language, output, chosen = 'cheapest' } = options;
  const format = formatIn(language);
  const [first, ...others] = shownDesigns(result);
  const written = output === undefined ? undefined : others.find(({ name }) => name === chosen);
  const rejected: Section = {
    id: 'rejected',
    title: format(messages.rejected),
    contents: format(messages.rejectedContents),
    items: result.rejected.map((one) => format(messages.reason, one)),
  };
  const guesses = result.guesses.map(({ sentence }) => sentence);
  const horizon = format(messages.horizon, { horizon: result.horizon });
  const costs = result.objectiveCosts.map(({ text }) => format(messages.sentence, { text }));
  const parts =
    first === undefined
      ? {
          subject: [],
          notes: [
            ...(rejected.items ?? [])
              .slice(0, 1)
              .map((text) => ({ text: String(text), status: 'failed' as const })),
            ...result.instead.map((text) => ({ text })),
          ],
          next: result.instead.length === 0 ? [] : [{ title: format(messages.relax), commands: [] }],
          sections: [rejected],
        }
      : {
          subject: [
            options.from ?? format(messages.recommended),
            format(messages.replicas, { replicas: first.replicas }),
          ],
          table: tableOf(first, format),
          comparison: comparisonOf(result, format),
          notes: [
            ...(written
              ? [
                  format(messages.written, {
                    folder: output ?? '',
                    name: designTitle(written, result, format),
                  }),
                ]
              : []),
            ...result.doubts,
            ...result.instead,
            ...guesses.slice(0, guessesShown).map((sentence) => format(messages.guess, { sentence })),
            ...billNotes(first, language),
            ...result.notes.filter((note) => !result.doubts.includes(note)),
            ...result.priceSources.map((one) => format(priceSourceText, { ...one })),
            ...simulatedRemark(first, language),
            ...durationRemark(first.durations, language),
            ...(costs.length === 0 ? [] : [costs.join(punctuation(language).sentence)]),
            ...limitRemark(first, result, format),
          ].map((text) => ({ text })),
          next: result.designs.some(({ nodes }) => nodes.some(({ added }) => added > 0))
            ? [nextStep(result, options, format)]
            : [],
          sections: [
            ...others.map((one) => otherSection(one, result, language)),
            {
              id: 'guesses',
              title: format(messages.guesses),
              contents: format(messages.guessesContents),
              items: guesses.slice(guessesShown),
            },
            rejected,
          ],
        };
  // `summaryOf` ends the subject with `path`. A design has no path, so the horizon is shown there.
  return summaryOf({ ...result, path: horizon }, options, parts);
}

/** Returns a remark on the design's first limit, or none if no limit is reached. */
function limitRemark(design: Design, { horizon }: DesignResult, format: Format): string[] {
  const { label, text } = factsOf(design, format, horizon).limit;
  return (design.runsOut ?? design.limit?.month ?? null) === null
    ? []
    : [format(messages.limit, { label, text })];
}

function otherSection(design: Design, result: DesignResult, language: Language): Section {
  const format = formatIn(language);
  return {
    id: design.name,
    title: designTitle(design, result, format),
    contents: format(messages.others),
    items: [
      ...design.risks,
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
  const isShared = nodes.some(({ machines }) => machines !== undefined);
  const zones = [...new Set(nodes.flatMap(({ byZone }) => Object.keys(byZone)))];
  const counts = (own: readonly DesignNodes[]) => {
    const [count, added] = [sum(own.map((one) => one.count)), sum(own.map((one) => one.added))];
    const byZone = zones.map((zone) => sum(own.map((one) => one.byZone[zone] ?? 0)));
    return [added === count || added === 0 ? `${count}` : `${count} (+${added})`, byZone.join(' + ')];
  };
  const names = zones.join(' + ');
  return {
    columns: [
      left(format(messages.role)),
      right(format(messages.count)),
      left(names.length > 0 && names.length <= 26 ? names : format(messages.zones)),
      left(format(messages.machine)),
      right(format(messages[costUnit])),
    ],
    rows: [
      ...nodes.map((one) => [
        componentNames[one.component],
        ...counts([one]),
        machineText(one, format),
        printNumber(one.costPerMonth),
      ]),
      ...serviceCosts(design, format).map(({ name, range, cost }) => [name, '', '', range, cost]),
      [
        format(messages.total),
        ...counts(nodes),
        isShared ? format(messages.machines, { machines: machineCount(design) }) : '',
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

/** Formats the size of a machine, such as `16 cores, 64 GiB, 2 TB`. */
export function machineSize({ machines, each, node = each }: DesignNodes, format: Format): string {
  const { cores, memoryBytes, diskBytes } = node;
  if (machines === 0) return format(messages.besideTidb);
  const size = (bytes: number) => printBytes(bytes, bytes % 1024 ** 3 === 0 ? 'binary' : 'decimal');
  const parts = [
    format(messages.cores, { cores }),
    size(memoryBytes),
    ...(diskBytes > 0 ? [size(diskBytes)] : []),
  ];
  return parts.join(', ');
}

function simulatedRemark({ simulated }: Design, language: Language): string[] {
  if (simulated === null) return [];
  const { failure, usualMs, downtimeMs } = simulated;
  const [usual, time] = [printDuration(usualMs), printDuration(downtimeMs)];
  return [
    formatIn(language)(messages.simulated, { failure: partName(failure, { withLevel: true }), usual, time }),
  ];
}

function nextStep(
  { designs, recommended }: DesignResult,
  { input, output: folder, from }: DesignSummaryOptions,
  format: Format,
): NextStep {
  const step = (title: Template, ...words: readonly string[]) => ({
    title: format(title, {
      folder: folder ?? '',
      names: designs.flatMap(({ name }) => (name === recommended ? [] : name)).join('|'),
    }),
    commands: [['regionwise', ...words].map(shellWord).join(' ')],
  });
  if (folder === undefined)
    return step(
      designs.length > 1 ? messages.choose : messages.write,
      'design',
      ...input,
      ...(designs.length > 1 ? ['--choose', 'recommended'] : []),
      '--output',
      'cluster',
    );
  return from === undefined
    ? step(messages.check, 'check', folder)
    : step(messages.change, 'change', from, folder);
}
