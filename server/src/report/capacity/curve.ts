/** This module draws the use of the limiting resource over time, against its limit. */

import { monthName } from '#core/answers';
import { formatIn, type Language, printShare, render, tr, translate } from '#core/base';
import { componentNames, type LimitCurve, type QuickSizeResult } from '#core/model';
import { type Chart, lineChart, type Point, type Series } from '../chart';
import { html, type Markup } from '../markup';

const messages = {
  nodes: tr('{count} {name}'),
  now: tr('now'),
  files: tr('the files'),
};

const looks = {
  present: 'information',
  range: 'information band',
  ordered: 'ok dashed',
  before: 'hint dashed',
};

/**
 * Returns the chart with its title, or undefined without growth. Adds the curve of `files` if it shows the same
 * resource.
 */
export function limitPicture(
  size: QuickSizeResult,
  files: QuickSizeResult | null,
  language: Language,
): Markup | undefined {
  const { curve } = size;
  if (curve === null) return undefined;
  const before = files?.curve?.title === curve.title ? files.curve : undefined;
  const present = nodesOf(size, 'present', language);
  const old = files && nodesOf(files, 'present', language);
  const other =
    old === present ? translate(messages.files, language) : (old ?? nodesOf(size, 'needed', language));
  const chart = limitChart(curve, language, files ? { before } : undefined);
  if (chart === undefined) return undefined;
  const series = chart.series.map((one) =>
    one.look === looks.range ? one : { ...one, label: one.look === looks.present ? present : other },
  );
  return html`<h4>${curve.title}</h4>${lineChart({ ...chart, series })}`;
}

function nodesOf({ curve, needs }: QuickSizeResult, which: 'present' | 'needed', language: Language): string {
  const need = needs.find(({ component }) => component === curve?.component);
  const count = (which === 'present' ? need?.present : need?.count.mid) ?? 0;
  return formatIn(language)(messages.nodes, { count, name: curve ? componentNames[curve.component] : '' });
}

/** Returns the data of the chart. With `whatIf`, the curve of the files replaces the curve with the ordered nodes. */
export function limitChart(
  curve: LimitCurve,
  language: Language,
  whatIf?: { readonly before: LimitCurve | undefined },
): Chart | undefined {
  const format = formatIn(language);
  const { limit, month: reached } = curve;
  const before = whatIf?.before;
  const all = [...curve.points, ...(before?.points ?? [])];
  // Use the time range of the tried values, so that their line spans the whole width.
  const months = curve.points.at(-1)?.month || (before?.points.at(-1)?.month ?? 0);
  const old = before && upTo(before, months);
  // A single point means that the tried values have no growth although the files do, so draw a flat line.
  const points =
    curve.points.length === 1
      ? curve.points.flatMap((point) => [point, { ...point, month: months }])
      : curve.points;
  const last = points.at(-1);
  if (last === undefined || months === 0) return undefined;
  const line = (y: (point: LimitCurve['points'][number]) => number) =>
    points.map((point) => ({ x: point.month / months, y: y(point) }));
  const band = [...line(({ use }) => use.low), ...line(({ use }) => use.high).reverse()];
  const series: Series[] = [
    ...(points.some(({ use }) => use.low < use.high) ? [{ look: looks.range, points: band }] : []),
    ...(old && old.length > 1 ? [{ look: looks.before, points: old }] : []),
    ...(last.ordered === undefined || whatIf
      ? []
      : [{ look: looks.ordered, points: line(({ ordered = 0 }) => ordered) }]),
    { look: looks.present, points: line(({ use }) => use.mid) },
  ];
  const tick = (month: number) => ({
    x: month / months,
    label:
      month === 0
        ? format(messages.now)
        : render(monthName(all.find((point) => point.month === month) ?? { month, date: null }), language),
  });
  return {
    label: curve.sentence,
    series,
    ticks: [reached ?? [], 0, before?.month ?? [], months]
      .flat()
      .filter((month) => month <= months)
      .map(tick),
    // Cap the axis, because values far above the limit would flatten the lines.
    yMost: Math.max(
      limit * 1.1,
      Math.min(1, last.use.high),
      ...all.filter(({ month }) => month === 0).map(({ use }) => use.mid * 1.1),
    ),
    isCut: true,
    heightPx: 100,
    yLabel: (share) => render(printShare(share), language),
    limits: [
      {
        y: limit,
        label: render(printShare(limit), language),
        look: 'failed',
        isLeft: true,
      },
    ],
  };
}

/** Returns the mid estimate of a curve, scaled to an axis of `months` months and cut at the end of the axis. */
function upTo({ points, sequel = [] }: LimitCurve, months: number): Point[] {
  const uses = [...points.map(({ month, use }) => ({ month, use: use.mid })), ...sequel];
  const line = uses.map(({ month, use }) => ({ x: month / months, y: use }));
  const inside = line.filter(({ x }) => x <= 1);
  const [from, to] = [inside.at(-1), line[inside.length]];
  if (from === undefined || to === undefined) return inside;
  return [...inside, { x: 1, y: from.y + ((to.y - from.y) * (1 - from.x)) / (to.x - from.x) }];
}
