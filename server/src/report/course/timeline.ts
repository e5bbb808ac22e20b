/** Draws the parts of a simulation that share one position in time: the steps, the table, the drawing and the chart. */

import {
  formatIn,
  type Language,
  monthMs,
  printDuration,
  printShare,
  render,
  tr,
  translate,
} from '#core/base';
import {
  beforeMs,
  type ClusterReport,
  componentNames,
  hasKnownDisks,
  idsIn,
  likelySites,
  type SimulateResult,
} from '#core/model';
import { cutLinksIn, reachesByZone } from '#core/present';
import { type AxisTick, lineChart } from '../chart';
import {
  allCurves,
  type ChartCurve,
  curveName,
  diskShares,
  failedRequests,
  fullestDisk,
  hasVisibleChange,
  type ShareCurve,
} from '../curves';
import { drawCluster } from '../drawing';
import type { View } from '../links';
import { html, type Markup } from '../markup';
import type { DrawingAppearance } from '../picture/appearance';
import { momentAppearance } from '../picture/moment';
import { collapsedSection } from '../screen/folds';
import { axisPositionOf, eventTicks, pointsOf, sliderStopsOf } from '../time-axis';
import { writeCharts } from '../write-charts';
import { type CourseMoment, isOfNetwork, momentAt } from './moments';
import { regionsBlock } from './regions';
import { hasCourse, openingTime, stepRow } from './steps';

const messages = {
  slider: tr('Time since the first event'),
  lowSpace: tr('low space'),
  add: tr('add {name}'),
};

const foldTitles = {
  region: tr('Follow one Region'),
  charts: tr('Charts'),
  cluster: tr('The cluster'),
};

interface RunCurve extends ChartCurve {
  readonly shares: ShareCurve;
  /** False for a constant curve, which would only flatten the others. The legend still shows its value. */
  readonly isDrawn: boolean;
  readonly isStepped: boolean;
}

interface Timeline {
  /** The attributes of the element around all parts. The page's script reads the moments from them. */
  readonly attributes: Markup;
  /** The picture of the first screen, with the steps below it. */
  readonly picture: Markup;
  readonly folds: readonly (Markup | undefined)[];
}

/** Returns the parts at the most telling step, so that they need no script. */
export function timeline(result: SimulateResult, today: ClusterReport, view: View): Timeline {
  const { language } = view;
  const { scenario = '', failure, steps, writes } = result;
  // A scenario that adds nodes has its own picture, which includes them.
  const cluster = { ...today, picture: today.scaledOut?.[scenario] ?? today.picture };
  // The charts of writes share the axis, and have no values before the run.
  const stops = [...(writes ? [] : [beforeMs]), ...sliderStopsOf([result])];
  const curves = curvesOf(result, cluster);
  const axis = { stops, curves: curves.map(({ shares }) => shares) };
  const times = [...new Set([...stops, ...steps.map(({ tMs }) => tMs)])].sort((a, b) => a - b);
  const moments = times.map((tMs) => momentAt(tMs, result, axis, cluster, language));
  const opening = momentAt(openingTime(result), result, axis, cluster, language);
  const table = regionsBlock(result, opening, cluster, view);
  const picture = drawing(cluster, result, moments, opening, view);
  // After a single step, every curve is flat.
  const chart =
    writes || hasCourse(result) ? curveChart(result, curves, stops, opening, language) : undefined;
  const written = writeCharts(result, stops, language);
  // The first screen shows what the run is about: a failure, a disk that fills, or the writes.
  const isAboutDisks = writes?.lowSpaceMs !== null || writes.growth;
  const main = (failure !== '' || !writes ? undefined : isAboutDisks ? chart : written) ?? picture;
  const fold = (name: keyof typeof foldTitles, ...parts: (Markup | undefined)[]) => {
    const rest = parts.filter((part) => part !== undefined && part !== main);
    return rest.length === 0
      ? undefined
      : collapsedSection(
          `${view.id}-${name}`,
          translate(foldTitles[name], language),
          undefined,
          html`${rest}`,
        );
  };
  return {
    attributes: html`class="timeline${writes && ' written'}"${opening.cut && html` data-cut="${opening.cut}"`} data-moments="${JSON.stringify(moments)}" data-opening="${times.indexOf(opening.tMs)}"`,
    picture: html`${main}${hasCourse(result) ? stepRow(result, opening, language) : undefined}`,
    folds: [fold('region', table), fold('charts', chart, written), fold('cluster', picture)],
  };
}

