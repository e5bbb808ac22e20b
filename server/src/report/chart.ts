import { html, type Markup } from './markup';

/** One line of a chart. */
export interface Series {
  readonly name: string;
  readonly className: string;
  readonly points: readonly { readonly x: number; readonly y: number }[];
  /** Stays at a value until the next point, as a share that changes at an instant does. */
  readonly steps?: boolean;
}

export interface Band {
  readonly className: string;
  readonly points: readonly { readonly x: number; readonly low: number; readonly high: number }[];
}

export interface Chart {
  /** Unique in the page. */
  readonly id: string;
  /** What the picture shows, in a sentence: the caption, and what a screen reader says. */
  readonly caption: string;
  readonly series: readonly Series[];
  /** Shaded areas behind the lines: what is uncertain. */
  readonly bands?: readonly Band[];
  readonly xMax: number;
  readonly yMax: number;
  readonly xLabel: (x: number) => string;
  readonly yLabel: (y: number) => string;
  /** A line across, such as the low-space line. */
  readonly mark?: {
    readonly y: number;
    readonly label: string;
    /** The label stands where the line begins, since a curve rises to its end. */
    readonly isLeft?: boolean;
  };
  /** A line down, such as the month in which the mark is reached. */
  readonly moment?: { readonly x: number; readonly label: string };
}

const size = { width: 560, height: 190, left: 58, right: 12, top: 12, bottom: 30 } as const;

/** A line chart as SVG: five lines across, five ticks along, colours by class alone. The page's script moves the cursor. */
export function lineChart(chart: Chart): Markup {
  const inner = { width: size.width - size.left - size.right, height: size.height - size.top - size.bottom };
  const x = (value: number) => round(size.left + (inner.width * value) / Math.max(chart.xMax, 1e-9));
  const y = (value: number) => round(size.top + inner.height * (1 - value / Math.max(chart.yMax, 1e-9)));
  const steps = [0, 0.25, 0.5, 0.75, 1];
  const across = steps.map((share) => {
    const at = y(share * chart.yMax);
    return html`<line class="grid" x1="${size.left}" x2="${size.width - size.right}" y1="${at}" y2="${at}"/><text class="tick-y" x="${size.left - 7}" y="${at}">${chart.yLabel(share * chart.yMax)}</text>`;
  });
  const along = steps.map((share) => {
    const label = chart.xLabel(share * chart.xMax);
    return html`<text class="tick-x${share === 1 ? ' last' : ''}" x="${x(share * chart.xMax)}" y="${size.height - 10}">${label}</text>`;
  });
  const mark =
    chart.mark === undefined
      ? undefined
      : html`<line class="mark" x1="${size.left}" x2="${size.width - size.right}" y1="${y(chart.mark.y)}" y2="${y(chart.mark.y)}"/><text class="mark-label${chart.mark.isLeft ? ' from-here' : ''}" x="${chart.mark.isLeft ? size.left + 4 : size.width - size.right}" y="${y(chart.mark.y) - 5}">${chart.mark.label}</text>`;
  const moment = chart.moment === undefined ? undefined : momentLine(chart.moment, x(chart.moment.x));
  const lines = chart.series.map(
    (series) =>
      html`<path class="series ${series.className}" d="${path(series, x, y, chart.xMax)}"><title>${series.name}</title></path>`,
  );
  const bands = chart.bands?.map(({ className, points }) => {
    const edge = (end: 'low' | 'high') =>
      points.map((point) => `${x(point.x)},${y(Math.min(point[end], chart.yMax))}`);
    return html`<polygon class="band ${className}" points="${[...edge('low'), ...edge('high').reverse()].join(' ')}"/>`;
  });
  const cursor = html`<line class="cursor" x1="${size.left}" x2="${size.left}" y1="${size.top}" y2="${size.height - size.bottom}" data-max="${chart.xMax}" data-left="${size.left}" data-width="${inner.width}"/>`;
  return html`<figcaption id="${chart.id}">${chart.caption}</figcaption><svg class="chart" viewBox="0 0 ${size.width} ${size.height}" width="${size.width}" height="${size.height}" role="img" aria-labelledby="${chart.id}">${bands}${across}${along}${mark}${moment}${lines}${cursor}</svg>`;
}

/** Its label stands on the side that has more room. */
function momentLine({ label }: { readonly label: string }, at: number): Markup {
  const isLeft = at > size.width / 2;
  const labelAt = isLeft ? at - 6 : at + 6;
  return html`<line class="mark" x1="${at}" x2="${at}" y1="${size.top}" y2="${size.height - size.bottom}"/><text class="mark-label${isLeft ? '' : ' from-here'}" x="${labelAt}" y="${size.height - size.bottom - 8}">${label}</text>`;
}

function path(
  { points, steps }: Series,
  x: (value: number) => number,
  y: (value: number) => number,
  xMax: number,
): string {
  const parts: string[] = [];
  let last = 0;
  points.forEach((point, index) => {
    if (index === 0) parts.push(`M${x(point.x)} ${y(point.y)}`);
    else if (steps === true) parts.push(`H${x(Math.min(point.x, xMax))}V${y(point.y)}`);
    else parts.push(`L${x(Math.min(point.x, xMax))} ${y(point.y)}`);
    last = point.x;
  });
  if (points.length > 0 && last < xMax) parts.push(`H${x(xMax)}`);
  return parts.join('');
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}
