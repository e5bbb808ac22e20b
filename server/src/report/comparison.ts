/** This module draws two simulations side by side. */

import { printDuration, printShare, render, tr, trAs, translate } from '#core/base';
import type { SimulateResult } from '#core/model';
import { composeScreen, leftColumn, markedValue, simulateSummary } from '#core/present';
import { lineChart } from './chart';
import { curveName, failedRequests, fullestDisk, hasVisibleChange, missingCopies } from './curves';
import type { View } from './links';
import { html, type Markup } from './markup';
import { tableBlock } from './screen/values';
import { axisPositionOf, eventTicks, pointsOf, sliderStopsOf } from './time-axis';
import { peakWriteRate, writeCharts } from './write-charts';

const messages = {
  title: tr('Two runs side by side'),
  figure: trAs('metric', 'Figure'),
  verdict: tr('Verdict'),
};

/** The minimum change in disk usage, as a fraction, for which the disk curve is drawn. */
const minDiskChange = 0.1;

/** The CSS classes of the first run's lines and of the second run's. */
const runClasses = ['information', 'failed dashed'];

/** Returns a table with the figures of all runs, and their curves on a shared time axis. */
export function comparisonSection(runs: readonly SimulateResult[], view: View): Markup {
  const { language } = view;
  // A figure that one run shows only in its fold still belongs beside the other run's.
  const summaries = runs.map((run) =>
    composeScreen({ ...simulateSummary(run, { language }), sections: () => [] }, language, 'all'),
  );
  const figureLabels = new Set(summaries.flatMap(({ figures }) => figures.map(({ label }) => label)));
  const table = {
    columns: [translate(messages.figure, language), ...runs.map(nameOf)].map(leftColumn),
    rows: [
      [
        translate(messages.verdict, language),
        ...runs.map(({ outcome }) => markedValue(outcome.status, outcome.headline)),
      ],
      ...[...figureLabels].map((label) => [
        label,
        ...summaries.map(({ figures }) => figures.find((one) => one.label === label) ?? '–'),
      ]),
    ],
  };
  // The stops are the times, in milliseconds, that are drawn at equal distances along the shared axis.
  const stops = sliderStopsOf(runs);
  const ticks = runs.flatMap((run) =>
    run.writes === undefined
      ? run.events.map(({ tMs }) => ({
          x: axisPositionOf(stops, tMs),
          label: render(printDuration(tMs), language),
        }))
      : eventTicks(run, stops, language).map(({ x, label }) => ({ x, label })),
  );
  const runsWithWrites = runs.filter((run) => peakWriteRate(run) > 0);
  const writeChartColumns = runsWithWrites.map(
    (run) =>
      html`<div><h3>${nameOf(run)}</h3>${writeCharts(run, stops, language, Math.max(...runsWithWrites.map(peakWriteRate)))}</div>`,
  );
  const diskCurves = runs.some(
    (run) => run.writes && hasVisibleChange(fullestDisk.sharesOf(run), minDiskChange),
  )
    ? [fullestDisk]
    : [];
  const legend = runs.map((run, index) => html`<li><i class="${runClasses[index]}"></i>${nameOf(run)}</li>`);
  const charts = [failedRequests, missingCopies, ...diskCurves].map((curve) => {
    const [name, { sharesOf }] = [curveName(curve, runs), curve];
    const yMax = runs.flatMap(sharesOf).reduce((max, { share }) => Math.max(max, share), 0);
    if (yMax === 0) return undefined;
    const series = runs.map((run, index) => ({
      cssClasses: runClasses[index] ?? '',
      points: pointsOf(stops, sharesOf(run)),
      isStepped: true,
    }));
    const chart = lineChart({
      label: translate(name, language),
      series,
      ticks,
      yMax: Math.max(0.01, yMax),
      yLabel: (share) => render(printShare(share), language),
    });
    return html`<h4>${translate(name, language)}</h4><ul class="legend">${legend}</ul>${chart}`;
  });
  return html`<div class="comparison"><h3 class="verdict">${translate(messages.title, language)}</h3>${tableBlock(table, view, 'answer')}${writeChartColumns.length === 0 ? undefined : html`<div class="written sides">${writeChartColumns}</div>`}${charts}</div>`;
}

/** Returns the name of a run: its scenario file, or else its failed parts and its first event. */
function nameOf({ scenario, failure, failedNames, events: [firstEvent] }: SimulateResult): string {
  return (
    scenario?.split('/').at(-1) ??
    (failure === '' ? (firstEvent?.name ?? '') : `${failedNames.join(' + ')} ${firstEvent?.what ?? ''}`)
  );
}
