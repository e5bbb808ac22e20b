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
import type { ComparisonSign } from '../../input/formats/scenario/scenario';
import type { ExpectationResult } from '../../model/results/results';
import type { WrittenResult } from '../../model/results/simulation/writes-result';
import { clientOf } from '../../simulator/simulation/client';
import type { ScriptExpectation } from '../../simulator/simulation/script/script';
import { type SharePoint, shareAt } from '../../simulator/simulation/shares';
import type { Ending } from './ending';
import { gapQuantileMs } from './leaderless';

const messages = {
  never: tr('never'),
  notSimulated: trAs('expectation', 'not simulated'),
  leaderless: tr('time without a leader'),
  early: tr('The simulation ends too early'),
  missed: { ...tr('{happened} (expected {text})'), short: tr('{happened}') },
  slow: tr('Writes are slow for up to {got}'),
  staysSlow: tr('Writes stay slow until you act'),
  unmet: tr('Expected {text}, but got {got}'),
};

/** The message for what happened, by the metric of the expectation. */
const messageByMetric: Readonly<Record<string, Template>> = {
  downtime: tr('Downtime is up to {got}'),
  rto: tr('Regions are without a leader for {got}'),
  unavailable: tr('{got} of the Regions are unavailable'),
  degraded: tr('{got} of the Regions lack a replica'),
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
const neverMessageByMetric: Readonly<Record<string, Template>> = {
  downtime: tr('The downtime does not end'),
  rto: tr('Regions stay without a leader'),
  'repair.startsMs': tr('The repair never starts'),
  'repair.endsMs': tr('The repair is never done'),
  'writes.lowSpaceMs': tr('No disk gets low on space'),
  'writes.fullMs': tr('No disk gets full'),
};

/** For each comparison, the signs of the difference (simulated value minus expected value) that satisfy it. */
const satisfyingSigns: Readonly<Record<ComparisonSign, readonly number[]>> = {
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

/** The time of an event that never happens. */
const never = Number.POSITIVE_INFINITY;
// These two messages are compared by identity in `missedHeadline`.
const notSimulatedText = message(messages.notSimulated);
const neverText = message(messages.never);

/**
 * Returns a result for each expectation. An expectation applies to one moment (`at`), to the time after `fromMs`, or to
 * the whole run. `unavailable` is the fraction of Regions without a leader over time.
 */
export function expectationResults(
  ending: Ending,
  unavailable: readonly SharePoint[],
  writesResult?: Unrendered<WrittenResult>,
): Unrendered<ExpectationResult>[] {
  const { script } = ending;
  return script.expectations.map((expectation) => {
    const { text, line, metric, comparison, value, at, fromMs = 0 } = expectation;
    // The title spells out `rto` because the word is ambiguous: it means "time without a leader" in a scenario, but the
    // application's downtime in a plan.
    const title =
      metric === 'rto'
        ? localized((language) => text.replace(metric, translate(messages.leaderless, language)))
        : text;
    if ((typeof at === 'number' ? at : fromMs) > (script.untilMs ?? never))
      return { text, title, got: notSimulatedText, ok: false, line };
    const holds = (got: number) =>
      satisfyingSigns[comparison].includes(Math.abs(got - value) < 1e-9 ? 0 : Math.sign(got - value));
    // The values are sorted worst first.
    const values = valuesOf(ending, expectation, unavailable, writesResult).sort((a, b) =>
      comparison.startsWith('>') ? a - b : b - a,
    );
    const worst = values.find((got) => !holds(got)) ?? values[0] ?? 0;
    const print =
      printers[metric] ??
      (metric === 'rto' || metric === 'downtime' || metric.endsWith('Ms') ? printDuration : printShare);
    return { text, title, got: worst === never ? neverText : print(worst), ok: holds(worst), line };
  });
}

/** Returns a headline for the first expectation that is not met. `results` has one entry for each expectation. */
export function missedHeadline(
  { script }: Ending,
  results: readonly Unrendered<ExpectationResult>[],
  hasOnlySlowDisks: boolean,
): Message | undefined {
  const index = results.findIndex(({ ok }) => !ok);
  const [result, expectation] = [results[index], script.expectations[index]];
  if (result === undefined || expectation === undefined) return undefined;
  const { got, title } = result;
  const { metric, text } = expectation;
  const [finite, endless] =
    metric === 'downtime' && hasOnlySlowDisks
      ? [messages.slow, messages.staysSlow]
      : [messageByMetric[metric], neverMessageByMetric[metric]];
  const template = got === notSimulatedText ? messages.early : got === neverText ? endless : finite;
  if (template === undefined) return message(messages.unmet, { text: title, got });
  const expectedText = template === messages.early ? title : text.replace(`${metric} `, '');
  return message(messages.missed, { happened: message(template, { got }), text: expectedText });
}

/**
 * Returns all values for which the expectation must hold. A metric that changes over time is judged at its peak if
 * the expectation names no time.
 */
function valuesOf(
  { stage, probes, horizonMs }: Ending,
  expectation: ScriptExpectation,
  unavailable: readonly SharePoint[],
  writesResult: Unrendered<WrittenResult> | undefined,
): number[] {
  const { metric, percentile = 100, at, fromMs } = expectation;
  const repairOutcome = stage.ledger.outcome();
  if (metric === 'rto')
    return [
      gapQuantileMs(
        stage.gaps.all.filter((gap) => gap.fromMs >= (fromMs ?? 0)),
        percentile / 100,
      ),
    ];
  if (metric === 'downtime') return [clientOf(stage, fromMs).longestMs ?? never];
  if (metric === 'repair.bytes') return [repairOutcome.bytes];
  if (metric === 'repair.startsMs') return [repairOutcome.startsMs ?? never];
  if (metric === 'repair.endsMs')
    return [stage.ledger.missingShare > 0 ? never : (repairOutcome.endsMs ?? 0)];
  const { writes, series = [] } = writesResult ?? {};
  if (metric === 'accepted') return [writes?.offeredBytes ? writes.acceptedBytes / writes.offeredBytes : 1];
  if (metric === 'writes.lowSpaceMs') return [writes?.lowSpaceMs ?? never];
  if (metric === 'writes.fullMs') return [writes?.fullMs ?? never];
  // The curve of the metric over time. A point's `share` holds the value, even if it is not a fraction. `probes` has
  // the curves of `lost`, `degraded` and `usedShare`, which were recorded during the simulation.
  const points =
    metric === 'written' || metric === 'hottest' || metric === 'regions'
      ? series.map((point) => ({ tMs: point.tMs, share: point[metric] }))
      : metric === 'unavailable'
        ? unavailable
        : probes.curveOf(expectation);
  if (at !== undefined) return [shareAt(points, at === 'end' ? horizonMs : at)];
  if (fromMs === undefined) return [points.reduce((peak, { share }) => Math.max(peak, share), 0)];
  return [
    shareAt(points, fromMs),
    ...points.filter(({ tMs }) => tMs > fromMs && tMs <= horizonMs).map(({ share }) => share),
  ];
}
