import { listed } from '#core/answers';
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
import { type ClusterReport, componentNames, hasKnownDisks, type SimulateResult } from '#core/model';
import { simulateSummary } from '#core/present';
import { withCaveatsFolded } from './caveats';
import { lineChart, type Tick } from './chart';
import { partNumbers } from './choice';
import { allCurves, type Curve, changes, failedRequests, fullestDisk } from './curves';
import { drawing, instancesIn, type Look, nodeStates } from './drawing';
import { askButton, type DownPart, type View } from './links';
import { html, type Markup } from './markup';
import { momentAt } from './moments';
import { bucketOf } from './present-look';
import { summaryBlock } from './summary';
import { eventTicks, pointsOf, positionOf, stopsOf, worstTime } from './time-axis';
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
  cluster: tr('The cluster at {time}'),
  down: tr('Simulated as down:'),
  simulated: tr('Simulated: {what}'),
  real: tr('Down in the real cluster: {names}'),
  back: tr('Bring back {domain}'),
};

/** Returns the section of a simulation: its summary, and the curves and the drawing, which share one time slider. */
export function simulationSection(result: SimulateResult, cluster: ClusterReport, view: View): Markup {
  const { language } = view;
  const format = formatIn(language);
  const { scenario, failure, events } = result;
  const name = scenario?.split('/').at(-1);
  const title =
    name !== undefined
      ? format(messages.scenario, { name })
      : failure === ''
        ? result.writes === undefined
          ? events[0]?.name
          : format(messages.writes, { time: printDuration(result.horizonMs) })
        : format(messages.failure, { failure: joinList(result.failedNames, language) });
  const buttons = [
    view.down && askButton('save', language),
    (['another', 'compare', 'clear'] as const).map((ask) => askButton(ask, language)),
  ];
  // Omit the subject, because the title already says what was simulated.
  const summary = { ...simulateSummary(result, { language, input: cluster.input }), subject: [] };
  const stops = stopsOf([result]);
  const pictures = [timeline(result, stops, cluster, view), writeCharts(result, stops, language)];
  // Show the write charts first, unless the run is about a failure, growth or low disk space.
  const isAboutWrites = failure === '' && result.writes?.lowSpaceMs === null && !result.writes.growth;
  const picture = html`<div${result.writes && html` class="written"`}>${isAboutWrites ? pictures.toReversed() : pictures}</div>`;
  const heading =
    view.down === undefined
      ? html`<h3>${format(messages.simulated, { what: title ?? '' })}</h3>`
      : html`<h3 class="unseen">${title}</h3>${downList(view.down, cluster, language)}`;
  return html`<div class="simulation" data-failure="${failure}" data-cluster="${cluster.id}">
<div class="toolbar">${heading}${buttons}</div>
${summaryBlock(withCaveatsFolded(summary, view), view, picture)}</div>`;
}

/** Returns a tick at the month in which a growth simulation needs more nodes, if that month is within the run. */
function orderTick(
  { writes, horizonMs }: SimulateResult,
  stops: readonly number[],
  language: Language,
): Tick[] {
  const { month, component } = writes?.growth ?? {};
  if (!month || component === undefined || month * monthMs > horizonMs) return [];
  const event = formatIn(language)(messages.add, { name: componentNames[component] });
  return [
    { x: positionOf(stops, month * monthMs), label: render(printDuration(month * monthMs), language), event },
  ];
}

