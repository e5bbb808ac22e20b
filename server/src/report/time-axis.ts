/**
 * This module computes the time axis of a simulation. Its *stops* are the times that the slider can select. The stops
 * are drawn evenly spaced, however far apart their times are, so that both 18 seconds and 30 minutes are visible. A
 * run with writes and no failure has a linear axis instead, so that the slope of a curve shows a rate.
 */

import { formatIn, type Language, monthMs, printDuration, render, type Template, tr } from '#core/base';
import {
  width as columnsOf,
  idsIn,
  lastingErrors,
  type SimulatedEvent,
  type SimulateResult,
} from '#core/model';
import type { AxisTick, ChartPoint } from './chart';
import { allCurves, hasVisibleChange, type ShareCurve } from './curves';

const messages = {
  low: tr('low on space'),
  full: tr('full'),
};

/**
 * The number of slider steps between two events. An interval in which a curve changes is *busy*, and has at least
 * `minBusySteps`. Any other interval has `quietSteps`.
 */
const [minBusySteps, quietSteps] = [6, 3];
/** The number of steps that are divided among the intervals in which a curve changes. */
const totalBusySteps = 24;
/** The number of events above which no steps are added between events. */
const maxEventsWithSteps = 24;
/**
 * The maximum number of slider stops at events. Each stop stores the state of every store, so further events are
 * skipped.
 */
const maxEventStops = 200;
/** The maximum width of an event's name on the axis, in characters. */
const maxLabelColumns = 24;
/** The number of slider steps on a linear axis. */
const linearSteps = 48;

/** The round distances between the ticks of a linear axis, in milliseconds. */
const tickDistancesMs = [
  ...[1, 2, 5, 10, 30, 60, 120, 300, 600, 1200, 1800].map((seconds) => seconds * 1000),
  ...[1, 2, 4, 6, 12, 24, 48, 120, 240, 360].map((hours) => hours * 3_600_000),
  ...[1, 2, 3, 6, 12, 24].map((months) => months * monthMs),
];
const maxTickIntervals = 6;

/** Returns true if a run has writes (`series`), and no node fails or is absent. */
export function isLinear({ series, failure, absences }: SimulateResult): boolean {
  return series !== undefined && failure === '' && absences.length === 0;
}

/** Returns the times of the slider's stops in milliseconds, ascending. There are at least two. */
export function sliderStopsOf(runs: readonly SimulateResult[]): number[] {
  if (runs.every(isLinear)) {
    const endMs = Math.max(linearSteps, ...runs.map(({ horizonMs }) => horizonMs));
    return Array.from({ length: linearSteps + 1 }, (_, step) => (endMs * step) / linearSteps);
  }
  // The times that get a stop: each event, each onset of client errors, the last point of the error curve, the start
  // and end of each node's absence, each step, and the end of the run.
  const times = runs.flatMap((run) => {
    const { events, absences, client, horizonMs } = run;
    const errorOnsets = client.errors.filter(
      ({ share }, index) => share > 0 && !client.errors[index - 1]?.share,
    );
    return [
      ...[...events, ...errorOnsets, ...client.errors.slice(-1)].map(({ tMs }) => tMs),
      ...absences.flatMap(({ fromMs, toMs }) => [fromMs, toMs ?? 0]).filter((tMs) => tMs <= horizonMs),
      Math.max(1, horizonMs),
    ];
  });
  const stepTimes = runs.flatMap(({ steps }) => steps.slice(1).map(({ tMs }) => tMs));
  const sortedTimes = [...new Set([0, ...times, ...stepTimes])].sort((a, b) => a - b);
  const requiredTimes = [...stepTimes, sortedTimes.at(-1)];
  // If there are too many times, keep only every n-th, plus the steps and the end.
  const eventStops = sortedTimes.filter(
    (tMs, index) =>
      index % Math.ceil(sortedTimes.length / maxEventStops) === 0 || requiredTimes.includes(tMs),
  );
  const curves = runs.flatMap((run) => allCurves.map(({ sharesOf }) => sharesOf(run)));
  const isBusyInterval = eventStops.map((from, index) =>
    curves.some((shares) =>
      hasVisibleChange(shares.filter(({ tMs }) => tMs >= from && tMs < (eventStops[index + 1] ?? 0))),
    ),
  );
  const stepsPerBusyInterval = Math.max(
    minBusySteps,
    Math.floor(totalBusySteps / isBusyInterval.filter(Boolean).length),
  );
  return eventStops.flatMap((from, index) => {
    const to = eventStops[index + 1];
    if (to === undefined || eventStops.length > maxEventsWithSteps || to - from < 3000) return [from];
    const steps = isBusyInterval[index] ? stepsPerBusyInterval : quietSteps;
    return Array.from({ length: steps }, (_, step) => from + Math.round(((to - from) * step) / steps));
  });
}

/**
 * Returns the time at which the worst lasting state begins. The candidates, in order of preference, are when:
 * 1. requests start to fail permanently
 * 2. the errors end (the elections are over) after the peak of missing copies
 * 3. the client errors peak
 * 4. the missing copies peak
 * 5. the first node fails or is impaired
 * 6. a disk is at its fullest
 */
