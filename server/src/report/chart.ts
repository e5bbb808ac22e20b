/** This module draws a line chart that scales to the available width while its text keeps its size. */

import { width as columnsOf } from '#core/model';
import { html, type Markup } from './markup';

/** A point of a chart. `x` is a fraction of the width, from 0 to 1, and `y` is in the chart's unit. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Series {
  /** The CSS classes: a colour, and `area`, `band` or `dashed`. The points of a band trace its outline. */
  readonly look: string;
  readonly points: readonly Point[];
  /** True to draw a step function, which keeps each value until the next point. */
  readonly steps?: boolean;
  /** A label that is drawn on the plot instead of in a legend. */
  readonly label?: string;
}

export interface Tick {
  readonly x: number;
  readonly label: string;
  /** The name of the event at this tick. */
  readonly event?: string | undefined;
}

export interface Limit {
  readonly y: number;
  readonly label: string;
  readonly look: string;
  /** True to draw the label at the left end, if curves crowd the right end. */
  readonly isLeft?: boolean;
}

export interface Chart {
  /** The description for a screen reader. */
  readonly label: string;
  readonly series: readonly Series[];
  /** The ticks, most important first. If two labels would overlap, the later tick is omitted. */
  readonly ticks: readonly Tick[];
  /** The highest value to show. The axis ends at the next round number. */
  readonly yMost: number;
  /** True if lines are clipped at the top of the plot. Otherwise they are clamped to the top edge. */
  readonly isCut?: true;
  /** The height of the plot. A chart with an overlay must use the default `height`. */
  readonly heightPx?: number;
  readonly yLabel: (y: number) => string;
  readonly limits?: readonly Limit[];
  /** Markup that is drawn over the plot. */
  readonly overlay?: Markup;
}

/** The default height of the plot, in pixels. */
export const height = 132;
/** The minimum plot width in pixels for each set of axis labels (class `room-N`). The style sheet shows one set. */
export const rooms = [260, 420, 600, 780, 980];
const letterPx = 6.6;

/** Returns round values from 0 up to the first that is at least `most`, in at most `count` steps. */
export function roundTicks(most: number, count = 4): number[] {
  const power = 10 ** Math.floor(Math.log10(most / count));
  const step = power * ([1, 2, 5].find((one) => one * power * count >= most) ?? 10);
  const length = Math.ceil(most / step - 1e-9) + 1;
  return Array.from({ length }, (_, at) => Number((at * step).toPrecision(12)));
}

export function lineChart(chart: Chart): Markup {
  const { label, series, ticks, yMost, isCut, heightPx = height, yLabel, limits = [], overlay } = chart;
  const values = roundTicks(yMost);
  const top = values.at(-1) ?? yMost;
  const y = (value: number) => round(heightPx * (1 - (isCut ? value : Math.min(top, value)) / top));
  const across = (value: number, look: string) =>
    html`<line class="${look}" x2="100%" y1="${y(value)}" y2="${y(value)}"/>`;
  const grid = values.map(
    (value) =>
      html`${across(value, 'grid')}<text class="end" x="-12" y="${y(value) + 4}">${value === 0 ? 0 : yLabel(value)}</text>`,
  );
  const lines = series.map((one) => {
    const line = path(one, y);
    const area = one.look.includes('area')
      ? html`<path class="${one.look} band" d="${line}V${heightPx}H0Z"/>`
      : undefined;
    return html`${area}<path class="${one.look}" d="${line}"/>`;
  });
  // A limit's label goes below its line if it is the lowest limit, a curve or another limit is above it, and there is
  // room.
  const ends = [...series.map(({ points }) => points.at(-1)?.y ?? 0), ...limits.map((limit) => limit.y)];
  const isBelow = (value: number) =>
    limits.every((other) => other.y >= value) && ends.some((end) => end > value) && y(value) < heightPx - 18;
  const marks = limits.map(
    (limit) =>
      html`<g class="limit ${limit.look}">${across(limit.y, 'dashed')}<text ${limit.isLeft ? html`x="6"` : html`class="end" x="100%"`} y="${y(limit.y) + (!limit.isLeft && isBelow(limit.y) ? 14 : -5)}">${limit.label}</text></g>`,
  );
  return html`<div class="chart"><svg width="100%" height="${heightPx}" role="img" aria-label="${label}">${grid}<svg${isCut && html` class="cut"`} viewBox="0 0 1000 ${heightPx}" preserveAspectRatio="none">${lines}</svg>${marks}${lineLabels(series, y)}${axis(ticks, heightPx)}</svg>${overlay}</div>`;
}

/** Returns the labels of the lines, at an x position at which all lines are visible. The lowest line's label is below it. */
function lineLabels(series: readonly Series[], y: (value: number) => number): Markup[] {
  const lines = series.filter(({ label }) => label !== undefined);
  const topAt = ({ points }: Series, x: number) => {
    const next = Math.max(
      1,
      points.findIndex((point) => point.x >= x),
    );
    const [from = { x: 0, y: 0 }, to = { ...from, x: 1 }] = points.slice(next - 1);
    return y(from.y + ((to.y - from.y) * (x - from.x)) / (to.x - from.x));
  };
  const x = [0.8, 0.65, 0.5, 0.35].find((at) => lines.every((line) => topAt(line, at) > 8)) ?? 0.3;
  const tops = lines.map((line) => Math.max(0, topAt(line, x)));
  return lines.map(({ look, label }, at) => {
    const isBelow = at === tops.lastIndexOf(Math.max(...tops)) && (tops[at] ?? 0) < y(0) - 16;
    const top = round((tops[at] ?? 0) + (isBelow ? 14 : -5));
    return html`<g class="line-label ${look.split(' ')[0]}"><text class="${isBelow ? 'start' : 'end'}" x="${round(100 * x)}%" y="${top}">${label}</text></g>`;
  });
}

/** Returns the labels of the x axis, as one non-overlapping set for each width in `rooms`. */
export function axis(ticks: readonly Tick[], heightPx = height): Markup[] {
  return rooms.map((roomPx, room) => {
    const taken: (readonly [number, number])[] = [];
    const labels = new Set<string>();
    const shown = ticks.map(({ x, label, event = '' }) => {
      const px = letterPx * Math.max(columnsOf(label), columnsOf(event));
      const anchor =
        x * roomPx < px / 2 - 30 || x === 0 ? 'start' : (1 - x) * roomPx < px / 2 ? 'end' : 'middle';
      const from = x * roomPx - { start: 0, middle: px / 2, end: px }[anchor];
      if (taken.some(([left, right]) => from < right + 8 && from + px > left - 8)) return undefined;
      if (event === '' && labels.has(label)) return undefined;
      labels.add(label);
      taken.push([from, from + px]);
      const at = `${round(x * 100)}%`;
      return html`<line class="tick" x1="${at}" x2="${at}" y1="${event === '' ? heightPx : 0}" y2="${heightPx + 8}"/><text class="${anchor}" x="${at}" y="${heightPx + 23}">${label}</text>${event && html`<text class="${anchor} event" x="${at}" y="${heightPx + 38}">${event}</text>`}`;
    });
    return html`<g class="room-${room}">${shown}</g>`;
  });
}

function path({ points, steps }: Series, y: (value: number) => number): string {
  const parts = points.map((point, at) => {
    const [left, top] = [round(point.x * 1000), y(point.y)];
    return at === 0 ? `M${left} ${top}` : steps ? `H${left}V${top}` : `L${left} ${top}`;
  });
  return parts.join('') + (steps && parts.length > 0 ? 'H1000' : '');
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}
