/** The use of the resource that decides, against its limit. */

import { monthName } from '#core/answers';
import { formatIn, type Language, printShare, render, tr, translate } from '#core/base';
import { componentNames, type LimitCurve, type SizeGlance } from '#core/model';
import { type Chart, lineChart, type Point, type Series } from '../chart';
import { html, type Markup } from '../markup';

const messages = {
  nodes: tr('{count} {name}'),
  range: tr('likely range'),
  limit: tr('limit {share}'),
  now: tr('now'),
  reached: tr('over the limit'),
  before: tr('The files: {nodes}'),
  beforeOther: tr('The files: {title}, limit {share}'),
  after: tr('What if: {nodes}'),
  reachedBefore: tr('the files'),
};

const looks = {
  present: 'information',
  range: 'information band',
  ordered: 'ok dashed',
  before: 'hint dashed',
};

/** The chart with its title and its key; nothing where nothing grows. */
export function limitPicture(size: SizeGlance, language: Language): Markup | undefined {
  const { curve } = size;
  if (curve === null) return undefined;
  return picture(curve, limitChart(curve, language), [
    [looks.present, nodesOf(size, 'present', language)],
    [looks.range, translate(messages.range, language)],
    [looks.ordered, nodesOf(size, 'needed', language)],
  ]);
}

/** The curve of a what-if, with that of the files behind it. Another resource may decide in the files. */
export function comparedPicture(
  before: SizeGlance | null,
  after: SizeGlance,
  language: Language,
): Markup | undefined {
  const format = formatIn(language);
  const { curve } = after;
  if (curve === null) return undefined;
  const old = before?.curve;
  const oldKey =
    old && (old.title !== curve.title || old.limit !== curve.limit)
      ? format(messages.beforeOther, { title: old.title, share: printShare(old.limit) })
      : format(messages.before, { nodes: before ? nodesOf(before, 'present', language) : '' });
  return picture(curve, limitChart(curve, language, { before: old ?? undefined }), [
    [looks.present, format(messages.after, { nodes: nodesOf(after, 'present', language) })],
    [looks.range, format(messages.range)],
    [looks.before, oldKey],
  ]);
}

function picture(
  { title }: LimitCurve,
  chart: Chart | undefined,
  key: readonly (readonly [look: string, text: string])[],
): Markup | undefined {
  const items = key
    .filter(([look]) => chart?.series.some((one) => one.look === look))
    .map(([look, text]) => html`<li><i class="${look}"></i>${text}</li>`);
  return chart && html`<h4>${title}</h4><ul class="legend">${items}</ul>${lineChart(chart)}`;
}

function nodesOf({ curve, needs }: SizeGlance, which: 'present' | 'needed', language: Language): string {
  const need = needs.find(({ component }) => component === curve?.component);
  const count = (which === 'present' ? need?.present : need?.count.mid) ?? 0;
  return formatIn(language)(messages.nodes, { count, name: curve ? componentNames[curve.component] : '' });
}

/** With `whatIf`, the curve of the files stands in the place of that of the order. */
export function limitChart(
  curve: LimitCurve,
  language: Language,
  whatIf?: { readonly before: LimitCurve | undefined },
): Chart | undefined {
  const format = formatIn(language);
  const { limit, month: reached } = curve;
  const before = whatIf?.before;
  const all = [...curve.points, ...(before?.points ?? [])];
  // The axis is that of the what-if, so that its line has the whole width.
  const months = curve.points.at(-1)?.month || (before?.points.at(-1)?.month ?? 0);
  const old = before && upTo(before, months);
  // The files have a growth and the what-if has none, so the use stays as it is.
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
  const tick = (month: number, event?: string) => ({
    x: month / months,
    label:
      month === 0
        ? format(messages.now)
        : render(monthName(all.find((point) => point.month === month) ?? { month, date: null }), language),
    event,
  });
  return {
    label: curve.sentence,
    series,
    ticks: [
      ...(reached === null ? [] : [tick(reached, format(messages.reached))]),
      ...(before?.month && before.month <= months
        ? [tick(before.month, format(messages.reachedBefore))]
        : []),
      ...[0, 1, 0.5, 0.25, 0.75].map((share) => tick(months * share)),
    ],
    // What comes long after the limit would flatten the lines.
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
        label: format(messages.limit, { share: printShare(limit) }),
        look: 'failed',
        isLeft: true,
      },
    ],
  };
}

/** The middle line of a curve on an axis of so many months, cut where the axis ends. */
function upTo({ points, sequel = [] }: LimitCurve, months: number): Point[] {
  const uses = [...points.map(({ month, use }) => ({ month, use: use.mid })), ...sequel];
  const line = uses.map(({ month, use }) => ({ x: month / months, y: use }));
  const inside = line.filter(({ x }) => x <= 1);
  const [from, to] = [inside.at(-1), line[inside.length]];
  if (from === undefined || to === undefined) return inside;
  return [...inside, { x: 1, y: from.y + ((to.y - from.y) * (1 - from.x)) / (to.x - from.x) }];
}
