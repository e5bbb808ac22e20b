/** Draws one simulation in the *Failures* tab. */

import { abbreviatedList } from '#core/answers';
import {
  formatIn,
  joinList,
  type Language,
  monthMs,
  printDuration,
  printShare,
  render,
  tr,
  translate,
  withTerms,
} from '#core/base';
import {
  type ClusterReport,
  componentNames,
  hasKnownDisks,
  instancesIn,
  type SimulateResult,
} from '#core/model';
import { simulateSummary } from '#core/present';
import { withCaveatsFolded } from './caveats';
import { lineChart, type Tick } from './chart';
import { nodeNumbersById } from './choice';
import { allCurves, type Curve, failedRequests, fullestDisk, hasVisibleChange } from './curves';
import { drawCluster } from './drawing';
import { type DownPart, editorRequestButton, type View } from './links';
import { html, type Markup } from './markup';
import { momentAt } from './moments';
import { type DrawingAppearance, nodeStates } from './picture/appearance';
import { summaryBlock } from './summary';
import { axisPositionOf, eventTicks, pointsOf, sliderStopsOf, worstTime } from './time-axis';
import { writeCharts } from './write-charts';

const messages = {
  failure: tr('Failure of {failure}'),
  scenario: tr('Scenario {name}'),
  writes: tr('{time} of writes'),
  slider: tr('Time since the first event'),
  lowSpace: tr('low space'),
  add: tr('add {name}'),
  play: tr('Play'),
  pause: tr('Pause'),
  clusterAtTime: tr('The cluster at {time}'),
  down: tr('Simulated as down:'),
  simulated: tr('Simulated: {what}'),
  real: tr('Down in the real cluster: {names}'),
  bringBack: tr('Bring back {domain}'),
};

/** Returns the section of a simulation: its summary, and the curves and the drawing, which share one time slider. */
export function simulationSection(result: SimulateResult, cluster: ClusterReport, view: View): Markup {
  const { language } = view;
  const format = formatIn(language);
  const { scenario, failure, events } = result;
  const scenarioName = scenario?.split('/').at(-1);
  // The title names the scenario, or else the failure. Without either, it gives the duration of the writes, or the
  // name of the first event.
  const title =
    scenarioName !== undefined
      ? format(messages.scenario, { name: scenarioName })
      : failure === ''
        ? result.writes === undefined
          ? events[0]?.name
          : format(messages.writes, { time: printDuration(result.horizonMs) })
        : format(messages.failure, { failure: joinList(result.failedNames, language) });
  // `view.down` lists the failed parts. It is set only if the user builds the failure by clicking in the drawing.
  const buttons = [
    view.down && editorRequestButton('save', view),
    (['another', 'compare', 'clear'] as const).map((request) => editorRequestButton(request, view)),
  ];
  // Omit the summary's `subject`, because the title already says what was simulated.
  const summary = { ...simulateSummary(result, { language, input: cluster.input }), subject: [] };
  // The times, in milliseconds, that the slider can select.
  const stops = sliderStopsOf([result]);
  const pictures = [timeline(result, stops, cluster, view), writeCharts(result, stops, language)];
  // Put the write charts before the timeline, unless the run is about a failure, growth or low disk space.
  const isAboutWrites = failure === '' && result.writes?.lowSpaceMs === null && !result.writes.growth;
  const picture = html`<div${result.writes && html` class="written"`}>${isAboutWrites ? pictures.toReversed() : pictures}</div>`;
  const heading =
    view.down === undefined
      ? html`<h3>${format(messages.simulated, { what: title ?? '' })}</h3>`
      : html`<h3 class="unseen">${title}</h3>`;
  return html`<div class="simulation" data-failure="${failure}" data-cluster="${cluster.id}">
<div class="toolbar">${heading}${buttons}</div>${view.down && downPartButtons(view.down, cluster, language)}
${summaryBlock(withCaveatsFolded(summary, view), view, picture)}</div>`;
}

/**
 * Returns a label for the time axis at the month in which growth requires more nodes, if that month is within the run.
 */
function addNodesTick(
  { writes, horizonMs }: SimulateResult,
  stops: readonly number[],
  language: Language,
): Tick[] {
  const { month, component } = writes?.growth ?? {};
  if (!month || component === undefined || month * monthMs > horizonMs) return [];
  const event = formatIn(language)(messages.add, { name: componentNames[component] });
  return [
    {
      x: axisPositionOf(stops, month * monthMs),
      label: render(printDuration(month * monthMs), language),
      event,
    },
  ];
}

/**
 * Returns the chart and the drawing with their slider. Both are rendered at the time that `worstTime` picks, so they
 * show the worst state even if the page runs no JavaScript.
 */
