/** This module draws the writes of a simulation over time: how much the cluster accepts, and which stores receive them. */

import { formatIn, type Language, printBytes, tr } from '#core/base';
import type { SimulateResult } from '#core/model';
import { lineChart } from './chart';
import { heatMap } from './heat-map';
import { html, type Markup } from './markup';
import { axisPositionOf, eventTicks } from './time-axis';

const messages = {
  title: tr('Writes'),
  offered: tr('Offered'),
  written: tr('Accepted'),
};

const curves = [
  { key: 'written', cssClasses: 'ok area' },
  { key: 'offered', cssClasses: 'hint dashed' },
] as const;

/**
 * Returns the highest offered write rate in bytes per second, or 0 without writes. The offered writes are those that
 * the clients try to make.
 */
export function peakWriteRate({ series = [] }: SimulateResult): number {
  return Math.max(0, ...series.map(({ offered }) => offered));
}

/**
 * Returns the charts, or undefined without writes. The time axis is not linear: it puts the times in `stops` at equal
 * distances. `yMax`, in bytes per second, lets several runs share one scale.
 */
export function writeCharts(
  result: SimulateResult,
  stops: readonly number[],
  language: Language,
  yMax = peakWriteRate(result),
): Markup | undefined {
  if (peakWriteRate(result) === 0) return undefined;
  const format = formatIn(language);
  const { series = [] } = result;
  const ticks = eventTicks(result, stops, language);
  const chart = lineChart({
    label: curves.map(({ key }) => format(messages[key])).join(' · '),
    series: curves.map(({ key, cssClasses }) => ({
      cssClasses,
      points: series.map((point) => ({ x: axisPositionOf(stops, point.tMs), y: point[key] })),
      isStepped: true,
    })),
    ticks,
    yMax,
    // Drop the trailing zeros of a rate, as in `1.50 MB`.
    yLabel: (rate) => `${printBytes(rate).replace(/\.0+ |(\.\d)0 /, '$1 ')}/s`,
  });
  const legend = curves.map(
    ({ key, cssClasses }) => html`<li><i class="${cssClasses}"></i>${format(messages[key])}</li>`,
  );
  const ticksWithoutEvents = ticks.map(({ x, label }) => ({ x, label }));
  // If the run simulates data growth and no store is hot, the heat map would have a single colour, so omit it.
  const areWritesEven = result.writes?.growth !== undefined && result.writes.hot === null;
  return html`<h4>${format(messages.title)}</h4><ul class="legend">${legend}</ul>${chart}${areWritesEven ? undefined : heatMap(result, stops, ticksWithoutEvents, language)}`;
}
