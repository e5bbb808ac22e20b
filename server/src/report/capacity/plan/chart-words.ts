/** Words a chart of the purchase plan: its name, its amounts, and the days on which something happens. */

import {
  addDays,
  formatIn,
  type Language,
  printBytes,
  printDay,
  printNumber,
  printShare,
  punctuation,
  render,
  tr,
  trAs,
} from '#core/base';
import { countedName, deadlineName, type LimitStep, resourceNames, type UseChart } from '#core/model';
import { componentName, leftColumn, rightColumn, type Table } from '#core/present';

const messages = {
  disk: trAs('chart', 'Disk space'),
  other: trAs('chart', '{name} {resource}'),
  diskTitle: tr('Used space on all {name} disks'),
  shareTitle: tr('Used space, as a share of today’s {name} disks'),
  memoryTitle: tr('Memory of all {name} besides their caches'),
  otherTitle: tr('Use of {resource} by all {name}'),
  cores: tr('{cores} cores'),
  nodes: tr('{count} {name}'),
  sized: tr('{count} {name} of {size}'),
  today: trAs('on a chart', 'today'),
  stated: tr('The stated figure'),
  reached: tr('Last day within the limit'),
  changed: tr('New limit'),
  begins: tr('{event} begins'),
  ends: tr('{event} is over'),
  end: tr('End of the period'),
  when: trAs('column', 'When'),
  what: tr('What happens'),
  expected: trAs('use', 'Expected'),
  limit: trAs('column', 'Limit'),
  with: trAs('nodes', 'With'),
  range: tr('{low} to {high}'),
  measured: trAs('on a chart', 'measured'),
  measuredAmount: tr('{amount}, measured'),
  firstMeasured: tr('First measured day on the chart'),
  lastMeasured: tr('Last measured day'),
  drop: tr('A drop of {bytes}, not counted as growth'),
  rise: tr('A rise of {bytes}, not counted as growth'),
  useAlone: tr('{when}: {use}.'),
  jump: tr('{amount}, {day}'),
  reading: tr('{when}: {use}, and the limit is {limit} with {nodes}.'),
};

/** Returns the value by which a page chooses a chart. */
export const chartKey = ({ component, resource }: Pick<UseChart, 'component' | 'resource'>) =>
  `${component}/${resource}`;

/** Returns the chart with this key, or else that of the resource which is short first. */
export function chosenChart(charts: readonly UseChart[], key?: string): UseChart | undefined {
  return charts.find((chart) => chartKey(chart) === key) ?? charts.find(({ isFirst }) => isFirst);
}

const namesOf = ({ component, resource }: UseChart, language: Language) => ({
  name: componentName(component, language),
  resource: formatIn(language)(resourceNames[resource]),
});

/** Returns the label of a chart's switch, such as `TiDB CPU`. */
export function chartName(chart: UseChart, language: Language): string {
  const isMain = chart.component === 'tikv' && chart.resource === 'disk-space';
  return formatIn(language)(isMain ? messages.disk : messages.other, namesOf(chart, language));
}

export function chartTitle(chart: UseChart, language: Language): string {
  const ofDisks = chart.isShare ? messages.shareTitle : messages.diskTitle;
  const ofOthers = chart.resource === 'memory' ? messages.memoryTitle : messages.otherTitle;
  return formatIn(language)(chart.resource === 'disk-space' ? ofDisks : ofOthers, namesOf(chart, language));
}

/** Returns true if the amounts of a chart are bytes, or bytes a second. */
export function countsBytes({ resource, isShare }: UseChart): boolean {
  return !isShare && ['disk-space', 'memory', 'disk-bandwidth', 'network', 'restore'].includes(resource);
}

export function printAmount(chart: UseChart, amount: number, language: Language): string {
  const { resource, isShare, family } = chart;
  if (isShare) return render(printShare(amount), language);
  if (resource === 'cpu') return formatIn(language)(messages.cores, { cores: printNumber(amount) });
  if (!countsBytes(chart)) return printNumber(amount);
  return printBytes(amount, family) + (resource === 'disk-space' || resource === 'memory' ? '' : '/s');
}

/** Returns the label of a step, such as `9 TiKV` or `6 TiKV of 4 TB`. */
export function stepName(chart: UseChart, { nodes: count, each }: LimitStep, language: Language): string {
  const size = each === undefined ? '' : printAmount({ ...chart, isShare: false }, each, language);
  return formatIn(language)(size ? messages.sized : messages.nodes, {
    name: countedName(chart.component, count),
    count,
    size,
  });
}

export const diskSpaceLabel = messages.disk;
export const todayLabel = messages.today;
export const measuredLabel = messages.measured;
export const unnamedEvent = tr('Event');

/** A day on which something happens. The chart has a point for it, and its table has a row. */
export interface ChartDay {
  readonly day: number;
  readonly use: number;
  readonly isDeadline: boolean;
  /** For a jump of the history, its size and date in a few characters. */
  readonly jump?: string;
  readonly cells: readonly [when: string, what: string, use: string, limit: string, nodes: string];
  readonly sentence: string;
}

