/** Checks the `expect` entries of a scenario against the simulation. */

import {
  localized,
  type Message,
  message,
  type Template,
  tr,
  trAs,
  translate,
  type Wording,
} from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import { printBytes, printDuration, printNumber, printShare } from '../../base/units/print';
import type { Comparison } from '../../input/formats/scenario/scenario';
import type { ExpectationResult } from '../../model/results/results';
import type { WrittenResult } from '../../model/results/writes-result';
import { clientOf } from '../../simulator/simulation/client';
import type { ScriptExpectation } from '../../simulator/simulation/script/script';
import { type SharePoint, shareAt } from '../../simulator/simulation/shares';
import type { Ending } from './ending';
import { gapMs } from './leaderless';

const messages = {
  never: tr('never'),
  notPlayed: trAs('expectation', 'not simulated'),
  leaderless: tr('time without a leader'),
  early: tr('The simulation ends too early'),
  missed: { ...tr('{happened} (expected {text})'), short: tr('{happened}') },
  unmet: tr('Expected {text}, but got {got}'),
};

/** The message for what happened, by the metric of the expectation. */
const happenings: Readonly<Record<string, Template>> = {
  downtime: tr('Downtime is up to {got}'),
  rto: tr('Regions are without a leader for {got}'),
  unavailable: tr('{got} of the Regions are unavailable'),
  degraded: tr('{got} of the Regions lack a copy'),
  lost: tr('{got} of the Regions are lost'),
  usedShare: tr('A disk is {got} full'),
  'repair.bytes': tr('The repair copies {got}'),
  'repair.startsMs': tr('The repair starts after {got}'),
  'repair.endsMs': tr('The repair is done after {got}'),
  accepted: tr('{got} of the writes are accepted'),
  written: tr('The cluster accepts {got}'),
  hottest: tr('One store takes {got} of the writes'),
  regions: tr('The cluster has {got} Regions'),
  'writes.lowSpaceMs': tr('A disk is low on space after {got}'),
  'writes.fullMs': tr('A disk is full after {got}'),
};

/** The message for an event that never happened, by the metric of the expectation. */
const omissions: Readonly<Record<string, Template>> = {
  downtime: tr('The downtime does not end'),
  rto: tr('Regions stay without a leader'),
  'repair.startsMs': tr('The repair never starts'),
  'repair.endsMs': tr('The repair is never done'),
  'writes.lowSpaceMs': tr('No disk gets low on space'),
  'writes.fullMs': tr('No disk gets full'),
};

/** For each comparison, the signs of `got - wanted` that satisfy it. */
const holdsFor: Readonly<Record<Comparison, readonly number[]>> = {
  '<': [-1],
  '<=': [-1, 0],
  '>': [1],
  '>=': [0, 1],
  '=': [0],
  '!=': [-1, 1],
};

const printers: Readonly<Record<string, (value: number) => Wording>> = {
  'repair.bytes': printBytes,
  written: (bytes) => `${printBytes(bytes)}/s`,
  regions: printNumber,
};

const never = Number.POSITIVE_INFINITY;
const notPlayed = message(messages.notPlayed);
const notEver = message(messages.never);

export function expectationResults(
  ending: Ending,
  unavailable: readonly SharePoint[],
  written?: Unrendered<WrittenResult>,
): Unrendered<ExpectationResult>[] {
  const { script } = ending;
  return script.expectations.map((expectation) => {
    const { text, line, metric, comparison, value, at, fromMs = 0 } = expectation;
    // In a plan, `rto` is the application's downtime. Here it is the time without a leader, so it is shown by that
    // name.
    const title =
      metric === 'rto'
        ? localized((language) => text.replace(metric, translate(messages.leaderless, language)))
        : text;
    if ((typeof at === 'number' ? at : fromMs) > (script.untilMs ?? never))
      return { text, title, got: notPlayed, ok: false, line };
    const holds = (got: number) =>
      holdsFor[comparison].includes(Math.abs(got - value) < 1e-9 ? 0 : Math.sign(got - value));
    const values = valuesOf(ending, expectation, unavailable, written).sort((a, b) =>
      comparison.startsWith('>') ? a - b : b - a,
    );
    const worst = values.find((got) => !holds(got)) ?? values[0] ?? 0;
    const print =
      printers[metric] ??
      (metric === 'rto' || metric === 'downtime' || metric.endsWith('Ms') ? printDuration : printShare);
    return { text, title, got: worst === never ? notEver : print(worst), ok: holds(worst), line };
  });
}

/** Returns a headline for the first expectation that is not met. `results` has one entry for each expectation. */
export function missedHeadline(
  { script }: Ending,
  results: readonly Unrendered<ExpectationResult>[],
): Message | undefined {
  const at = results.findIndex(({ ok }) => !ok);
  const [result, expectation] = [results[at], script.expectations[at]];
  if (result === undefined || expectation === undefined) return undefined;
  const { got, title } = result;
  const { metric, text } = expectation;
  const template = got === notPlayed ? messages.early : (got === notEver ? omissions : happenings)[metric];
  if (template === undefined) return message(messages.unmet, { text: title, got });
  const wanted = template === messages.early ? title : text.replace(`${metric} `, '');
  return message(messages.missed, { happened: message(template, { got }), text: wanted });
}

/** Returns all values for which the expectation must hold. A fraction without a time is judged at its peak. */
function valuesOf(
  { stage, probes, horizonMs }: Ending,
  expectation: ScriptExpectation,
  unavailable: readonly SharePoint[],
  written: Unrendered<WrittenResult> | undefined,
): number[] {
  const { metric, percentile = 100, at, fromMs } = expectation;
  const repair = stage.ledger.outcome();
  if (metric === 'rto')
    return [
      gapMs(
        stage.gaps.all.filter((gap) => gap.fromMs >= (fromMs ?? 0)),
        percentile / 100,
      ),
    ];
  if (metric === 'downtime') return [clientOf(stage, fromMs).longestMs ?? never];
  if (metric === 'repair.bytes') return [repair.bytes];
  if (metric === 'repair.startsMs') return [repair.startsMs ?? never];
  if (metric === 'repair.endsMs') return [stage.ledger.missingShare > 0 ? never : (repair.endsMs ?? 0)];
  const { writes, series = [] } = written ?? {};
  if (metric === 'accepted') return [writes?.offeredBytes ? writes.acceptedBytes / writes.offeredBytes : 1];
  if (metric === 'writes.lowSpaceMs') return [writes?.lowSpaceMs ?? never];
  if (metric === 'writes.fullMs') return [writes?.fullMs ?? never];
  const points =
    metric === 'written' || metric === 'hottest' || metric === 'regions'
      ? series.map((point) => ({ tMs: point.tMs, share: point[metric] }))
      : metric === 'unavailable'
        ? unavailable
        : probes.of(expectation);
  if (at !== undefined) return [shareAt(points, at === 'end' ? horizonMs : at)];
  if (fromMs === undefined) return [points.reduce((peak, { share }) => Math.max(peak, share), 0)];
  return [
    shareAt(points, fromMs),
    ...points.filter(({ tMs }) => tMs > fromMs && tMs <= horizonMs).map(({ share }) => share),
  ];
}
