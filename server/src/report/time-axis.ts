/**
 * This module computes the time axis of a simulation. The axis is stretched between events, so that both 18 seconds
 * and 30 minutes are visible. With writes and no failure it is linear, so that a slope is a rate.
 */

import { formatIn, type Language, monthMs, printDuration, render, type Template, tr } from '#core/base';
import {
  width as columnsOf,
  idsIn,
  lastingErrors,
  type SimulatedEvent,
  type SimulateResult,
} from '#core/model';
import { eventSentence, repairBlock } from '#core/present';
import type { Point, Tick } from './chart';
import { allCurves, changes, type Shares } from './curves';

const messages = {
  back: tr('service is back'),
  repairs: tr('repair starts'),
  repaired: tr('repair is done'),
  blocked: tr('repair stops'),
  low: tr('low on space'),
  full: tr('full'),
  starts: tr('{operation} starts'),
  ends: tr('{operation} is done'),
  scaleIn: tr('scale-in'),
  scaleOut: tr('scale-out'),
  evictLeader: tr('eviction'),
  restart: tr('restart'),
  recover: tr('unsafe recovery'),
  apply: tr('change'),
  write: tr('writing'),
  delete: tr('delete'),
  drop: tr('drop'),
  split: tr('split'),
  set: tr('setting changes'),
};

/** The slider steps between two events: the minimum if a curve changes there, and the number if none does. */
const [busySteps, quietSteps] = [6, 3];
/** The number of steps that are divided among the intervals in which a curve changes. */
const sharedSteps = 24;
/** The number of events above which no steps are added between events. */
const dividedMost = 24;
/**
 * The maximum number of slider stops at events. Each stop stores the state of every store, so further events are
 * skipped.
 */
const stopsMost = 200;
const labelColumns = 24;
const linearSteps = 48;

/** The round distances between the ticks of a linear axis, in milliseconds. */
const tickSteps = [
  ...[1, 2, 5, 10, 30, 60, 120, 300, 600, 1200, 1800].map((seconds) => seconds * 1000),
  ...[1, 2, 4, 6, 12, 24, 48, 120, 240, 360].map((hours) => hours * 3_600_000),
  ...[1, 2, 3, 6, 12, 24].map((months) => months * monthMs),
];
const ticksMost = 6;

function isLinear({ series, failure, absences }: SimulateResult): boolean {
  return series !== undefined && failure === '' && absences.length === 0;
}

/** Returns the times of the slider's stops in milliseconds, ascending. There are at least two, evenly spaced on the axis. */
export function stopsOf(runs: readonly SimulateResult[]): number[] {
  if (runs.every(isLinear)) {
    const endMs = Math.max(linearSteps, ...runs.map(({ horizonMs }) => horizonMs));
    return Array.from({ length: linearSteps + 1 }, (_, step) => (endMs * step) / linearSteps);
  }
  const times = runs.flatMap((run) => {
    const { events, absences, client, horizonMs } = run;
    const onsets = client.errors.filter(({ share }, at) => share > 0 && !client.errors[at - 1]?.share);
    return [
      ...[...events, ...onsets, ...client.errors.slice(-1)].map(({ tMs }) => tMs),
      ...absences.flatMap(({ fromMs, toMs }) => [fromMs, toMs ?? 0]).filter((tMs) => tMs <= horizonMs),
      worstTime(run),
      Math.max(1, horizonMs),
    ];
  });
  const all = [...new Set([0, ...times])].sort((a, b) => a - b);
  const kept = [...runs.map(worstTime), all.at(-1)];
  const knots = all.filter((tMs, at) => at % Math.ceil(all.length / stopsMost) === 0 || kept.includes(tMs));
  const curves = runs.flatMap((run) => allCurves.map(({ sharesOf }) => sharesOf(run)));
  const isBusy = knots.map((from, at) =>
    curves.some((shares) => changes(shares.filter(({ tMs }) => tMs >= from && tMs < (knots[at + 1] ?? 0)))),
  );
  const share = Math.max(busySteps, Math.floor(sharedSteps / isBusy.filter(Boolean).length));
  return knots.flatMap((from, at) => {
    const to = knots[at + 1];
    if (to === undefined || knots.length > dividedMost || to - from < 3000) return [from];
    const steps = isBusy[at] ? share : quietSteps;
    return Array.from({ length: steps }, (_, step) => from + Math.round(((to - from) * step) / steps));
  });
}

/**
 * Returns the time at which the worst lasting state begins: requests keep failing, or most copies are missing and the
 * elections are over. The fallbacks are the peak of waiting requests, the first impaired node, and the fullest disk.
 */