/** Returns the moments of a chart, the earliest first. */
export function momentsOf(chart: UseChart, language: Language): ChartDay[] {
  return [...pastMoments(chart, language), ...expectedMoments(chart, language)].sort((a, b) => a.day - b.day);
}

/** Returns both ends of the history, and its jumps. They have no limit, because the nodes of that time are not known. */
function pastMoments(chart: UseChart, language: Language): ChartDay[] {
  const { past, today } = chart;
  if (!past || !today) return [];
  const format = formatIn(language);
  const { stop, sentence } = punctuation(language);
  return past.points.flatMap(({ day, bytes }, index): ChartDay | [] => {
    const jump = past.jumps.find((one) => one.day === day)?.bytes;
    const isLast = index === past.points.length - 1;
    // The forecast has its own point on the day of its figure.
    if (!jump && (isLast ? day === chart.statedDay : index > 0)) return [];
    const date = addDays(today, day);
    const size = printAmount(chart, Math.abs(jump ?? 0), language);
    const ofEnd = isLast ? messages.lastMeasured : messages.firstMeasured;
    const what = format(jump ? (jump < 0 ? messages.drop : messages.rise) : ofEnd, { bytes: size });
    const when = render(printDay(date), language);
    const use = format(messages.measuredAmount, { amount: printAmount(chart, bytes, language) });
    return {
      day,
      use: bytes,
      isDeadline: false,
      ...(jump && {
        jump: format(messages.jump, { amount: (jump < 0 ? '−' : '+') + size, day: printDay(date, date) }),
      }),
      cells: [when, what, use, '', ''],
      sentence: what + stop + sentence + format(messages.useAlone, { when, use }),
    };
  });
}

function expectedMoments(chart: UseChart, language: Language): ChartDay[] {
  const format = formatIn(language);
  const { points, steps, events, today } = chart;
  const { remark, stop, sentence } = punctuation(language);
  const amount = (value: number) => printAmount(chart, value, language);
  // A day that follows from an estimate is rounded down. The user's own dates are exact.
  const rounded = (day: number) => render(deadlineName(day, today), language);
  const exact = (day: number) => (today ? render(printDay(addDays(today, day)), language) : rounded(day));
  const [firstDay = 0, lastDay = 0] = [points[0]?.day, points.at(-1)?.day];
  const moments = [
    ...(firstDay < 0 && chart.statedDay === firstDay
      ? [{ day: firstDay, when: exact(firstDay), what: format(messages.stated) }]
      : []),
    { day: 0, when: format(messages.today), what: '', step: steps[0] },
    ...events.flatMap(({ name: event = format(unnamedEvent), firstDay: from, lastDay: until }) => [
      { day: from, when: exact(from), what: format(messages.begins, { event }) },
      ...(until < lastDay
        ? [{ day: until + 1, when: exact(until + 1), what: format(messages.ends, { event }) }]
        : []),
    ]),
    ...steps.flatMap((step) => {
      const { firstDay: from, deadline } = step;
      return [
        ...(from === undefined
          ? []
          : [{ day: from, when: rounded(from), what: format(messages.changed), step }]),
        ...(deadline === undefined
          ? []
          : [{ day: deadline, when: rounded(deadline), what: format(messages.reached), step }]),
      ];
    }),
    { day: lastDay, when: rounded(lastDay), what: format(messages.end) },
  ];
  return moments.flatMap((moment): ChartDay | [] => {
    const { day, what } = moment;
    const when = day === 0 ? format(messages.today) : moment.when;
    const point = points.find((one) => one.day === day);
    const step =
      ('step' in moment && moment.step) || steps.findLast(({ firstDay: from = day }) => from <= day);
    if (point === undefined) return [];
    const [low, high] = [amount(point.low), amount(point.high)];
    const use = amount(point.mid) + (low === high ? '' : remark(format(messages.range, { low, high })));
    const [limit, nodes] = step ? [amount(step.limit), stepName(chart, step, language)] : ['', ''];
    return {
      day,
      use: point.mid,
      isDeadline: step?.deadline === day && what === format(messages.reached),
      cells: [when, what, use, limit, nodes],
      sentence:
        (what && what + stop + sentence) +
        format(step ? messages.reading : messages.useAlone, { when, use, limit, nodes }),
    };
  });
}

/** Returns the table that says all that a chart says. */
export function chartTable(chart: UseChart, language: Language): Table {
  const format = formatIn(language);
  return {
    columns: [
      ...[messages.when, messages.what, messages.expected].map((title) => leftColumn(format(title))),
      rightColumn(format(messages.limit)),
      leftColumn(format(messages.with)),
    ],
    rows: momentsOf(chart, language).map(({ cells }) => cells),
  };
}
