/** This module draws the writes of a simulation over time: how much the cluster accepts, and which stores receive them. */

import { formatIn, type Language, printBytes, tr } from '#core/base';
import type { SimulateResult } from '#core/model';
import { lineChart } from './chart';
import { heatMap } from './heat-map';
import { html, type Markup } from './markup';
import { eventTicks, positionOf } from './time-axis';

const messages = {
  title: tr('Writes'),
  offered: tr('Offered'),
  written: tr('Accepted'),
};

const curves = [
  { key: 'written', look: 'ok area' },
  { key: 'offered', look: 'hint dashed' },
] as const;

/** Returns the highest offered write rate in bytes per second, or 0 without writes. */
export function peakRate({ series = [] }: SimulateResult): number {
  return Math.max(0, ...series.map(({ offered }) => offered));
}

/** Returns the charts, or undefined without writes. `yMost`, in bytes per second, lets several runs share one scale. */
export function writeCharts(
  result: SimulateResult,
  stops: readonly number[],
  language: Language,
  yMost = peakRate(result),
): Markup | undefined {
  if (peakRate(result) === 0) return undefined;
  const format = formatIn(language);
  const { series = [] } = result;
  const ticks = eventTicks(result, stops, language);
  const chart = lineChart({
    label: curves.map(({ key }) => format(messages[key])).join(' · '),
    series: curves.map(({ key, look }) => ({
      look,
      points: series.map((point) => ({ x: positionOf(stops, point.tMs), y: point[key] })),
      steps: true,
    })),
    ticks,
    yMost,
    yLabel: (rate) => `${printBytes(rate).replace(/\.0+ |(\.\d)0 /, '$1 ')}/s`,
  });
  const legend = curves.map(
    ({ key, look }) => html`<li><i class="${look}"></i>${format(messages[key])}</li>`,
  );
  const times = ticks.map(({ x, label }) => ({ x, label }));
  // Omit the heat map for growth without a hotspot, because it would have a single colour.
  const isEven = result.writes?.growth !== undefined && result.writes.hot === null;
  return html`<h4>${format(messages.title)}</h4><ul class="legend">${legend}</ul>${chart}${isEven ? undefined : heatMap(result, stops, times, language)}`;
}
