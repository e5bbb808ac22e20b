/** This module formats the steps and the example Regions of a simulation for a terminal. */

import { printDuration, punctuation, render, sanitizeLine, tr, translate } from '#core/base';
import { type ExampleRegion, padEnd, padStart, type SimulateResult, shortened, width } from '#core/model';
import {
  hasRegionTable,
  type RegionTable,
  regionTable,
  regionWords,
  replicaMarks,
  shownExamples,
  storySpeaker,
} from '#core/present';
import { openingTime } from '../../report/course/steps';
import { screen, wrapParagraph } from '../text/screen';
import type { PrintOptions } from './check-text';

const messages = {
  noTable: tr('No TiKV goes down, so there are no example Regions.'),
  more: tr('--all shows the rest.'),
};

/** The length at which a story is cut, unless `--all` is given. */
const maxEntries = 12;

type Print = Pick<PrintOptions, 'style' | 'language'>;

/** Returns the steps, with the table after the worst and the last of them, and then the story of each example. */
export function regionsText(result: SimulateResult, print: Print, showsAll: boolean): string {
  const { style, language } = print;
  const steps = result.steps.slice(1);
  const hasTable = hasRegionTable(result);
  const rowsAt = (tMs: number) => regionTable(result, tMs, language).rows;
  const worstMs = openingTime(result);
  const stepLines = steps.flatMap((step) => {
    const { tMs, name, sentence } = step;
    const isNewEnd = step === steps.at(-1) && JSON.stringify(rowsAt(tMs)) !== JSON.stringify(rowsAt(worstMs));
    const table =
      hasTable && (tMs === worstMs || isNewEnd) ? ['', ...regionTableLines(result, tMs, print), ''] : [];
    return [...timedLines(tMs, '', name + punctuation(language).colon + sentence, print), ...table];
  });
  const { rows, caption } = regionTable(result, 0, language);
  const stories = shownExamples(result).flatMap((example, index) => {
    if (example.fate === 'unaffected') return [];
    const title = style.strong(`${rows[index]?.share} ${rows[index]?.fate}`);
    return [
      '',
      `${title} ${style.faint(`· ${translate(regionWords.story, language)}`)}`,
      ...storyLines(example, print, showsAll),
    ];
  });
  const note = hasTable ? caption : translate(messages.noTable, language);
  return `\n${stepLines.join('\n').trimEnd()}\n\n${[style.faint(note), ...stories].join('\n')}\n`;
}

function storyLines({ log }: ExampleRegion, print: Print, showsAll: boolean): string[] {
  const shown = showsAll ? log : log.slice(0, maxEntries);
  return [
    ...shown.flatMap(({ tMs, by, text }) => timedLines(tMs, padEnd(storySpeaker[by], 6), text, print)),
    ...(shown.length < log.length
      ? [`  ${print.style.faint(translate(messages.more, print.language))}`]
      : []),
  ];
}

function timedLines(tMs: number, speaker: string, text: string, { style, language }: Print): string[] {
  const head = `${padStart(render(printDuration(tMs), language), 9)}  ${speaker}`;
  const indent = width(head);
  return wrapParagraph(text, { indent }).map(
    (line, index) => (index === 0 ? style.faint(head) : ' '.repeat(indent)) + line,
  );
}

/** Returns the table at `tMs`, with its legend. If the stores' names do not fit, the columns get numbers. */
export function regionTableLines(result: SimulateResult, tMs: number, print: Print): string[] {
  const { style, language } = print;
  const whole = regionTable(result, tMs, language);
  const table = { ...whole, rows: whole.rows.filter(({ isEarly }) => !isEarly) };
  const stores = table.groups.flatMap((group) => group.stores);
  const named = gridLines(
    table,
    stores.map(({ name }) => sanitizeLine(name)),
    print,
  );
  const fits = named.every((line) => width(line) <= screen.columns);
  const key = stores
    .map(({ index, address }, column) => `${column + 1}=${result.stores[index]?.name ?? address}`)
    .join(' ');
  const legend = Object.entries(replicaMarks)
    .filter(([mark]) => table.rows.some(({ cells }) => cells.some((cell) => cell === mark)))
    .map(([, { shape, name }]) => `${shape} ${translate(name, language)}`)
    .join('  ');
  return [
    ...(fits
      ? named
      : gridLines(
          table,
          stores.map((_, column) => String(column + 1)),
          print,
        )),
    ...[legend, ...(fits ? [] : wrapParagraph(key, { indent: 2 }))].map((line) => `  ${style.faint(line)}`),
  ];
}

function gridLines(
  { groups, rows }: RegionTable,
  names: readonly string[],
  { style, language }: Print,
): string[] {
  const stores = groups.flatMap((group) => group.stores);
  const shareWidth = Math.max(...rows.map(({ share }) => width(share)));
  const labels = rows.map(({ share, fate }) => `${padStart(share, shareWidth)} ${fate}`);
  const title = translate(regionWords.share, language);
  const labelWidth = Math.max(...[title, ...labels].map(width));
  const centred = (text: string, columns: number) =>
    padEnd(padStart(text, Math.floor((columns + width(text)) / 2)), columns);
  const byGroup = (cellOf: (column: number) => string) =>
    groups.map((group) =>
      group.stores
        .map((store) => stores.indexOf(store))
        .map((column) => centred(cellOf(column), width(names[column] ?? '')))
        .join(' '),
    );
  const heads = byGroup((column) =>
    (stores[column]?.isDown ? style.status('failed') : style.faint)(names[column] ?? ''),
  );
  const locations = groups.map(({ name }, index) =>
    shortened(sanitizeLine(name), Math.max(15, width(heads[index] ?? ''))),
  );
  const line = (label: string, cells: readonly string[], end: string) => {
    const padded = cells.map((cell, index) =>
      centred(cell, Math.max(width(heads[index] ?? ''), width(locations[index] ?? ''))),
    );
    return `  ${[padEnd(label, labelWidth), ...padded, end].join(style.faint(' │ '))}`.trimEnd();
  };
  const colours = {
    leader: style.strong,
    follower: style.faint,
    down: style.status('failed'),
    rebuilt: style.status('ok'),
  };
  return [
    ...(locations.some(Boolean) ? [line('', locations, '')] : []),
    line(style.faint(title), heads, style.faint(translate(regionWords.up, language))),
    ...rows.map(({ cells, up }, row) => {
      const shapes = cells.map((mark) => (mark ? colours[mark](replicaMarks[mark].shape) : ''));
      return line(
        labels[row] ?? '',
        byGroup((column) => shapes[column] ?? ''),
        style.status(up.status)(up.text),
      );
    }),
  ];
}
