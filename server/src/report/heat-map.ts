/**
 * This module draws a heat map of the writes over time. A row shows the fraction of all writes that go to the Region
 * leaders on one store.
 */

import { formatIn, type Language, printShare, render, tr } from '#core/base';
import type { SimulateResult } from '#core/model';
import { type AxisTick, xAxisLabels } from './chart';
import { html, type Markup } from './markup';
import { axisPositionOf } from './time-axis';

const messages = {
  title: tr('Share of the writes that each store leads'),
  others: tr('{count} others'),
  peak: tr('{store}: up to {share}'),
};

/** The shades of the map. Each applies to fractions greater than its `above`. */
const shades = [
  { above: 0, opacity: 0.08 },
  { above: 0.05, opacity: 0.16 },
  { above: 0.1, opacity: 0.26 },
  { above: 0.25, opacity: 0.45 },
  { above: 0.5, opacity: 0.7 },
  { above: 0.75, opacity: 1 },
];
/** The number of time spans into which the axis is divided. */
const columnCount = 100;
const maxRows = 16;
const rowPx = 15;
const maxLabelLength = 15;

export interface HeatRow {
  readonly name: string;
  /** The highest fraction within each column's time span, so that no hot moment is lost. */
  readonly shares: readonly number[];
}

/**
 * Returns a row for each TiKV store. With many stores, only the hottest have rows, and a last row has the maximum of
 * all other stores. The time axis is not linear: it places the times in `stops` at equal distances.
 */
export function heatRows(
  { series = [], stores }: SimulateResult,
  stops: readonly number[],
  language: Language,
): HeatRow[] {
  // The position of each point of `series` on the axis, in columns.
  const columnPositions = series.map(({ tMs }) => axisPositionOf(stops, tMs) * columnCount);
  const rows = stores.flatMap(({ role, address }, storeIndex) => {
    if (role !== 'tikv') return [];
    const shares = new Array<number>(columnCount).fill(0);
    for (const [index, { leads: writeShareByStore }] of series.entries()) {
      const [from = 0, to = from] = [columnPositions[index], columnPositions[index + 1]];
      // A point lasts until the next one. The 1e-6 keeps a rounding error from adding a column.
      for (let column = Math.floor(from + 1e-6); column < to - 1e-6; column++)
        shares[column] = Math.max(shares[column] ?? 0, writeShareByStore[storeIndex] ?? 0);
    }
    return [{ name: address, shares }];
  });
  if (rows.length <= maxRows) return rows;
  const coolestRows = rows.toSorted((a, b) => peakOf(b) - peakOf(a)).slice(maxRows - 1);
  const shares = Array.from({ length: columnCount }, (_, index) =>
    Math.max(...coolestRows.map((row) => row.shares[index] ?? 0)),
  );
  const name = formatIn(language)(messages.others, { count: coolestRows.length });
  return [...rows.filter((row) => !coolestRows.includes(row)), { name, shares }];
}

/** Returns the heat map with its title and legend, on the same time axis as the curves. */
export function heatMap(
  result: SimulateResult,
  stops: readonly number[],
  ticks: readonly AxisTick[],
  language: Language,
): Markup {
  const format = formatIn(language);
  const rows = heatRows(result, stops, language);
  const heightPx = rows.length * rowPx;
  const peakTexts = rows.map((row) =>
    format(messages.peak, { store: row.name, share: printShare(peakOf(row)) }),
  );
  const labels = labelsOf(rows.map(({ name }) => name)).map(
    (label, index) => html`<text class="end" x="-8" y="${index * rowPx + 11}">${label}</text>`,
  );
  const cells = rows.map(
    (row, index) => html`<g><title>${peakTexts[index]}</title>${rectanglesOf(row, index * rowPx)}</g>`,
  );
  const legend = shades.map(
    ({ above, opacity }) =>
      html`<li><svg width="14" height="10" aria-hidden="true"><rect width="14" height="10" fill-opacity="${opacity}"/></svg> &gt; ${render(printShare(above), language)}</li>`,
  );
  return html`<div class="heat"><h4>${format(messages.title)}</h4><ul class="legend">${legend}</ul>
<div class="chart"><svg width="100%" height="${heightPx}" role="img" aria-label="${[format(messages.title), ...peakTexts].join(' · ')}">${labels}<svg viewBox="0 0 ${columnCount} ${heightPx}" preserveAspectRatio="none">${cells}</svg>${xAxisLabels(ticks, heightPx)}</svg></div></div>`;
}

function peakOf({ shares }: HeatRow): number {
  return Math.max(...shares);
}

/** Returns the rectangles of a row. Adjacent columns with the same shade are merged. */
function rectanglesOf({ shares }: HeatRow, topPx: number): Markup[] {
  const opacities = shares.map((share) => shades.findLast(({ above }) => share > above)?.opacity ?? 0);
  const runStarts = opacities.flatMap((opacity, index) => (opacity === opacities[index - 1] ? [] : [index]));
  return runStarts.map(
    (from, index) =>
      html`<rect x="${from}" y="${topPx}" width="${(runStarts[index + 1] ?? columnCount) - from}" height="${rowPx - 1}" fill-opacity="${opacities[from]}"/>`,
  );
}

/** Returns short labels for stores. The port and the DNS domain are dropped if the labels stay unique. */
function labelsOf(names: readonly string[]): string[] {
  const hosts = names.map((name) => name.replace(/:\d+$/, '').replace(/^([a-z][^.]*)\..*/i, '$1'));
  return (new Set(hosts).size === names.length ? hosts : names).map((name) =>
    name.length > maxLabelLength ? `…${name.slice(1 - maxLabelLength)}` : name,
  );
}