/**
 * Returns a label for the time axis at the month in which growth requires more nodes, if that month is within the run.
 */
function addNodesTick(
  { writes, horizonMs }: SimulateResult,
  stops: readonly number[],
  language: Language,
): AxisTick[] {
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

/** Returns the curves that have something to show, each with its value before the run if that is known. */
function curvesOf(result: SimulateResult, { seen = [] }: ClusterReport): RunCurve[] {
  // Two main curves are drawn even if they are constant:
  // - the fullest disk, if the run tracks disk usage;
  // - the failed requests, if the run has a failure or does not track disk usage.
  const tracksDiskUse = result.writes !== undefined && hasKnownDisks(result);
  const isMainCurve = ({ name }: ChartCurve) =>
    name === fullestDisk.name
      ? tracksDiskUse
      : name === failedRequests.name && (!tracksDiskUse || result.failure !== '');
  const wasHealthy = seen.every(({ state }) => state !== 'down');
  return allCurves.flatMap((curve) => {
    const during = curve.sharesOf(result);
    if (!isMainCurve(curve) && !during.some(({ share }) => share > 0)) return [];
    const isDisk = curve === fullestDisk;
    const share = isDisk ? Math.max(0, ...diskShares(result, beforeMs)) : 0;
    const shares = isDisk || wasHealthy ? [{ tMs: beforeMs, share }, ...during] : during;
    return {
      ...curve,
      name: curveName(curve, [result]),
      shares,
      isDrawn: isMainCurve(curve) || hasVisibleChange(shares),
      isStepped: !(tracksDiskUse && isDisk),
    };
  });
}

/** Returns the chart with its legend and its slider. */
function curveChart(
  result: SimulateResult,
  curves: readonly RunCurve[],
  stops: readonly number[],
  opening: CourseMoment,
  language: Language,
): Markup {
  const format = formatIn(language);
  const drawnCurves = curves.filter(({ isDrawn }) => isDrawn);
  const { lowSpaceRatio = 1 } = result;
  const showsDiskCurve = drawnCurves.some(({ name }) => name === fullestDisk.name);
  const chart = lineChart({
    label: drawnCurves.map(({ name }) => format(name)).join(' · '),
    series: drawnCurves
      .map(({ cssClasses, shares, isStepped }) => ({
        cssClasses,
        points: pointsOf(
          stops,
          shares.filter(({ tMs }) => tMs >= (stops[0] ?? 0)),
        ),
        isStepped,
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
    overlay: html`<input type="range" min="0" max="${stops.length - 1}" value="${opening.stop}" aria-label="${format(messages.slider)}"/>`,
  });
  const legend = curves.map(
    (curve, index) =>
      html`<li>${curve.isDrawn ? html`<i class="${curve.cssClasses}"></i>` : undefined}${format(curve.name)} <b data-value>${opening.values[index]}</b></li>`,
  );
  return html`<ul class="legend">${legend}</ul>${chart}
<p class="moment"><b data-time>${opening.time}</b><span data-text>${opening.text}</span></p>`;
}

function drawing(
  { id, picture, survive }: ClusterReport,
  result: SimulateResult,
  moments: readonly CourseMoment[],
  opening: CourseMoment,
  view: View,
): Markup {
  const { cut, absences } = result;
  const appearance: DrawingAppearance = {
    ...momentAppearance(picture, opening, moments),
    cutLinks:
      cut &&
      cutLinksIn(
        picture,
        cut,
        idsIn(
          absences.filter((one) => !isOfNetwork(one)),
          'failed',
          cut.fromMs,
        ),
      ),
    reaches: cut && reachesByZone(picture, { ...cut, sites: likelySites(result) }),
  };
  // `survive.alone` holds the effect of losing each single failure domain or process.
  return drawCluster(picture, survive?.alone ?? [], appearance, {
    ...view,
    cluster: id,
  });
}
