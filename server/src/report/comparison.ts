/** This module draws two simulations side by side. */

import { type Language, printDuration, printShare, render, tr, trAs, translate } from '#core/base';
import { isWorse, type SimulateResult } from '#core/model';
import {
  composeScreen,
  leftColumn,
  markedValue,
  type Summary,
  simulateSummary,
  type Table,
} from '#core/present';
import { lineChart } from './chart';
import { curveName, failedRequests, fullestDisk, hasVisibleChange, missingCopies } from './curves';
import type { View } from './links';
import { html, type Markup } from './markup';
import { figureRow } from './screen/figures';
import { firstScreen } from './screen/first-screen';
import { collapsedSection } from './screen/folds';
import { verdictHeading } from './screen/heading';
import { tableBlock, valueMarkup } from './screen/values';
import { axisPositionOf, eventTicks, pointsOf, sliderStopsOf } from './time-axis';
import { peakWriteRate, writeCharts } from './write-charts';

const messages = {
  title: tr('Two runs side by side'),
  figure: trAs('metric', 'Figure'),
  charts: tr('Charts'),
  figures: tr('Every figure'),
};

/** The minimum change in disk usage, as a fraction, for which the disk curve is drawn. */
const minDiskChange = 0.1;

/** The CSS classes of the first run's lines and of the second run's. */
const runClasses = ['information', 'failed dashed'];

/** Returns a first screen with the verdict and the figures of each run, and their curves on a shared time axis. */
export function comparisonSection(runs: readonly SimulateResult[], view: View): Markup {
  const { language } = view;
  const id = `${view.id}-comparison`;
  const summaries = runs.map((run) => simulateSummary(run, { language }));
  const keyFigures = summaries.map((summary) => composeScreen(summary, language, 'page').keyFigures);
  // The same figure stands in the same column, as far as both runs have it.
  const order = keyFigures.flat().map((figure) => figure.id);
  const figures = runs.map((run, index) => {
    const own = keyFigures[index]?.toSorted((a, b) => order.indexOf(a.id) - order.indexOf(b.id)) ?? [];
    const verdict = valueMarkup(markedValue(run.outcome.status, run.outcome.headline), view);
    return html`<p class="run-name"><b>${nameOf(run)}</b> ${verdict}</p>${figureRow(own, view)}`;
  });
  const [picture, ...otherCharts] = sharedCharts(runs, language);
  const fold = (name: 'charts' | 'figures', body: Markup) =>
    collapsedSection(`${id}-${name}`, translate(messages[name], language), undefined, body);
  const status = runs.map(({ outcome }) => outcome.status).reduce((a, b) => (isWorse(b, a) ? b : a));
  return html`<div class="comparison">${firstScreen({
    heading: verdictHeading({ status, headline: translate(messages.title, language) }),
    figures: html`${figures}`,
    picture,
    folds: [
      otherCharts.length > 0 ? fold('charts', html`${otherCharts}`) : undefined,
      fold('figures', tableBlock(figureTable(runs, summaries, language), view)),
    ],
  })}</div>`;
}

/** Returns every figure of the runs, with a column for each run. */
function figureTable(
  runs: readonly SimulateResult[],
  summaries: readonly Summary[],
  language: Language,
): Table {
  const screens = summaries.map((one) => composeScreen({ ...one, sections: () => [] }, language, 'all'));
  const labels = new Set(screens.flatMap(({ figures }) => figures.map(({ label }) => label)));
  return {
    columns: [translate(messages.figure, language), ...runs.map(nameOf)].map(leftColumn),
    rows: [...labels].map((label) => [
      label,
      ...screens.map(({ figures }) => figures.find((one) => one.label === label) ?? '–'),
    ]),
  };
}

/** Returns the charts that have something to show, the most telling one first. */
function sharedCharts(runs: readonly SimulateResult[], language: Language): Markup[] {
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
  const charts = [failedRequests, missingCopies, ...diskCurves].flatMap((curve) => {
    const [name, { sharesOf }] = [curveName(curve, runs), curve];
    const yMax = runs.flatMap(sharesOf).reduce((max, { share }) => Math.max(max, share), 0);
    if (yMax === 0) return [];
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
  return writeChartColumns.length === 0
    ? charts
    : [html`<div class="written sides">${writeChartColumns}</div>`, ...charts];
}

/** Returns the name of a run: its scenario file, or else its failed parts and its first event. */
function nameOf({ scenario, failure, failedNames, events: [firstEvent] }: SimulateResult): string {
  return (
    scenario?.split('/').at(-1) ??
    (failure === '' ? (firstEvent?.name ?? '') : `${failedNames.join(' + ')} ${firstEvent?.what ?? ''}`)
  );
}
