/** This module draws a heat map of the fraction of writes that each store leads, over time. */

import { formatIn, type Language, printShare, render, tr } from '#core/base';
import type { SimulateResult } from '#core/model';
import { axis, type Tick } from './chart';
import { html, type Markup } from './markup';
import { positionOf } from './time-axis';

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
const columns = 100;
const rowsMost = 16;
const rowPx = 15;
const labelLetters = 15;

export interface HeatRow {
  readonly name: string;
  /** The highest fraction within each column's time span, so that no hot moment is lost. */
  readonly shares: readonly number[];
}

/**
 * Returns a row for each TiKV store. With many stores, only the hottest have rows, and a last row has the maximum of
 * the rest.
 */
export function heatRows(
  { series = [], stores }: SimulateResult,
  stops: readonly number[],
  language: Language,
): HeatRow[] {
  const places = series.map(({ tMs }) => positionOf(stops, tMs) * columns);
  const rows = stores.flatMap(({ role, address }, index) => {
    if (role !== 'tikv') return [];
    const shares = new Array<number>(columns).fill(0);
    for (const [at, { leads }] of series.entries()) {
      const [from = 0, to = from] = [places[at], places[at + 1]];
      for (let column = Math.floor(from + 1e-6); column < to - 1e-6; column++)
        shares[column] = Math.max(shares[column] ?? 0, leads[index] ?? 0);
    }
    return [{ name: address, shares }];
  });
  if (rows.length <= rowsMost) return rows;
  const others = rows.toSorted((a, b) => peakOf(b) - peakOf(a)).slice(rowsMost - 1);
  const shares = Array.from({ length: columns }, (_, at) =>
    Math.max(...others.map((row) => row.shares[at] ?? 0)),
  );
  const name = formatIn(language)(messages.others, { count: others.length });
  return [...rows.filter((row) => !others.includes(row)), { name, shares }];
}

/** Returns the heat map with its title and legend, on the same time axis as the curves. */
export function heatMap(
  result: SimulateResult,
  stops: readonly number[],
  ticks: readonly Tick[],
  language: Language,
): Markup {
  const format = formatIn(language);
  const rows = heatRows(result, stops, language);
  const heightPx = rows.length * rowPx;
  const peaks = rows.map((row) => format(messages.peak, { store: row.name, share: printShare(peakOf(row)) }));
  const labels = labelsOf(rows.map(({ name }) => name)).map(
    (label, at) => html`<text class="end" x="-8" y="${at * rowPx + 11}">${label}</text>`,
  );
  const cells = rows.map((row, at) => html`<g><title>${peaks[at]}</title>${stripes(row, at * rowPx)}</g>`);
  const key = shades.map(
    ({ above, opacity }) =>
      html`<li><svg width="14" height="10" aria-hidden="true"><rect width="14" height="10" fill-opacity="${opacity}"/></svg> &gt; ${render(printShare(above), language)}</li>`,
  );
  return html`<div class="heat"><h4>${format(messages.title)}</h4><ul class="legend">${key}</ul>
<div class="chart"><svg width="100%" height="${heightPx}" role="img" aria-label="${[format(messages.title), ...peaks].join(' · ')}">${labels}<svg viewBox="0 0 ${columns} ${heightPx}" preserveAspectRatio="none">${cells}</svg>${axis(ticks, heightPx)}</svg></div></div>`;
}

function peakOf({ shares }: HeatRow): number {
  return Math.max(...shares);
}

/** Returns the rectangles of a row. Adjacent columns with the same shade are merged. */
function stripes({ shares }: HeatRow, topPx: number): Markup[] {
  const opacities = shares.map((share) => shades.findLast(({ above }) => share > above)?.opacity ?? 0);
  const starts = opacities.flatMap((opacity, at) => (opacity === opacities[at - 1] ? [] : [at]));
  return starts.map(
    (from, at) =>
      html`<rect x="${from}" y="${topPx}" width="${(starts[at + 1] ?? columns) - from}" height="${rowPx - 1}" fill-opacity="${opacities[from]}"/>`,
  );
}

/** Returns short labels for stores. The port and the DNS domain are dropped if the labels stay unique. */
function labelsOf(names: readonly string[]): string[] {
  const hosts = names.map((name) => name.replace(/:\d+$/, '').replace(/^([a-z][^.]*)\..*/i, '$1'));
  return (new Set(hosts).size === names.length ? hosts : names).map((name) =>
    name.length > labelLetters ? `…${name.slice(1 - labelLetters)}` : name,
  );
}