export function worstTime({ client, curve, absences, horizonMs }: SimulateResult): number {
  // Returns the time of a curve's maximum. Here and below, -1 means that there is no such time.
  const peakTimeOf = (shares: ShareCurve) =>
    shares.reduce((highest, point) => (point.share > highest.share ? point : highest), { tMs: -1, share: 0 })
      .tMs;
  const missingCopiesPeakMs = peakTimeOf(
    curve.map(({ tMs, underReplicated }) => ({ tMs, share: underReplicated })),
  );
  const errorsEndMs =
    client.errors.find(({ tMs, share }) => tMs > missingCopiesPeakMs && share === 0)?.tMs ?? -1;
  const failedIdsAt = (tMs: number) => [...idsIn(absences, 'failed', tMs)].join();
  const candidateTimes = [
    lastingErrors(client.errors)?.fromMs ?? -1,
    // The end of the errors counts only if the same nodes are down as at the peak of missing copies.
    errorsEndMs <= horizonMs &&
    failedIdsAt(errorsEndMs) !== '' &&
    failedIdsAt(errorsEndMs) === failedIdsAt(Math.max(0, missingCopiesPeakMs))
      ? errorsEndMs
      : -1,
    peakTimeOf(client.errors),
    missingCopiesPeakMs,
    absences.find(({ why }) => why !== 'notJoined')?.fromMs ?? -1,
    peakTimeOf(curve.map(({ tMs, usedShare }) => ({ tMs, share: Math.max(0, ...usedShare) }))),
  ];
  return candidateTimes.find((tMs) => tMs >= 0) ?? 0;
}

/** Returns the position of a time on the axis, from 0 to 1. */
export function axisPositionOf(stops: readonly number[], tMs: number): number {
  const index = stops.findLastIndex((stop) => stop <= tMs);
  const [from = 0, to] = [stops[index], stops[index + 1]];
  return to === undefined ? 1 : (index + (tMs - from) / (to - from)) / (stops.length - 1);
}

export function pointsOf(stops: readonly number[], shares: ShareCurve): ChartPoint[] {
  return shares.map(({ tMs, share }) => ({ x: axisPositionOf(stops, tMs), y: share }));
}

/** Formats a time. Shortly after a late event it gives `5 h + 18 s`, because the seconds would otherwise be rounded away. */
export function timeLabel(tMs: number, result: SimulateResult, language: Language): string {
  const fromMs = initiatingEvents(result).findLast((event) => event.tMs <= tMs)?.tMs ?? 0;
  const isShortlyAfterEvent = !isLinear(result) && tMs > fromMs && tMs - fromMs < fromMs / 20;
  return isShortlyAfterEvent
    ? `${render(printDuration(fromMs), language)} + ${render(printDuration(tMs - fromMs), language)}`
    : render(printDuration(tMs), language);
}

/** Returns the first event that each line of the scenario causes. */
function initiatingEvents({ events }: SimulateResult): SimulatedEvent[] {
  return events.filter(
    ({ line }, index) =>
      index === 0 || (line !== undefined && events.findIndex((other) => other.line === line) === index),
  );
}

/** Returns the axis ticks for the steps and for a lack of disk space, the most important first. */
export function eventTicks(result: SimulateResult, stops: readonly number[], language: Language): AxisTick[] {
  const format = formatIn(language);
  const { events, steps, stores } = result;
  const milestoneAt = (tMs: number | null | undefined, name: Template) =>
    tMs ? [{ tMs, name: format(name) }] : [];
  const [firstLowSpaceMs] = stores.flatMap(({ fullAtMs }) => fullAtMs ?? []).sort((a, b) => a - b);
  const stepTicks = steps
    .filter(({ kind }) => kind !== 'before' && kind !== 'end')
    // A shortened address could look like another address.
    .map(({ tMs, name }) => ({ tMs, name: columnsOf(name) > maxLabelColumns ? undefined : name }));
  const endMs = stops.at(-1) ?? 0;
  const stepMs = tickDistancesMs.find((step) => step * maxTickIntervals >= endMs) ?? endMs;
  const roundTimes = Array.from({ length: Math.floor(endMs / stepMs) + 1 }, (_, index) => index * stepMs);
  const withoutName = (tMs: number) => ({ tMs, name: undefined });
  const diskSpaceTicks =
    result.writes === undefined
      ? []
      : [...milestoneAt(result.writes.fullMs, messages.full), ...milestoneAt(firstLowSpaceMs, messages.low)];
  const ticks = isLinear(result)
    ? [
        ...diskSpaceTicks,
        ...stepTicks.filter(({ tMs }) => tMs > 0),
        ...[endMs, ...roundTimes].map(withoutName),
      ]
    : [
        ...stepTicks.slice(0, 1),
        ...diskSpaceTicks,
        ...stepTicks.slice(1).reverse(),
        ...milestoneAt(firstLowSpaceMs, messages.low),
        ...events.map(({ tMs }) => withoutName(tMs)),
      ];
  return ticks.map(({ tMs, name }) => ({
    x: axisPositionOf(stops, tMs),
    label: timeLabel(tMs, result, language),
    event: name,
  }));
}
