/**
 * Draws a chart of the purchase plan: the measured use, the expected use with its range, the limit as a staircase, what
 * is missing without an order, and the events. It scales to the available width while its text keeps its size.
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
import { monthName, shortened, type UseChart } from '#core/model';
import { type AxisTick, roundTicks, xAxisLabels } from '../../chart';
import { html, type Markup, prose } from '../../markup';
import { taskList } from '../../screen/tasks';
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
import { type LabelPosition, labelPlacer, linePx } from './labels';

const messages = {
  expected: tr('Expected use'),
  range: tr('Possible range'),
  missing: tr('Missing if you do nothing'),
  firstLimit: tr('Limit of {nodes}: {limit}'),
  assumedLimit: tr('Assumed limit of {nodes}: {limit}'),
  shortLimit: tr('Limit: {limit}'),
  laterLimit: tr('Limit with {nodes}'),
  noLimit: tr('The limit is unknown until the plan file has the size of TiKV’s disks.'),
};

const heightPx = 190;
const maxNameColumns = 26;

type Line = readonly (readonly [day: number, value: number])[];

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
  const { top, gridValues } = scaleOf(chart);
  const yOf = (value: number) => tenth(heightPx * (1 - Math.max(0, value) / top));
  const pathOf = (line: Line) =>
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

  const limit = steps[0]?.limit ?? Number.POSITIVE_INFINITY;
  const gap = partAbove(lineOf('mid'), limit);
  const [gapStart, gapEnd] = [gap[0]?.[0] ?? 0, gap.at(-1)?.[0] ?? 0];
  const oldLimit = gap.length > 0 ? [gapStart, gapEnd].map((day) => [day, limit] as const) : [];
  const place = labelPlacer(
    [lineOf('mid'), stairs, measured, oldLimit].map((line) =>
      line.map(([day, value]) => [xOf(day), yOf(value)]),
    ),
    heightPx,
  );
  const moments = momentsOf(chart, language);
  const gapLabel =
    gap.length > 0
      ? place(
          [format(messages.missing)],
          'missing',
          [-5, linePx, 2 * linePx, 3 * linePx].map((dy) => ({
            x: xOf(gapEnd),
            y: yOf(limit) + dy,
            anchor: 'end',
          })),
        )
      : undefined;
  const due = moments.find(({ isDeadline }) => isDeadline);
  const dueLabel =
    due &&
    place(
      [due.cells[0]],
      'day',
      [1.4, 2.4, -1].flatMap((row) =>
        (['middle', 'start', 'end'] as const).map((anchor) => ({
          x: xOf(due.day),
          y: yOf(due.use) + row * linePx,
          anchor,
        })),
      ),
    );
  const stepLabels = spans.map(({ step, from, to }, index) => {
    const args = { nodes: stepName(chart, step, language), limit: printAmount(chart, step.limit, language) };
    const texts =
      index === 0
        ? [chart.isAssumed ? messages.assumedLimit : messages.firstLimit, messages.shortLimit]
        : [messages.laterLimit];
    const sides = [{ x: xOf(from), anchor: 'start' } as const, { x: xOf(to), anchor: 'end' } as const];
    const places = [-5, linePx, -5 - linePx].flatMap((dy) =>
      sides.map((side) => ({ ...side, y: yOf(step.limit) + dy })),
    );
    return place([...texts.map((text) => format(text, args)), args.nodes], 'nodes', places);
  });
  /** Returns the places above and below some of the points of a line. */
  const beside = (line: Line, shares: readonly number[]): LabelPosition[] =>
    [-8, 18, -20, 30].flatMap((dy) =>
      shares.flatMap((share) => {
        const [day = 0, value = 0] = line[Math.floor(share * (line.length - 1))] ?? [];
        return (['end', 'start'] as const).map((anchor) => ({ x: xOf(day), y: yOf(value) + dy, anchor }));
      }),
    );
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
      return html`<g class="happening">${shade}<line x1="${percentOf(day)}" x2="${percentOf(day)}" y2="${heightPx}"/>${place([shortened(name, maxNameColumns)], 'name', places)}</g>`;
    });
  // A label stands below the lowest measured day, or else above the highest, so that it does not cover the line.
  const measuredYs = measured.map(([, bytes]) => yOf(bytes));
  const jumpRows = [
    ...[0, 1, 2].map((row) => Math.max(...measuredYs) + (row + 1.6) * linePx),
    ...[0, 1, 2].map((row) => Math.min(...measuredYs) - (row + 1) * linePx),
  ].filter((y) => y > linePx && y < heightPx - 2);
  const jumpMarks = moments.flatMap(({ day, use, jump }) => {
    if (jump === undefined) return [];
    for (const y of jumpRows) {
      const label = place([jump], 'name', [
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
  // A new limit begins on the day after a deadline, so its point covers that of the deadline.
  const isDue = (day: number) => moments.some((one) => one.isDeadline && Math.abs(day - one.day) <= 1);
  // The points are one tab stop, and the arrow keys move among them. The page's script shows a point's label below.
  const circles = moments.map(
    ({ day, use, isDeadline, jump, sentence }, index) =>
      html`<circle class="point${isDue(day) ? ' due' : jump ? ' jump' : ''}" cx="${percentOf(day)}" cy="${yOf(use)}" r="${isDeadline ? 4.5 : 3}" role="img" aria-label="${sentence}" tabindex="${index === 0 ? 0 : -1}"/>`,
  );
  const band = hasRange
    ? html`<path class="band" d="${pathOf([...lineOf('low'), ...lineOf('high').reverse()])}Z"/>`
    : undefined;
  const ticks = ticksOf(chart, firstDay, lastDay, language).map((tick) => ({ ...tick, x: xOf(tick.x) }));
  const hasPast = measured.length > 0;
  // The band's name stands on its lower edge, because its upper edge may be cut off.
  const rangePlaces = [-4, 12, 24].flatMap((dy) =>
    [1, 0.8, 0.6, 0.4].map((share): LabelPosition => {
      const [day = 0, low = 0] = lineOf('low')[Math.floor(share * (points.length - 1))] ?? [];
      return { x: xOf(day), y: yOf(low) + dy, anchor: 'end' };
    }),
  );
  const lineLabels = [
    place([format(messages.expected)], 'use-name', beside(lineOf('mid'), [0.75, 0.9, 0.6, 0.4, 0.2])),
    hasPast ? place([format(measuredLabel)], 'use-name', beside(measured, [0, 0.3, 0.6])) : undefined,
    hasRange ? place([format(messages.range)], 'range-name', rangePlaces) : undefined,
  ];
  const shade =
    gap.length > 0
      ? html`<path class="gap" d="${pathOf([...gap, ...oldLimit.toReversed()])}Z"/><path class="old-limit" d="${pathOf(oldLimit)}"/>`
      : undefined;
  const paths = html`${band}${shade}<path class="stairs" d="${pathOf(stairs)}"/><path class="expected${hasPast ? ' after-past' : ''}" d="${pathOf(lineOf('mid'))}"/>${hasPast ? html`<path class="measured" d="${pathOf(measured)}"/>` : undefined}`;
  const problems = [past?.note && render(past.note, language), !steps[0] && format(messages.noLimit)].flatMap(
    (text) => (text ? { id: 'chart', sign: 'unknown' as const, text: prose(text) } : []),
  );
  return html`<figure class="use"><div class="chart"><svg width="100%" height="${heightPx}" role="group" aria-label="${chartTitle(chart, language)}"><g aria-hidden="true">${grid}<line class="today" x1="${percentOf(0)}" x2="${percentOf(0)}" y1="${yOf(points.find(({ day }) => day === 0)?.mid ?? 0)}" y2="${heightPx}"/><svg class="cut" viewBox="0 0 1000 ${heightPx}" preserveAspectRatio="none">${paths}</svg>${jumpMarks}${eventMarks}${stepLabels}${dueLabel}${gapLabel}${lineLabels}${xAxisLabels(ticks, heightPx - 6)}</g>${circles}</svg></div><span class="pointed" aria-hidden="true"></span></figure>${taskList(problems, { id: 'chart', language })}`;
}

/** Returns the outline of what a line has above a limit, from where it first crosses it to where it last does. */
function partAbove(line: Line, limit: number): Line {
  return line.flatMap(([day, value], index) => {
    const [dayBefore, before] = line[index - 1] ?? [day, value];
    const crossing = dayBefore + ((day - dayBefore) * (limit - before)) / (value - before);
    return [
      ...(before > limit !== value > limit ? [[crossing, limit] as const] : []),
      ...(value > limit ? [[day, value] as const] : []),
    ];
  });
}

/** Returns the highest value, and those of the grid lines. A wide range is cut off, because it would flatten the line and the limit. */
function scaleOf(chart: UseChart): { top: number; gridValues: number[] } {
  const { points, steps, family, past } = chart;
  const measured = past?.points.map(({ bytes }) => bytes) ?? [];
  const needed =
    1.08 * Math.max(...measured, ...points.map(({ mid }) => mid), ...steps.map(({ limit }) => limit));
  const highest = Math.max(needed, Math.min(1.25 * needed, Math.max(...points.map(({ high }) => high))));
  const unit = countsBytes(chart) ? byteUnitOf(highest, family).size : 1;
  const ticks = roundTicks(highest / unit, 6).map((value) => value * unit);
  const top = highest || 1;
  return { top, gridValues: ticks.filter((value) => value <= top) };
}

/** Returns the labels of the time axis, the most important first. Their `x` is a day. */
function ticksOf({ today }: UseChart, firstDay: number, lastDay: number, language: Language): AxisTick[] {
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
