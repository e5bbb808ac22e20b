/** Chooses and draws the one picture of the tab *Capacity*: a chart of the use over time, or bars of what fills the nodes. */

import { isShortage } from '#core/answers';
import { formatIn, type Language, type Template, tr, trAs } from '#core/base';
import type { SizeResult, UseChart } from '#core/model';
import { isMainPartKnown, tightestBudgetOf } from '#core/present';
import { html, type Markup } from '../markup';
import { budgetBar } from './bars';
import { roomBars } from './budgets';
import { otherFilesBar } from './disk-contents';
import { memoryBars } from './memory-rows';
import { chartKey, chartName, chosenChart, diskSpaceLabel } from './plan/chart-words';
import { useChart } from './plan/use-chart';

const labels = {
  memory: trAs('chart', 'Memory'),
  otherFiles: tr('Other files'),
};

export interface ChartView {
  /** The value of `PlanView.chart` that chooses it. */
  readonly key: string;
  readonly label: string;
  readonly chart?: UseChart;
  /** Returns nothing for the main bars, which are a part of their own because they follow a slider at once. */
  readonly draw: () => Markup | undefined;
}

const diskKey = 'tikv/disk-space';
export const memoryKey = 'memory';

/** Returns the pictures of an answer, in the order of their switch. */
export function picturesOf(size: SizeResult, charts: readonly UseChart[], language: Language): ChartView[] {
  const format = formatIn(language);
  const ofChart = (chart: UseChart): ChartView => ({
    key: chartKey(chart),
    label: chartName(chart, language),
    chart,
    draw: () => (chartKey(chart) === diskKey && isFlat(chart) ? undefined : useChart(chart, language)),
  });
  const ofBars = (key: string, label: Template | string, bars: Markup | undefined): ChartView[] =>
    bars?.text ? [{ key, label: typeof label === 'string' ? label : format(label), draw: () => bars }] : [];
  const disks = charts.find((chart) => chartKey(chart) === diskKey);
  const barsOf = (resource: 'disk' | 'memory', ...components: Parameters<typeof tightestBudgetOf>[2][]) => {
    const budgets = components.flatMap((one) => tightestBudgetOf(size.budgetsToday, resource, one) ?? []);
    return html`${[...new Set(budgets)].filter(isMainPartKnown).map((one) => budgetBar(one, language))}`;
  };
  const tiflash = size.needs.map(({ component }) => component).filter(isTiflash);
  const hasMemory = size.budgetsToday.some(
    (one) => one.resource === 'memory' && (one.totalBytes ?? one.requestedBytes),
  );
  // Dividing the memory is slow, so it waits until this picture is chosen.
  const drawMemory = () => {
    const [machine] = size.memoryByProcess;
    const bars = machine ? memoryBars(machine, language) : barsOf('memory', 'tikv', 'tidb', ...tiflash);
    return bars.text ? bars : undefined;
  };
  return [
    disks
      ? ofChart(disks)
      : { key: diskKey, label: format(diskSpaceLabel), draw: () => roomBars(size, language) },
    ...ofBars('other-files', labels.otherFiles, otherFilesBar(size, language)),
    ...(hasMemory ? [{ key: memoryKey, label: format(labels.memory), draw: drawMemory }] : []),
    ...charts.filter((chart) => chart !== disks).map(ofChart),
    ...ofBars('tiflash', 'TiFlash', html`${barsOf('disk', ...tiflash)}${barsOf('memory', ...tiflash)}`),
  ];
}

/** Returns the picture for `wanted`, which is a key or a topic of the report. The default is that of the headline. */
export function chosenPicture(
  pictures: readonly ChartView[],
  size: SizeResult,
  wanted: string | undefined,
): ChartView | undefined {
  const [busiest] = size.uses.filter(({ resource }) => resource === 'cpu').toSorted((a, b) => b.use - a.use);
  const topics = new Map([
    ['disks', diskKey],
    ['cpu', busiest && chartKey(busiest)],
  ]);
  const first = chosenChart(pictures.flatMap(({ chart }) => chart ?? []));
  const isShort = size.needs.some(({ short }) => short);
  const keys = [
    wanted && (topics.get(wanted) ?? wanted),
    ownKeyOf(size, first),
    first && (isShort || !isFlat(first)) && chartKey(first),
    diskKey,
  ];
  return keys.map((key) => pictures.find((one) => one.key === key)).find(Boolean);
}

/** Returns the key of the bars that a headline is about, if the chart of the first shortage does not show its topic. */
function ownKeyOf({ outcome, needs, diskContents }: SizeResult, first: UseChart | undefined) {
  const { decidedBy, conditions } = outcome;
  const short = needs.filter((need) => need.short).map(({ component }) => component);
  const lacksMemory = conditions.some(({ what, status }) => what === 'memory' && isShortage(status));
  if (decidedBy === 'memory' || (lacksMemory && outcome.status === 'unknown')) return memoryKey;
  if (diskContents?.withoutOtherFiles?.isEnough) return 'other-files';
  const isOfTiflash = short.length > 0 ? short.every(isTiflash) : decidedBy && isTiflash(decidedBy);
  return isOfTiflash && !(first && isTiflash(first.component)) ? 'tiflash' : undefined;
}

const isTiflash = (name: string) => name.startsWith('tiflash');

/** Returns true if nothing happens on a chart. */
export function isFlat({ points, past }: UseChart): boolean {
  return past === undefined && points.every(({ mid }) => mid === points[0]?.mid);
}
