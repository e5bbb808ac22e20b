/**
 * Plots the cost of designs against their safety. Safety is only a ranking, so each design has its own row, safest
 * first.
 */

import { type Language, printNumber, tr, translate } from '#core/base';
import type { Design, DesignResult } from '#core/model';
import { roundTicks } from '../chart';
import { html, type Markup } from '../markup';
import { designWords } from './names';

const messages = {
  title: tr('Cost against safety'),
  safer: tr('↑ safer'),
  USD: tr('USD a month →'),
  relative: tr('relative cost →'),
};

/** The failure levels that a design may survive, from the smallest to the largest. */
const survivalLevels = ['none', 'store', 'host', 'zone', 'region'];

/**
 * The styles of the plot. `.dot` is the row of one design, `.stem` is the line from the axis to its circle, and
 * `--design` is its colour.
 */
export const plotStyle = `
.plot .cheapest { --design: var(--purple); }
.plot .leading { --design: var(--blue); }
.plot :is(.fewer-stores, .shared) { --design: var(--faint); }
.plot :is(.safer, .cpu-margin) { --design: var(--green); }
.plot { display: grid; grid-template-columns: fit-content(42%) minmax(0, 1fr); column-gap: 14px; margin-right: 20px; font-size: 12.5px; }
.plot p { align-self: center; text-align: right; line-height: 1.3; }
.plot p small { display: block; font-size: 12px; }
.plot svg { display: block; overflow: visible; }
.plot .dot { height: 100%; min-height: 44px; border-left: 1px solid var(--faint); }
.plot .axis { border-top: 1px solid var(--faint); }
.plot line { stroke: var(--line); }
.plot .stem { stroke: var(--design); stroke-dasharray: 2 4; }
.plot circle { fill: var(--design); }
.plot text { fill: var(--faint); font-size: 11.5px; }
.plot .dot text { fill: var(--fg); font-size: 12.5px; font-weight: 600; stroke: var(--bg); stroke-width: 6; paint-order: stroke; }
@media (max-width: 640px) {
  .plot { grid-template-columns: minmax(0, 1fr); }
  .plot p { text-align: left; }
  .plot .dot { height: 32px; min-height: 0; }
}
`;

/** Returns the plot, or undefined if there are fewer than two designs. */
export function designPlot(result: DesignResult, language: Language): Markup | undefined {
  const { designs } = result;
  const [first, second] = designs;
  if (first === undefined || second === undefined) return undefined;
  const ticks = roundTicks(Math.max(...designs.map(({ costPerMonth }) => costPerMonth)));
  const fractionOfAxis = (cost: number) => cost / (ticks.at(-1) || 1);
  const percentOfAxis = (cost: number) => `${(100 * fractionOfAxis(cost)).toFixed(1)}%`;
  const grid = ticks
    .slice(1)
    .map((tick) => html`<line x1="${percentOfAxis(tick)}" x2="${percentOfAxis(tick)}" y2="100%"/>`);
  const row = (design: Design) => {
    const { name, cost, survives, holds } = designWords(design, result, language);
    const dotX = percentOfAxis(design.costPerMonth);
    const labelAlignment =
      fractionOfAxis(design.costPerMonth) > 0.5 ? html`dx="-12" text-anchor="end"` : html`dx="12"`;
    return html`<p>${survives}<small>${holds}</small></p><svg class="dot ${design.name === result.recommended ? 'leading' : design.name}" width="100%" height="44" role="img" aria-label="${name} · ${cost}">${grid}<line class="stem" x2="${dotX}" y1="50%" y2="50%"/><circle cx="${dotX}" cy="50%" r="6"/><text x="${dotX}" y="50%" dy="4" ${labelAlignment}>${name} · ${cost}</text></svg>`;
  };
  const labels = ticks.map(
    (tick) => html`<text x="${percentOfAxis(tick)}" y="16" text-anchor="middle">${printNumber(tick)}</text>`,
  );
  return html`<h3>${translate(messages.title, language)}</h3><figure class="plot"><p><small>${translate(messages.safer, language)}</small></p><span></span>${designs.toSorted(saferFirst).map(row)}<span></span><svg class="axis" width="100%" height="38" aria-hidden="true">${labels}<text x="100%" y="33" text-anchor="end">${translate(messages[first.costUnit], language)}</text></svg></figure>`;
}

/**
 * Orders designs by the failure level that they survive, then by replicas, then by their repair, then by the fraction of
 * futures in which their nodes are enough. An unlisted level counts as `host`.
 */
function saferFirst(a: Design, b: Design): number {
  const rankOf = ({ survives }: Design) =>
    survivalLevels.indexOf(survivalLevels.includes(survives) ? survives : 'host');
  const repairOf = ({ repair }: Design) =>
    ['blocked', 'with-room', 'rebuilds'].indexOf(repair?.machine ?? '');
  return rankOf(b) - rankOf(a) || b.replicas - a.replicas || repairOf(b) - repairOf(a) || b.holds - a.holds;
}