function timeline(
  result: SimulateResult,
  stops: readonly number[],
  cluster: ClusterReport,
  view: View,
): Markup {
  const { language } = view;
  const format = formatIn(language);
  // A scenario that adds nodes has its own picture, which includes them.
  const shown = cluster.scaledOut?.[result.scenario ?? ''] ?? cluster.picture;
  const instances = instancesIn(shown.topology);
  // Two main curves are drawn even if they are constant:
  // - the fullest disk, if the run tracks disk usage;
  // - the failed requests, if the run has a failure or does not track disk usage.
  const tracksDiskUse = result.writes !== undefined && hasKnownDisks(result);
  const isMainCurve = ({ name }: Curve) =>
    name === fullestDisk.name
      ? tracksDiskUse
      : name === failedRequests.name && (!tracksDiskUse || result.failure !== '');
  const curves = allCurves
    .map((curve) => ({ ...curve, shares: curve.sharesOf(result) }))
    .filter((curve) => isMainCurve(curve) || curve.shares.some(({ share }) => share > 0));
  const shares = curves.map((curve) => curve.shares);
  const moments = stops.map((tMs) => momentAt(tMs, result, shares, instances, language, cluster.seen));
  const worstMs = worstTime(result);
  const worstIndex = Math.max(
    0,
    stops.findIndex((stop) => stop >= worstMs),
  );
  const initialMoment = moments[worstIndex];
  // Skip constant curves, which would only flatten the others. The legend still shows their values.
  const drawnCurves = curves.filter((curve) => isMainCurve(curve) || hasVisibleChange(curve.shares));
  const { lowSpaceRatio = 1 } = result;
  const showsDiskCurve = drawnCurves.some(({ name }) => name === fullestDisk.name);
  const chart = lineChart({
    label: drawnCurves.map(({ name }) => format(name)).join(' · '),
    series: drawnCurves
      .map(({ cssClasses, shares }) => ({
        cssClasses,
        points: pointsOf(stops, shares),
        isStepped: !tracksDiskUse || cssClasses !== fullestDisk.cssClasses,
      }))
      .reverse(),
    ticks: [...addNodesTick(result, stops, language), ...eventTicks(result, stops, language)],
    yMax: drawnCurves
      .flatMap((curve) => curve.shares)
      .reduce((max, { share }) => Math.max(max, Math.min(1, share)), showsDiskCurve ? lowSpaceRatio : 0.01),
    yLabel: (share) => render(printShare(share), language),
    limits: showsDiskCurve
      ? [{ y: lowSpaceRatio, label: format(messages.lowSpace), cssClasses: 'information' }]
      : [],
    overlay: html`<input type="range" min="0" max="${stops.length - 1}" value="${worstIndex}" aria-label="${format(messages.slider)}"/>`,
  });
  const legend = curves.map(
    (curve, index) =>
      html`<li>${drawnCurves.includes(curve) ? html`<i class="${curve.cssClasses}"></i>` : undefined}${format(curve.name)} <b data-value>${initialMoment?.values[index]}</b></li>`,
  );
  const nodeNumbers = new Map(instances.map((instance, index) => [instance, index]));
  const time = html`<span data-time>${initialMoment?.time}</span>`;
  const [titleStart, titleEnd] = translate(messages.clusterAtTime, language).split('{time}');
  const appearance: DrawingAppearance = {
    title: html`${titleStart}${time}${titleEnd}`,
    // In `states`, the state of the S3 bucket follows those of the instances.
    bucketState: initialMoment?.states[instances.length],
    // `fills` has one base-36 digit for each instance, or `-` if its disk usage is unknown.
    caption: /[^-]/.test(initialMoment?.fills ?? '') ? 'filled' : 'squares',
    states: nodeStates.filter((state) => moments.some(({ states }) => Object.values(states).includes(state))),
    stateOf: (instance) => initialMoment?.states[nodeNumbers.get(instance) ?? -1],
    fillOf: (instance) => {
      const digit = initialMoment?.fills[nodeNumbers.get(instance) ?? -1] ?? '-';
      return digit === '-' ? undefined : Number.parseInt(digit, 36);
    },
  };
  const chartWithControls = html`<ul class="legend">${legend}</ul>${chart}
<p class="moment"><button type="button" class="again scripted" data-pause="${format(messages.pause)}">${format(messages.play)}</button><b>${time}</b><span data-text>${initialMoment?.text}</span></p>`;
  // `survive.alone` holds the effect of losing each single failure domain or process.
  const rows = shown.rows.map((row) => ({ ...row, lines: row.linesWithoutFill }));
  const picture = drawCluster({ ...shown, rows }, cluster.survive?.alone ?? [], appearance, {
    ...view,
    cluster: cluster.id,
  });
  // Put a clickable drawing first, so that it is on the screen together with the verdict.
  const parts = view.down === undefined ? [chartWithControls, picture] : [picture, chartWithControls];
  return html`<div class="timeline" data-moments="${JSON.stringify(moments)}">${parts}</div>`;
}

/** Returns a button for each part that is down, to bring that part back. The buttons are disabled outside an editor. */
function downPartButtons(
  parts: readonly DownPart[],
  { topology, survive }: ClusterReport,
  language: Language,
): Markup {
  const format = formatIn(language);
  const nodeNumbers = nodeNumbersById(instancesIn(topology));
  const buttons = parts.map(({ path, name: domain, ids }) => {
    const nodes = ids.flatMap((id) => nodeNumbers.get(id) ?? []).join(' ');
    return html` <button type="button" data-part-down="${path}" data-nodes="${nodes}" aria-label="${format(messages.bringBack, { domain })}" disabled>${withTerms(domain, language)}</button>`;
  });
  const reallyDownNote =
    survive?.down &&
    html` <span class="real">${format(messages.real, { names: abbreviatedList(survive.down, 3) })}</span>`;
  return html`<p class="down">${format(messages.down)}${buttons}${reallyDownNote}</p>`;
}
