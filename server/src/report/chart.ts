/** A line chart that takes the width that it gets, while its letters keep their size. */

import { width as columnsOf } from '#core/model';
import { html, type Markup } from './markup';

/** `x` is a share of the chart's width, 0..1; `y` is in the chart's unit. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Series {
  /** Classes: a colour, and `area`, `band` or `dashed`. The points of a band go round it. */
  readonly look: string;
  readonly points: readonly Point[];
  /** Stays at a value until the next point, as a share that changes at an instant does. */
  readonly steps?: boolean;
  /** Stands on the plot, in the place of a legend. */
  readonly label?: string;
}

export interface Tick {
  readonly x: number;
  readonly label: string;
  /** What happens there. */
  readonly event?: string | undefined;
}

export interface Limit {
  readonly y: number;
  readonly label: string;
  readonly look: string;
  /** The label stands at the left end, for curves that crowd the right one. */
  readonly isLeft?: boolean;
}

export interface Chart {
  /** What a screen reader says. */
  readonly label: string;
  readonly series: readonly Series[];
  /** The most important first: of two that have no room side by side, the later is left out. */
  readonly ticks: readonly Tick[];
  /** The axis ends at the next round number. */
  readonly yMost: number;
  /** Lines leave the plot at its top. Otherwise they run along it. */
  readonly isCut?: true;
  /** Of the plot. An overlay needs the usual `height`. */
  readonly heightPx?: number;
  readonly yLabel: (y: number) => string;
  readonly limits?: readonly Limit[];
  /** Drawn over the plot. */
  readonly overlay?: Markup;
}

/** Of the plot, in pixels. */
export const height = 132;
/** The least width of the plot, in pixels, for each class `room-N`. The style sheet shows one of them. */
export const rooms = [260, 420, 600, 780, 980];
const letterPx = 6.6;

/** Round values from 0 to the first that is at least `most`, in at most `count` steps. */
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
  // A label stands below its line where a curve ends above it, or another label needs the room.
  const ends = [...series.map(({ points }) => points.at(-1)?.y ?? 0), ...limits.map((limit) => limit.y)];
  const isBelow = (value: number) =>
    limits.every((other) => other.y >= value) && ends.some((end) => end > value) && y(value) < heightPx - 18;
  const marks = limits.map(
    (limit) =>
      html`<g class="limit ${limit.look}">${across(limit.y, 'dashed')}<text ${limit.isLeft ? html`x="6"` : html`class="end" x="100%"`} y="${y(limit.y) + (!limit.isLeft && isBelow(limit.y) ? 14 : -5)}">${limit.label}</text></g>`,
  );
  return html`<div class="chart"><svg width="100%" height="${heightPx}" role="img" aria-label="${label}">${grid}<svg${isCut && html` class="cut"`} viewBox="0 0 1000 ${heightPx}" preserveAspectRatio="none">${lines}</svg>${marks}${lineLabels(series, y)}${axis(ticks, heightPx)}</svg>${overlay}</div>`;
}

/** Returns the labels of the lines, at one place where all lines are in the plot. The lowest line has its label below it. */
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

/** The labels that fit below a plot of that height, for each width of the chart. */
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
