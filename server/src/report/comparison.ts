/** This module draws two simulations side by side. */

import { printDuration, printShare, render, tr, trAs, translate } from '#core/base';
import type { SimulateResult } from '#core/model';
import { left, marked, simulateSummary } from '#core/present';
import { lineChart } from './chart';
import { changes, failedRequests, fullestDisk, missingCopies } from './curves';
import type { View } from './links';
import { html, type Markup } from './markup';
import { tableBlock } from './summary';
import { eventTicks, pointsOf, positionOf, stopsOf } from './time-axis';
import { peakRate, writeCharts } from './write-charts';

const messages = {
  title: tr('Two runs side by side'),
  figure: trAs('metric', 'Figure'),
  verdict: tr('Verdict'),
};

/** The minimum change in disk usage, as a fraction, for which the disk curve is drawn. */
const fillLeast = 0.1;

const looks = ['information', 'failed dashed'];

/** Returns a table with the figures of all runs, and their curves on a shared time axis. */
export function comparisonSection(runs: readonly SimulateResult[], view: View): Markup {
  const { language } = view;
  const summaries = runs.map((run) => simulateSummary(run, { language }));
  const labels = new Set(summaries.flatMap(({ figures }) => figures.map(({ label }) => label)));
  const table = {
    columns: [translate(messages.figure, language), ...runs.map(nameOf)].map(left),
    rows: [
      [
        translate(messages.verdict, language),
        ...runs.map(({ outcome }) => marked(outcome.status, outcome.headline)),
      ],
      ...[...labels].map((label) => [
        label,
        ...summaries.map(({ figures }) => figures.find((one) => one.label === label) ?? '–'),
      ]),
    ],
  };
  const stops = stopsOf(runs);
  const ticks = runs.flatMap((run) =>
    run.writes === undefined
      ? run.events.map(({ tMs }) => ({
          x: positionOf(stops, tMs),
          label: render(printDuration(tMs), language),
        }))
      : eventTicks(run, stops, language).map(({ x, label }) => ({ x, label })),
  );
  const written = runs.filter((run) => peakRate(run) > 0);
  const sides = written.map(
    (run) =>
      html`<div><h3>${nameOf(run)}</h3>${writeCharts(run, stops, language, Math.max(...written.map(peakRate)))}</div>`,
  );
  const disks = runs.some((run) => run.writes && changes(fullestDisk.sharesOf(run), fillLeast))
    ? [fullestDisk]
    : [];
  const legend = runs.map((run, at) => html`<li><i class="${looks[at]}"></i>${nameOf(run)}</li>`);
  const charts = [failedRequests, missingCopies, ...disks].map(({ name, sharesOf }) => {
    const yMost = runs.flatMap(sharesOf).reduce((most, { share }) => Math.max(most, share), 0);
    if (yMost === 0) return undefined;
    const series = runs.map((run, at) => ({
      look: looks[at] ?? '',
      points: pointsOf(stops, sharesOf(run)),
      steps: true,
    }));
    const chart = lineChart({
      label: translate(name, language),
      series,
      ticks,
      yMost: Math.max(0.01, yMost),
      yLabel: (share) => render(printShare(share), language),
    });
    return html`<h4>${translate(name, language)}</h4><ul class="legend">${legend}</ul>${chart}`;
  });
  return html`<div class="comparison"><h3 class="verdict">${translate(messages.title, language)}</h3>${tableBlock(table, view, 'answer')}${sides.length === 0 ? undefined : html`<div class="written sides">${sides}</div>`}${charts}</div>`;
}

/** Returns the name of a run: its scenario file, or else its failed parts and its first event. */
function nameOf({ scenario, failure, failedNames, events: [first] }: SimulateResult): string {
  return (
    scenario?.split('/').at(-1) ??
    (failure === '' ? (first?.name ?? '') : `${failedNames.join(' + ')} ${first?.what ?? ''}`)
  );
}
