/**
 * Draws a chart of the purchase plan: the measured use, the expected use with its range, the limit as a staircase, today
 * and the events. It scales to the available width while its text keeps its size.
 */

import {
  addDays,
  byteUnitOf,
  daysBetween,
  formatIn,
  type Language,
  monthDays,
  printMonth,
  render,
  tr,
} from '#core/base';
import { width as columnsOf, monthName, shortened, type UseChart } from '#core/model';
import { roundTicks, type Tick, xAxisLabels } from '../../chart';
import { html, type Markup, prose } from '../../markup';
import {
  chartTitle,
  countsBytes,
  measuredLabel,
  momentsOf,
  printAmount,
  stepName,
  todayLabel,
  unnamedEvent,
} from './chart-words';

const messages = {
  expected: tr('expected use'),
  jump: tr('not counted as growth'),
  noLimit: tr('The limit is unknown until the plan file has the size of TiKV’s disks.'),
  range: tr('its range'),
  limit: tr('the most that the nodes allow'),
  assumedLimit: tr('the most that the nodes allow, on assumed hardware'),
};

const heightPx = 190;
/** The labels in the plot are placed for this width, which the tab has beside the explorer and a file. */
const narrowPx = 420;
const [letterPx, linePx] = [6.4, 14];
const maxNameColumns = 26;

const tenth = (value: number) => Math.round(value * 10) / 10;

export function useChart(chart: UseChart, language: Language): Markup {
  const format = formatIn(language);
  const { points, steps, events, past } = chart;
  const measured = past?.points.map(({ day, bytes }) => [day, bytes] as const) ?? [];
  const lastDay = Math.max(1, points.at(-1)?.day ?? 0);
  // The axis starts before today, so that today's nodes have a step even if they are too few already.
  const firstDay = Math.min(points[0]?.day ?? 0, measured[0]?.[0] ?? 0, -lastDay / 7);
  const xOf = (day: number) => Math.max(0, Math.min(1, (day - firstDay) / (lastDay - firstDay)));
  const percentOf = (day: number) => `${tenth(100 * xOf(day))}%`;
  const gridValues = gridOf(chart);
  const yOf = (value: number) => tenth(heightPx * (1 - Math.max(0, value) / (gridValues.at(-1) ?? 1)));
  const pathOf = (line: readonly (readonly [day: number, value: number])[]) =>
    line.map(([day, value], index) => `${index ? 'L' : 'M'}${tenth(1000 * xOf(day))} ${yOf(value)}`).join('');
  const lineOf = (end: 'low' | 'mid' | 'high') => points.map((point) => [point.day, point[end]] as const);
  const spans = steps
    .map((step, index) => ({
      step,
      from: step.firstDay ?? firstDay,
      to: steps[index + 1]?.firstDay ?? lastDay,
    }))
    .filter(({ from }) => from <= lastDay);
  const stairs = spans.flatMap(({ step, from, to }) => [
    [from, step.limit] as const,
    [to, step.limit] as const,
  ]);
  const hasRange = points.some(({ low, high }) => high > 1.005 * low);

  const place = labelPlacer();
  const stepLabels = spans.map(({ step, from, to }) => {
    const [text, y] = [stepName(chart, step, language), yOf(step.limit)];
    const fits = (xOf(to) - xOf(from)) * narrowPx > letterPx * columnsOf(text);
    const [start, end] = [{ x: xOf(from), anchor: 'start' } as const, { x: xOf(to), anchor: 'end' } as const];
    const sides = fits ? [start, end] : [end, start];
    return place(
      text,
      'nodes',
      [y - 5, y - 5 - linePx, y + linePx].flatMap((top) => sides.map((side) => ({ ...side, y: top }))),
    );
  });
  const eventMarks = events
    .filter((event) => event.lastDay >= firstDay)
    .map(({ name = format(unnamedEvent), firstDay: day, lastDay: until }) => {
      const rows = [0, 1, 2, 3].map((row) => heightPx - 6 - row * linePx);
      const places = rows.flatMap((y) =>
        (['start', 'end'] as const).map((anchor) => ({ x: xOf(day), y, anchor })),
      );
      const shade =
        until < lastDay
          ? html`<rect x="${percentOf(day)}" width="${tenth(100 * (xOf(until + 1) - xOf(day)))}%" height="${heightPx}"/>`
          : undefined;
      return html`<g class="happening">${shade}<line x1="${percentOf(day)}" x2="${percentOf(day)}" y2="${heightPx}"/>${place(shortened(name, maxNameColumns), 'name', places)}</g>`;
    });
  const moments = momentsOf(chart, language);
  // A label stands below the lowest measured day, or else above the highest, so that it does not cover the line.
  const measuredYs = measured.map(([, bytes]) => yOf(bytes));
  const jumpRows = [
    ...[0, 1, 2].map((row) => Math.max(...measuredYs) + (row + 1.6) * linePx),
    ...[0, 1, 2].map((row) => Math.min(...measuredYs) - (row + 1) * linePx),
  ].filter((y) => y > linePx && y < heightPx - 2);
  const jumpMarks = moments.flatMap(({ day, use, jump }) => {
    if (jump === undefined) return [];
    for (const y of jumpRows) {
      const label = place(jump, 'name', [
        { x: xOf(day), y, anchor: 'end' },
        { x: xOf(day), y, anchor: 'start' },
      ]);
      if (label)
        return html`<line class="leader" x1="${percentOf(day)}" x2="${percentOf(day)}" y1="${yOf(use)}" y2="${tenth(y)}"/>${label}`;
    }
    return [];
  });
  const grid = gridValues.map(
    (value) =>
      html`<line class="grid" x2="100%" y1="${yOf(value)}" y2="${yOf(value)}"/><text class="end" x="-6" y="${yOf(value) + 4}">${value === 0 ? 0 : printAmount(chart, value, language)}</text>`,
  );
  // The points are one tab stop, and the arrow keys move among them. The page's script shows a point's label below.
  const circles = moments.map(
    ({ day, use, isDeadline, jump, sentence }, index) =>
      html`<circle class="point${isDeadline ? ' due' : jump ? ' jump' : ''}" cx="${percentOf(day)}" cy="${yOf(use)}" r="${isDeadline ? 4.5 : 3}" role="img" aria-label="${sentence}" tabindex="${index === 0 ? 0 : -1}"/>`,
  );
  const band = hasRange
    ? html`<path class="band" d="${pathOf([...lineOf('low'), ...lineOf('high').reverse()])}Z"/>`
    : undefined;
  const ticks = ticksOf(chart, firstDay, lastDay, language).map((tick) => ({ ...tick, x: xOf(tick.x) }));
  const key = (name: string, label: string) => html`<span class="key ${name}">${label}</span> `;
  const measuredLine =
    measured.length > 0 ? html`<path class="measured" d="${pathOf(measured)}"/>` : undefined;
  const pastKeys = html`${measuredLine && key('measured', format(measuredLabel))}${past?.jumps[0] && key('jump', format(messages.jump))}`;
  const notes = [
    past?.note && render(past.note, language),
    steps[0] ? undefined : format(messages.noLimit),
  ].map((text) => text && html`<p class="note">${prose(text)}</p>`);
  return html`<figure class="use"><div class="chart"><svg width="100%" height="${heightPx}" role="group" aria-label="${chartTitle(chart, language)}"><g aria-hidden="true">${grid}<line class="today" x1="${percentOf(0)}" x2="${percentOf(0)}" y2="${heightPx}"/><svg class="cut" viewBox="0 0 1000 ${heightPx}" preserveAspectRatio="none">${band}<path class="stairs" d="${pathOf(stairs)}"/><path class="expected" d="${pathOf(lineOf('mid'))}"/>${measuredLine}</svg>${jumpMarks}${eventMarks}${stepLabels}${xAxisLabels(ticks, heightPx - 6)}</g>${circles}</svg></div><figcaption><span class="keys">${pastKeys}${key('expected', format(messages.expected))}${hasRange ? key('range', format(messages.range)) : undefined}${steps[0] && key('stairs', format(chart.isAssumed ? messages.assumedLimit : messages.limit))}</span><span class="pointed" aria-hidden="true"></span></figcaption></figure>${notes}`;
}