/** Returns the chart and the drawing with their slider. They start at the worst lasting state, even without scripts. */
function timeline(
  result: SimulateResult,
  stops: readonly number[],
  cluster: ClusterReport,
  view: View,
): Markup {
  const { language } = view;
  const format = formatIn(language);
  const topology = cluster.scaledOut?.[result.scenario ?? ''] ?? cluster.topology;
  const instances = instancesIn(topology);
  // With writes and no failure, the disk is the main curve, if its usage is known.
  const isWritten = result.writes !== undefined && hasKnownDisks(result);
  const isMain = ({ name }: Curve) =>
    name === fullestDisk.name
      ? isWritten
      : name === failedRequests.name && (!isWritten || result.failure !== '');
  const curves = allCurves
    .map((curve) => ({ ...curve, shares: curve.sharesOf(result) }))
    .filter((curve) => isMain(curve) || curve.shares.some(({ share }) => share > 0));
  const shares = curves.map((curve) => curve.shares);
  const moments = stops.map((tMs) => momentAt(tMs, result, shares, instances, language, cluster.seen));
  const worstMs = worstTime(result);
  const worst = Math.max(
    0,
    stops.findIndex((stop) => stop >= worstMs),
  );
  const now = moments[worst];
  // Skip constant curves, which would only flatten the others. The legend still shows their values.
  const drawn = curves.filter((curve) => isMain(curve) || changes(curve.shares));
  const { lowSpaceRatio = 1 } = result;
  const isFilling = drawn.some(({ name }) => name === fullestDisk.name);
  const chart = lineChart({
    label: drawn.map(({ name }) => format(name)).join(' · '),
    series: drawn
      .map(({ look, shares }) => ({
        look,
        points: pointsOf(stops, shares),
        steps: !isWritten || look !== fullestDisk.look,
      }))
      .reverse(),
    ticks: [...orderTick(result, stops, language), ...eventTicks(result, stops, language)],
    yMost: drawn
      .flatMap((curve) => curve.shares)
      .reduce((most, { share }) => Math.max(most, Math.min(1, share)), isFilling ? lowSpaceRatio : 0.01),
    yLabel: (share) => render(printShare(share), language),
    limits: isFilling ? [{ y: lowSpaceRatio, label: format(messages.lowSpace), look: 'information' }] : [],
    overlay: html`<input type="range" min="0" max="${stops.length - 1}" value="${worst}" aria-label="${format(messages.slider)}"/>`,
  });
  const legend = curves.map(
    (curve, at) =>
      html`<li>${drawn.includes(curve) ? html`<i class="${curve.look}"></i>` : undefined}${format(curve.name)} <b data-value>${now?.values[at]}</b></li>`,
  );
  const numbers = new Map(instances.map((one, at) => [one, at]));
  const time = html`<span data-time>${now?.time}</span>`;
  const [before, after] = translate(messages.cluster, language).split('{time}');
  const look: Look = {
    title: html`${before}${time}${after}`,
    bucket: bucketOf(cluster, language),
    bucketState: now?.states[instances.length],
    caption: /[^-]/.test(now?.fills ?? '') ? 'filled' : 'squares',
    states: nodeStates.filter((state) => moments.some(({ states }) => Object.values(states).includes(state))),
    stateOf: (instance) => now?.states[numbers.get(instance) ?? -1],
    fillOf: (instance) => {
      const digit = now?.fills[numbers.get(instance) ?? -1] ?? '-';
      return digit === '-' ? undefined : Number.parseInt(digit, 36);
    },
  };
  const course = html`<ul class="legend">${legend}</ul>${chart}
<p class="moment"><button type="button" class="again scripted" data-pause="${format(messages.pause)}">${format(messages.play)}</button><b>${time}</b><span data-text>${now?.text}</span></p>`;
  const picture = drawing(topology, cluster.survive?.alone ?? [], look, { ...view, cluster: cluster.id });
  // Put a clickable drawing first, so that it is on the screen together with the verdict.
  const parts = view.down === undefined ? [course, picture] : [picture, course];
  return html`<div class="timeline" data-moments="${JSON.stringify(moments)}">${parts}</div>`;
}

/** Returns a button for each part that is down. An editor enables the buttons, which bring the parts back. */
function downList(
  parts: readonly DownPart[],
  { topology, survive }: ClusterReport,
  language: Language,
): Markup {
  const format = formatIn(language);
  const numbers = partNumbers(instancesIn(topology));
  const chips = parts.map(({ path, name: domain, ids }) => {
    const nodes = ids.flatMap((id) => numbers.get(id) ?? []).join(' ');
    return html` <button type="button" data-part-down="${path}" data-nodes="${nodes}" aria-label="${format(messages.back, { domain })}" disabled>${withTerms(domain, language)}</button>`;
  });
  const real =
    survive?.down &&
    html` <span class="real">${format(messages.real, { names: listed(survive.down, 3) })}</span>`;
  return html`<p class="down">${format(messages.down)}${chips}${real}</p>`;
}
