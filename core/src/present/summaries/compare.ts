/** Builds the summary of the `compare` command: one table with a column for each option. */

import { shellWord } from '../../answers/actions/shell';
import { formatIn, type Language, render, type Template, tr, trAs } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import { printDuration, printNumber } from '../../base/units/print';
import { levelWord } from '../../model/results/names';
import { statusMarks } from '../../model/results/outcome';
import type { ComparedOption, CompareResult } from '../../model/results/proposal/compare-result';
import type { Component } from '../../model/results/resource';
import { componentNames } from '../../model/sizing/components';
import type { Cell, Summary } from '../summary';
import { leftColumn, markedValue } from './parts';

const messages = {
  today: trAs('option', 'Today'),
  replicas: tr('Replicas'),
  one: tr('One {level} fails'),
  two: tr('Two {level}s fail'),
  back: tr('back in {time}'),
  write: tr('A write takes (p99)'),
  until: tr('Capacity lasts until'),
  shortNow: tr('too little today'),
  cost: tr('Cost a month'),
  errors: tr('Errors in the files'),
  change: tr('Getting there'),
  oneStep: tr('1 step, about {time}'),
  steps: tr('{count} steps, about {time}'),
  seeSteps: tr('Read the steps of the change.'),
};

/** The components that share the first row. Each other one has a row of its own. */
const mainComponents: readonly Component[] = ['tikv', 'tidb', 'pd'];

/** The cell of a figure that the files do not give. */
const noFigure = '–';

/** The most characters of a name above a column. The end of a path tells options apart. */
const maxTitleLength = 28;

/**
 * Returns the table, and below it the verdict of each option. A row that no option fills is left out. The
 * suggested command repeats `flags`.
 */
export function compareSummary(
  { outcome, options }: CompareResult,
  language: Language,
  flags: readonly string[] = [],
): Summary {
  const format = formatIn(language);
  const { colon } = punctuation(language);
  const time = (ms: number) => render(printDuration(ms), language);
  const row = (label: string | Template, cellOf: (option: ComparedOption) => Cell | undefined): Cell[][] => {
    const cells = options.map((option) => (option.problem === undefined ? cellOf(option) : undefined));
    const title = typeof label === 'string' ? label : format(label);
    return cells.every((cell) => cell === undefined)
      ? []
      : [[title, ...cells.map((cell) => cell ?? noFigure)]];
  };
  const components = [...new Set(options.flatMap(({ nodes }) => nodes.map(({ component }) => component)))];
  const componentRows = [
    mainComponents,
    ...components.flatMap((one) => (mainComponents.includes(one) ? [] : [[one]])),
  ];
  const losses = new Map(
    options.flatMap((option) => option.losses).map((loss) => [`${loss.count} ${loss.level}`, loss]),
  );
  const rows = [
    ...componentRows.flatMap((inRow) =>
      row(inRow.map((component) => componentNames[component]).join(', '), ({ nodes }) =>
        inRow.map((component) => nodes.find((one) => one.component === component)?.count ?? 0).join(', '),
      ),
    ),
    ...row(messages.replicas, ({ replicas }) => replicas?.toString()),
    ...[...losses.values()]
      .sort((a, b) => a.count - b.count)
      .flatMap(({ level, count }) =>
        row(format(count === 1 ? messages.one : messages.two, { level: levelWord(level) }), (option) => {
          const loss = option.losses.find((one) => one.level === level && one.count === count);
          const downtimeMs = loss?.isPlanned && loss.status === 'ok' ? option.downtimeMs?.mid : undefined;
          if (downtimeMs) return markedValue('ok', format(messages.back, { time: time(downtimeMs) }));
          return loss && { text: loss.effect, status: loss.status };
        }),
      ),
    ...row(messages.write, ({ writeMs }) => (writeMs ? time(writeMs.mid) : undefined)),
    ...row(messages.until, ({ untilMonth, until }) =>
      untilMonth === 0 ? format(messages.shortNow) : until || undefined,
    ),
    ...row(messages.cost, ({ costPerMonth, currency }) =>
      costPerMonth === null ? undefined : `${printNumber(Math.round(costPerMonth))} ${currency}`,
    ),
    ...(options.some(({ errors }) => errors) ? row(messages.errors, ({ errors }) => errors?.toString()) : []),
    ...row(messages.change, ({ change }) =>
      change ? markedValue(change.outcome.status, changeText(change, language)) : undefined,
    ),
  ];
  const titles = options.map(({ name }, index) =>
    index === 0
      ? format(messages.today)
      : name.length > maxTitleLength
        ? `…${name.slice(1 - maxTitleLength).replace(/^[^/]*\//, '/')}`
        : name,
  );
  const [today] = options;
  const last = options.findLast(({ change }) => change !== null && (change.steps > 0 || !change.ok));
  return {
    outcome,
    subject: options.map(({ name }) => name),
    figures: [],
    ...(rows.length > 0 && { table: { columns: ['', ...titles].map(leftColumn), rows } }),
    notes: options.flatMap(({ outcome: { status, headline }, problem, noChange }, index) => [
      { text: `${statusMarks[status]} ${titles[index]}${colon}${problem ?? headline}`, status },
      ...(noChange === undefined ? [] : [{ text: noChange }]),
    ]),
    next:
      today === undefined || last === undefined
        ? []
        : [
            {
              title: format(messages.seeSteps),
              commands: [['regionwise', 'change', today.name, last.name, ...flags].map(shellWord).join(' ')],
            },
          ],
    sections: [],
  };
}

function changeText(
  { ok, steps, minutes, outcome }: NonNullable<ComparedOption['change']>,
  language: Language,
): string {
  if (!ok || steps === 0 || minutes === null) return outcome.headline;
  const args = { count: steps, time: printDuration(minutes.mid * 60_000) };
  return formatIn(language)(steps === 1 ? messages.oneStep : messages.steps, args);
}
