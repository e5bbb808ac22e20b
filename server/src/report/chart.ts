/** This module draws a line chart that scales to the available width while its text keeps its size. */

import { width as columnsOf } from '#core/model';
import { html, type Markup } from './markup';

/** A point of a chart. `x` is a fraction of the width, from 0 to 1, and `y` is in the chart's unit. */
export interface ChartPoint {
  readonly x: number;
  readonly y: number;
}

export interface ChartSeries {
  /** The CSS classes: a colour, and `area`, `band` or `dashed`. The points of a band trace its outline. */
  readonly cssClasses: string;
  readonly points: readonly ChartPoint[];
  /** True to draw a step function, which keeps each value until the next point. */
  readonly isStepped?: boolean;
}

/** A labelled position on the x axis, as a fraction of the width. */
export interface AxisTick {
  readonly x: number;
  readonly label: string;
  /** The name of the event at this tick. */
  readonly event?: string | undefined;
}

/** A dashed horizontal line with a label. */
export interface ChartLimit {
  readonly y: number;
  readonly label: string;
  readonly cssClasses: string;
}

export interface Chart {
  /** The description for a screen reader. */
  readonly label: string;
  readonly series: readonly ChartSeries[];
  /** The ticks, most important first. If two labels would overlap, the later tick is omitted. */
  readonly ticks: readonly AxisTick[];
  /** The highest value to show. The axis ends at the next round number. */
  readonly yMax: number;
  /** Formats a value of the y axis. */
  readonly yLabel: (y: number) => string;
  readonly limits?: readonly ChartLimit[];
  /** Markup that is drawn over the plot. */
  readonly overlay?: Markup;
}

/** The default height of the plot, in pixels. */
export const defaultPlotHeightPx = 132;
/**
 * The x axis has one set of labels for each of these minimum plot widths, in pixels. Set N has the class `room-N`,
 * and the style sheet shows the set that fits.
 */
export const axisWidthsPx = [260, 420, 600, 780, 980];
/** The average width of a character of a label. */
const letterPx = 6.6;

/** Returns round values from 0 up to the first that is at least `max`, in at most `maxSteps` steps. */
export function roundTicks(max: number, maxSteps = 4): number[] {
  const power = 10 ** Math.floor(Math.log10(max / maxSteps));
  const step = power * ([1, 2, 5].find((factor) => factor * power * maxSteps >= max) ?? 10);
  const length = Math.ceil(max / step - 1e-9) + 1;
  return Array.from({ length }, (_, index) => Number((index * step).toPrecision(12)));
}

export function lineChart(chart: Chart): Markup {
  const { label, series, ticks, yMax, yLabel, limits = [], overlay } = chart;
  const heightPx = defaultPlotHeightPx;
  const gridValues = roundTicks(yMax);
  const axisMax = gridValues.at(-1) ?? yMax;
  const toPixelY = (value: number) => roundToTenth(heightPx * (1 - Math.min(axisMax, value) / axisMax));
  const horizontalLine = (value: number, cssClasses: string) =>
    html`<line class="${cssClasses}" x2="100%" y1="${toPixelY(value)}" y2="${toPixelY(value)}"/>`;
  const grid = gridValues.map(
    (value) =>
      html`${horizontalLine(value, 'grid')}<text class="end" x="-12" y="${toPixelY(value) + 4}">${value === 0 ? 0 : yLabel(value)}</text>`,
  );
  const lines = series.map((curve) => {
    const pathData = pathDataOf(curve, toPixelY);
    const area = curve.cssClasses.includes('area')
      ? html`<path class="${curve.cssClasses} band" d="${pathData}V${heightPx}H${roundToTenth(1000 * (curve.points[0]?.x ?? 0))}Z"/>`
      : undefined;
    return html`${area}<path class="${curve.cssClasses}" d="${pathData}"/>`;
  });
  // A limit's label normally goes above its line. It goes below if this is the lowest limit, a curve or another limit
  // is higher at the right end, and there is room below the line.
  const valuesAtRightEnd = [
    ...series.map(({ points }) => points.at(-1)?.y ?? 0),
    ...limits.map((limit) => limit.y),
  ];
  const hasLabelBelow = (value: number) =>
    limits.every((other) => other.y >= value) &&
    valuesAtRightEnd.some((end) => end > value) &&
    toPixelY(value) < heightPx - 18;
  const limitLines = limits.map(
    (limit) =>
      html`<g class="limit ${limit.cssClasses}">${horizontalLine(limit.y, 'dashed')}<text class="end" x="100%" y="${toPixelY(limit.y) + (hasLabelBelow(limit.y) ? 14 : -5)}">${limit.label}</text></g>`,
  );
  return html`<div class="chart"><svg width="100%" height="${heightPx}" role="img" aria-label="${label}">${grid}<svg viewBox="0 0 1000 ${heightPx}" preserveAspectRatio="none">${lines}</svg>${limitLines}${xAxisLabels(ticks, heightPx)}</svg>${overlay}</div>`;
}

/** Returns the labels of the x axis, as one non-overlapping set for each width in `axisWidthsPx`. */
export function xAxisLabels(ticks: readonly AxisTick[], heightPx = defaultPlotHeightPx): Markup[] {
  return axisWidthsPx.map((widthPx, widthIndex) => {
    const occupiedRanges: (readonly [number, number])[] = [];
    const usedLabels = new Set<string>();
    const tickMarkup = ticks.map(({ x, label, event = '' }) => {
      const labelPx = letterPx * Math.max(columnsOf(label), columnsOf(event));
      // Centre a label on its tick, unless it would stick out at the right, or by more than 30 px at the left.
      const anchor =
        x * widthPx < labelPx / 2 - 30 || x === 0
          ? 'start'
          : (1 - x) * widthPx < labelPx / 2
            ? 'end'
            : 'middle';
      const labelLeftPx = x * widthPx - { start: 0, middle: labelPx / 2, end: labelPx }[anchor];
      if (occupiedRanges.some(([left, right]) => labelLeftPx < right + 8 && labelLeftPx + labelPx > left - 8))
        return undefined;
      if (event === '' && usedLabels.has(label)) return undefined;
      usedLabels.add(label);
      occupiedRanges.push([labelLeftPx, labelLeftPx + labelPx]);
      const xPercent = `${roundToTenth(x * 100)}%`;
      return html`<line class="tick" x1="${xPercent}" x2="${xPercent}" y1="${event === '' ? heightPx : 0}" y2="${heightPx + 8}"/><text class="${anchor}" x="${xPercent}" y="${heightPx + 23}">${label}</text>${event && html`<text class="${anchor} event" x="${xPercent}" y="${heightPx + 38}">${event}</text>`}`;
    });
    return html`<g class="room-${widthIndex}">${tickMarkup}</g>`;
  });
}

/** Returns the SVG path of a series, in a view box that is 1000 units wide. */
function pathDataOf({ points, isStepped }: ChartSeries, toPixelY: (value: number) => number): string {
  const parts = points.map((point, index) => {
    const [left, top] = [roundToTenth(point.x * 1000), toPixelY(point.y)];
    return index === 0 ? `M${left} ${top}` : isStepped ? `H${left}V${top}` : `L${left} ${top}`;
  });
  return parts.join('') + (isStepped && parts.length > 0 ? 'H1000' : '');
}

function roundToTenth(value: number): number {
  return Math.round(value * 10) / 10;
}
