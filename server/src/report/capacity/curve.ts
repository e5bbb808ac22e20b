/**
 * Draws the utilisation of the limiting resource over time, against its limit. In *What if*, the chart compares the
 * values that the user tries with the values in the files.
 */

import { formatIn, type Language, printShare, render, tr, translate } from '#core/base';
import { componentNames, type LimitCurve, monthName, type QuickSizeResult } from '#core/model';
import { type Chart, lineChart, type Point, type Series } from '../chart';
import { html, type Markup } from '../markup';

const messages = {
  nodes: tr('{count} {name}'),
  now: tr('now'),
  files: tr('the files'),
};

/**
 * The CSS classes of the lines: the present nodes, their range of uncertainty, the cluster with the ordered nodes,
 * and the values in the files.
 */
const seriesClasses = {
  present: 'information',
  range: 'information band',
  ordered: 'ok dashed',
  files: 'hint dashed',
};

/**
 * Returns the chart with its title, or undefined if nothing grows. In *What if*, `size` is the result for the tried
 * values, and `filesSize` is the result for the values in the files. Both curves are drawn if they show the same
 * resource.
 */
export function limitChartBlock(
  size: QuickSizeResult,
  filesSize: QuickSizeResult | null,
  language: Language,
): Markup | undefined {
  const { curve } = size;
  if (curve === null) return undefined;
  const filesCurve = filesSize?.curve?.title === curve.title ? filesSize.curve : undefined;
  const presentLabel = nodeCountLabel(size, 'present', language);
  const filesLabel = filesSize && nodeCountLabel(filesSize, 'present', language);
  // Label the second line. It shows the values in the files if there is a `filesSize`, and otherwise the needed
  // nodes. The label is a count of nodes, or "the files" if both lines would have the same count.
  const secondLineLabel =
    filesLabel === presentLabel
      ? translate(messages.files, language)
      : (filesLabel ?? nodeCountLabel(size, 'needed', language));
  const chart = limitChart(curve, language, filesSize ? { before: filesCurve } : undefined);
  if (chart === undefined) return undefined;
  const series = chart.series.map((one) =>
    one.cssClasses === seriesClasses.range
      ? one
      : { ...one, label: one.cssClasses === seriesClasses.present ? presentLabel : secondLineLabel },
  );
  return html`<h4>${curve.title}</h4>${lineChart({ ...chart, series })}`;
}

/** Returns a label such as `6 TiKV`, with the present or the needed count of the curve's component. */
function nodeCountLabel(
  { curve, needs }: QuickSizeResult,
  which: 'present' | 'needed',
  language: Language,
): string {
  const need = needs.find(({ component }) => component === curve?.component);
  const count = (which === 'present' ? need?.present : need?.count.mid) ?? 0;
  return formatIn(language)(messages.nodes, { count, name: curve ? componentNames[curve.component] : '' });
}

/**
 * Returns the data of the chart. `whatIf.files` is the curve for the values in the files. With `whatIf`, the chart
 * shows that curve instead of the curve with the ordered nodes.
 */
export function limitChart(
  curve: LimitCurve,
  language: Language,
  whatIf?: { readonly before: LimitCurve | undefined },
): Chart | undefined {
  const format = formatIn(language);
  const { limit, month: limitMonth } = curve;
  const filesCurve = whatIf?.before;
  const allPoints = [...curve.points, ...(filesCurve?.points ?? [])];
  // Use the time range of the tried values, so that their line spans the whole width.
  const months = curve.points.at(-1)?.month || (filesCurve?.points.at(-1)?.month ?? 0);
  const filesLine = filesCurve && lineUpTo(filesCurve, months);
  // A single point means that the tried values have no growth although the files do, so draw a flat line.
  const points =
    curve.points.length === 1
      ? curve.points.flatMap((point) => [point, { ...point, month: months }])
      : curve.points;
  const last = points.at(-1);
  if (last === undefined || months === 0) return undefined;
  const lineOf = (y: (point: LimitCurve['points'][number]) => number) =>
    points.map((point) => ({ x: point.month / months, y: y(point) }));
  const band = [...lineOf(({ use }) => use.low), ...lineOf(({ use }) => use.high).reverse()];
  const series: Series[] = [
    ...(points.some(({ use }) => use.low < use.high)
      ? [{ cssClasses: seriesClasses.range, points: band }]
      : []),
    ...(filesLine && filesLine.length > 1 ? [{ cssClasses: seriesClasses.files, points: filesLine }] : []),
    ...(last.ordered === undefined || whatIf
      ? []
      : [{ cssClasses: seriesClasses.ordered, points: lineOf(({ ordered = 0 }) => ordered) }]),
    { cssClasses: seriesClasses.present, points: lineOf(({ use }) => use.mid) },
  ];
  const tick = (month: number) => ({
    x: month / months,
    label:
      month === 0
        ? format(messages.now)
        : render(
            monthName(allPoints.find((point) => point.month === month) ?? { month, date: null }),
            language,
          ),
  });
  return {
    label: curve.sentence,
    series,
    ticks: [limitMonth ?? [], 0, filesCurve?.month ?? [], months]
      .flat()
      .filter((month) => month <= months)
      .map(tick),
    // The axis covers the limit and today's use with a margin, and the final use up to 100 %. Higher values are
    // clipped, because they would flatten the lines.
    yMax: Math.max(
      limit * 1.1,
      Math.min(1, last.use.high),
      ...allPoints.filter(({ month }) => month === 0).map(({ use }) => use.mid * 1.1),
    ),
    isClipped: true,
    heightPx: 100,
    yLabel: (fraction) => render(printShare(fraction), language),
    limits: [
      {
        y: limit,
        label: render(printShare(limit), language),
        cssClasses: 'failed',
        hasLabelOnLeft: true,
      },
    ],
  };
}

/**
 * Returns the middle estimate of a curve, scaled to an axis of `months` months and cut at the end of the axis.
 * `sequel` continues the curve after its last point.
 */
function lineUpTo({ points, sequel = [] }: LimitCurve, months: number): Point[] {
  const uses = [...points.map(({ month, use }) => ({ month, use: use.mid })), ...sequel];
  const line = uses.map(({ month, use }) => ({ x: month / months, y: use }));
  const pointsOnAxis = line.filter(({ x }) => x <= 1);
  const [from, to] = [pointsOnAxis.at(-1), line[pointsOnAxis.length]];
  if (from === undefined || to === undefined) return pointsOnAxis;
  return [...pointsOnAxis, { x: 1, y: from.y + ((to.y - from.y) * (1 - from.x)) / (to.x - from.x) }];
}