/** Returns the values of the grid lines. A wide range is cut off, because it would flatten the line and the limit. */
function gridOf(chart: UseChart): number[] {
  const { points, steps, family, past } = chart;
  const measured = past?.points.map(({ bytes }) => bytes) ?? [];
  const needed =
    1.08 * Math.max(...measured, ...points.map(({ mid }) => mid), ...steps.map(({ limit }) => limit));
  const highest = Math.max(needed, Math.min(1.25 * needed, Math.max(...points.map(({ high }) => high))));
  const unit = countsBytes(chart) ? byteUnitOf(highest, family).size : 1;
  return roundTicks(highest / unit, 6).map((value) => value * unit);
}

/** Returns the labels of the time axis, the most important first. Their `x` is a day. */
function ticksOf({ today }: UseChart, firstDay: number, lastDay: number, language: Language): Tick[] {
  const monthCount = Math.ceil((lastDay - firstDay) / monthDays) + 12;
  const firstYear = today && Number(addDays(today, Math.floor(firstDay)).slice(0, 4));
  const ticks = Array.from({ length: monthCount }, (_, month) => {
    if (!today || !firstYear)
      return { month, x: month * monthDays, label: render(monthName({ month, date: null }), language) };
    const year = String(firstYear + Math.floor(month / 12));
    const date = `${year}-${String((month % 12) + 1).padStart(2, '0')}-01`;
    return {
      month,
      x: daysBetween(today, date),
      label: month % 12 ? render(printMonth(date), language) : year,
    };
  }).filter(({ x }) => x >= firstDay && x <= lastDay + 1);
  const intervals = lastDay > 900 ? [12] : lastDay > 450 ? [12, 6] : lastDay > 200 ? [12, 6, 3] : [12, 3, 1];
  return [
    { x: 0, label: formatIn(language)(todayLabel) },
    ...intervals.flatMap((interval) => ticks.filter(({ month }) => month % interval === 0)),
  ];
}

interface Place {
  /** A fraction of the width. */
  readonly x: number;
  readonly y: number;
  readonly anchor: 'start' | 'end';
}

/** Returns a function that draws a label at the first of its places that is free. Without one, only the table has the text. */
function labelPlacer(): (text: string, cssClass: string, places: readonly Place[]) => Markup | undefined {
  const taken: { left: number; right: number; y: number }[] = [];
  return (text, cssClass, places) => {
    const labelPx = letterPx * columnsOf(text) + 4;
    for (const { x, y, anchor } of places) {
      const left = x * narrowPx - (anchor === 'end' ? labelPx : 0);
      const right = left + labelPx;
      const isFree = taken.every(
        (one) => right <= one.left || left >= one.right || Math.abs(y - one.y) >= linePx - 1,
      );
      if (!isFree || left < -2 || right > narrowPx + 2) continue;
      taken.push({ left, right, y });
      return html`<text class="${cssClass} ${anchor}" x="${tenth(100 * x)}%" dx="${anchor === 'end' ? -4 : 4}" y="${tenth(y)}">${text}</text>`;
    }
    return undefined;
  };
}