export function worstTime({ client, curve, absences, horizonMs }: SimulateResult): number {
  const peak = (shares: Shares) =>
    shares.reduce((most, one) => (one.share > most.share ? one : most), { tMs: -1, share: 0 }).tMs;
  const missingMs = peak(curve.map(({ tMs, underReplicated }) => ({ tMs, share: underReplicated })));
  const calmMs = client.errors.find(({ tMs, share }) => tMs > missingMs && share === 0)?.tMs ?? -1;
  const down = (tMs: number) => [...idsIn(absences, 'failed', tMs)].join();
  const times = [
    lastingErrors(client.errors)?.fromMs ?? -1,
    calmMs <= horizonMs && down(calmMs) !== '' && down(calmMs) === down(Math.max(0, missingMs)) ? calmMs : -1,
    peak(client.errors),
    missingMs,
    absences.find(({ why }) => why !== 'notJoined')?.fromMs ?? -1,
    peak(curve.map(({ tMs, usedShare }) => ({ tMs, share: Math.max(0, ...usedShare) }))),
  ];
  return times.find((tMs) => tMs >= 0) ?? 0;
}

/** Returns the position of a time on the axis, from 0 to 1. */
export function positionOf(stops: readonly number[], tMs: number): number {
  const at = stops.findLastIndex((stop) => stop <= tMs);
  const [from = 0, to] = [stops[at], stops[at + 1]];
  return to === undefined ? 1 : (at + (tMs - from) / (to - from)) / (stops.length - 1);
}

export function pointsOf(stops: readonly number[], shares: Shares): Point[] {
  return shares.map(({ tMs, share }) => ({ x: positionOf(stops, tMs), y: share }));
}

/** Formats a time. Shortly after a late event it gives `5 h + 18 s`, because the seconds would otherwise be rounded away. */
export function timeLabel(tMs: number, result: SimulateResult, language: Language): string {
  const fromMs = beginnings(result).findLast((event) => event.tMs <= tMs)?.tMs ?? 0;
  const isClose = !isLinear(result) && tMs > fromMs && tMs - fromMs < fromMs / 20;
  return isClose
    ? `${render(printDuration(fromMs), language)} + ${render(printDuration(tMs - fromMs), language)}`
    : render(printDuration(tMs), language);
}

/** Returns the first event that each line of the scenario causes. */
function beginnings({ events }: SimulateResult): SimulatedEvent[] {
  return events.filter(
    ({ line }, at) =>
      at === 0 || (line !== undefined && events.findIndex((other) => other.line === line) === at),
  );
}

/** Returns the axis ticks for the events, with short names, the most important first. */
export function eventTicks(result: SimulateResult, stops: readonly number[], language: Language): Tick[] {
  const format = formatIn(language);
  const { events, client, repair, stores, unplaced, operations } = result;
  const milestone = (tMs: number | null | undefined, name: Template) =>
    tMs ? [{ tMs, name: format(name) }] : [];
  const named = (event: SimulatedEvent) => ({ tMs: event.tMs, name: eventName(event) });
  const [firstLow] = stores.flatMap(({ fullAtMs }) => fullAtMs ?? []).sort((a, b) => a - b);

  const phases = (end: 'startsMs' | 'endsMs', template: Template) =>
    operations.flatMap(({ what, [end]: tMs }) => {
      const operation = format(messages[what]);
      return tMs === null
        ? []
        : [{ tMs, name: what === 'set' ? operation : format(template, { operation }) }];
    });
  const starts = phases('startsMs', messages.starts);
  const begins = beginnings(result).map(
    (event) => starts.find(({ tMs }) => tMs === event.tMs) ?? named(event),
  );
  const endMs = stops.at(-1) ?? 0;
  const stepMs = tickSteps.find((step) => step * ticksMost >= endMs) ?? endMs;
  const roundTimes = Array.from({ length: Math.floor(endMs / stepMs) + 1 }, (_, at) => at * stepMs);
  const unnamed = (tMs: number) => ({ tMs, name: undefined });
  const space =
    result.writes === undefined
      ? []
      : [...milestone(result.writes.fullMs, messages.full), ...milestone(firstLow, messages.low)];
  const marks = isLinear(result)
    ? [...space, ...begins.filter(({ tMs }) => tMs > 0), ...[endMs, ...roundTimes].map(unnamed)]
    : [
        ...begins.slice(0, 1),
        ...space,
        ...milestone(unplaced.length === 0 ? client.recoveredMs?.mid : undefined, messages.back),
        ...begins.slice(1),
        ...phases('endsMs', messages.ends),
        ...milestone(
          repair?.bytes ? repair.endsMs : undefined,
          repairBlock(result) === undefined ? messages.repaired : messages.blocked,
        ),
        ...milestone(repair?.bytes ? repair.startsMs : undefined, messages.repairs),
        ...milestone(firstLow, messages.low),
        ...events
          .toReversed()
          .map(named)
          .filter(({ name }) => !name.endsWith('…')),
        ...events.map(({ tMs }) => unnamed(tMs)),
      ];
  return marks.map(({ tMs, name }) => ({
    x: positionOf(stops, tMs),
    label: timeLabel(tMs, result, language),
    event: name,
  }));
}

function eventName(event: SimulatedEvent): string {
  const text = eventSentence(event);
  if (columnsOf(text) <= labelColumns) return text;
  // Cut at a word boundary, because a truncated address could look like another address.
  const words = text.split(' ');
  const count = words.findIndex((_, at) => columnsOf(words.slice(0, at + 1).join(' ')) >= labelColumns);
  return `${words.slice(0, count).join(' ')}…`;
}
