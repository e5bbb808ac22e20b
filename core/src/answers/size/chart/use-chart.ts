/** Computes the charts of a purchase plan: the use of a resource on each day, below the limit of each stage. */

import { lazyFields, withFields } from '../../../base/collections/lazy-fields';
import { once } from '../../../base/collections/remembered';
import { monthDays } from '../../../base/units/day';
import type { Description } from '../../../model/description/describe';
import { withoutGuessedDisks } from '../../../model/disks/account/stated-disks';
import type { UseChart } from '../../../model/results/size/purchase-plan';
import type { QuickSizeResult } from '../../../model/results/size-result';
import { instancesOf } from '../../../model/sizing/components';
import { dataUnitOf } from '../../../model/sizing/data-unit';
import { type Demand, withForecast } from '../../../model/sizing/demand';
import { turningDays } from '../../../model/sizing/forecast/growing';
import { atEachEnd, type IntervalEnd } from '../../../model/sizing/intervals';
import { statedFillOf } from '../../../model/sizing/measured/stated-fill';
import type { KeptHistory } from '../../../workspace/tree/history';
import { seriesOf } from '../arithmetic/table';
import { countersOf } from '../count-nodes';
import { pastOf } from './past';
import { type Charted, type Course, headroomFactor, stagesOf } from './stages';

const tikvDisks: Charted = { component: 'tikv', resource: 'disk-space' };

/** These get a chart even if they have room. */
const usualCharts: readonly Charted[] = [
  tikvDisks,
  { component: 'tidb', resource: 'cpu' },
  { component: 'tikv', resource: 'cpu' },
];

/** The line is straight between this many even steps, and between the days on which something happens. */
const stepCount = 24;

const isSame = (a: Charted) => (b: Charted) => a.component === b.component && a.resource === b.resource;

/** Returns the charts of the resources whose load and limit are known. Their lines are computed when they are read. */
export function useChartsOf(course: Course, size: QuickSizeResult, history?: KeptHistory): UseChart[] {
  const { today: described } = course;
  const { demand } = described;
  const short = size.needs
    .flatMap(({ component, because, short }) =>
      short && because && because !== 'failures' ? { component, resource: because, ...short } : [],
    )
    .sort((a, b) => a.daysLeft - b.daysLeft);
  // An order names the resource that decides its last count. The curve has the one that is short first.
  const curve = size.curve ? [size.curve] : [];
  const leading = curve.filter(({ component }) => component === (short[0]?.component ?? component));
  const byUrgency = [...leading, ...short, ...curve, ...usualCharts];
  const charts = [...usualCharts, ...byUrgency].flatMap((charted, index, all) => {
    const { component, resource } = charted;
    const search = countersOf(described, demand).find((one) => one.component === component)?.search;
    const work = withoutGuessedDisks(demand).works.find(isSame(charted));
    if (size.unread || all.findIndex(isSame(charted)) < index || !search || !work) return [];
    const usage = search.usages(search.today, demand, { month: 0, end: 'mid' }).find(isSame(charted));
    const hasLimit = Number.isFinite(usage?.limit);
    // A history is worth seeing even if the size of the disks, and so the limit, is unknown.
    if (!hasLimit && !(history && isSame(tikvDisks)(charted))) return [];
    return {
      component,
      resource,
      isAssumed: usage?.isAssumed === true,
      isShare: work.isStatedFill === true,
      hasLimit,
    };
  });
  const first = byUrgency.find((charted) => charts.some(isSame(charted)));
  return charts.map(({ hasLimit, ...chart }) => {
    const lines = once(() => linesOf(course, chart, hasLimit));
    const fields = {
      ...chart,
      isFirst: first !== undefined && isSame(first)(chart),
      family: dataUnitOf(demand).family,
      today: size.today,
      statedDay: seriesOf(demand.forecast, chart.resource).firstDay,
    };
    const past = () =>
      history && isSame(tikvDisks)(chart) ? pastOf(history, { ...fields, ...lines() }) : undefined;
    return withFields(
      fields,
      lazyFields({
        past,
        points: () => lines().points,
        steps: () => lines().steps,
        events: () => lines().events,
      }),
    );
  });
}

function linesOf(
  course: Course,
  charted: Charted,
  hasLimit: boolean,
): Pick<UseChart, 'points' | 'steps' | 'events'> {
  const { demand } = course.today;
  const { forecast } = demand;
  const lastDay = Math.floor(course.horizon * monthDays);
  const amountOf = amountReader(course.today, charted);
  const steps = (hasLimit ? stagesOf(course, charted) : []).map((stage) => {
    const { step, judgedDay, isEnded } = stage;
    const factor = headroomFactor(stage, charted);
    const limit = amountOf(demand, judgedDay, 'mid', factor);
    const isOutgrown = isEnded && factor >= 1 && limit < amountOf(demand, judgedDay + 1, 'mid');
    return { ...step, limit, ...(isOutgrown && { deadline: judgedDay }) };
  });
  const turns = turningDays([...forecast.data.events, ...forecast.queries.events]);
  // With its peak counted only from the day itself, a demand has the value of that day.
  const useOn = (day: number) => {
    const dated = turns.length > 0 ? withForecast(demand, forecast, day) : demand;
    return { day, ...atEachEnd((end) => amountOf(dated, day, end)) };
  };
  const series = seriesOf(forecast, charted.resource);
  const events = series.events
    .filter(({ firstDay }) => firstDay <= lastDay)
    .map(({ event, ...days }) => ({ name: event.name, ...days }));
  // Figures that are older than the period is long would squeeze the period into a corner.
  const firstDay = Math.max(series.firstDay, -lastDay);
  const days = [
    0,
    ...Array.from({ length: stepCount + 1 }, (_, step) =>
      Math.round(firstDay + ((lastDay - firstDay) * step) / stepCount),
    ),
    ...turns,
    ...steps.flatMap((step) => [step.firstDay ?? 0, step.deadline ?? 0, (step.deadline ?? -1) + 1]),
  ].filter((day) => day >= firstDay && day <= lastDay);
  return { points: [...new Set(days)].sort((a, b) => a - b).map(useOn), steps, events };
}

/**
 * Returns a function that gives the use by all of today's nodes, with the load multiplied by `factor`. The part that
 * each node needs, such as its Raft log, is counted for today's nodes, so that the line does not depend on the option.
 * If queries with a deadline need more cores than the steady load, the use is theirs.
 */
function amountReader({ demand: { subject } }: Description, charted: Charted) {
  const nodes = instancesOf(subject.cluster, charted.component).length;
  const fill = statedFillOf(subject);
  return ({ works }: Demand, day: number, end: IntervalEnd, factor = 1): number => {
    const own = works.filter(isSame(charted));
    const [work] = own;
    const amounts = [work, own.find(({ isDeadline }) => isDeadline)].map(
      (one) => one?.amount({ month: day / monthDays, end }, subject.stores) ?? 0,
    );
    const amount = factor * Math.max(...amounts);
    return work?.isStatedFill && fill
      ? (amount * fill.share.mid) / fill.usedBytes.mid
      : amount + nodes * (work?.perNode?.[end] ?? 0);
  };
}
