/** Builds the figures of a simulation in which data is written. */

import {
  formatIn,
  type Language,
  render,
  type Template,
  tr,
  trAs,
  translate,
} from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import { printBytes, printDuration, printNumber, printShare } from '../../base/units/print';
import type { SimulateResult } from '../../model/results/results';
import { hasKnownDisks } from '../../model/results/simulation/disk-fill';
import type { SeriesPoint, WriteLimit, WritesResult } from '../../model/results/simulation/writes-result';
import type { SummaryFigure, Value } from '../summary';

const messages = {
  accepted: tr('Writes accepted'),
  allAccepted: tr('{offered}, at up to {rate}/s'),
  rate: tr('at up to {rate}/s'),
  partlyAccepted: tr('{accepted} of {offered}'),
  hottest: tr('Hottest store'),
  leads: tr('{share} of the writes'),
  hotTable: tr('table {table}, last on {store}'),
  even: tr('an even share is {share}'),
  disk: tr('Fullest disk'),
  full: tr('full in {time}'),
  low: tr('low on space in {time}'),
  lowNow: tr('low on space from the start'),
  used: tr('{change} on all TiKV'),
  unknown: tr('unknown'),
  noDisks: tr('set workload.data and the disks in the plan file'),
  regions: trAs('column', 'Regions'),
  changes: tr('splits: {splits}, merges: {merges}'),
  catchUp: tr('Catch-up'),
  doneAfter: tr('done after {time}'),
  caughtUp: tr('Regions by Raft log: {byLog}, by snapshot: {bySnapshot}'),
};

const limitTexts: Readonly<Record<WriteLimit, Template>> = {
  'hot-region': tr('limited by a hot Region'),
  'disk-bandwidth': tr('limited by disk bandwidth'),
  cpu: tr('limited by CPU'),
  network: tr('limited by the network'),
  timestamps: tr('limited by PD’s timestamps'),
  'disk-space': tr('limited by disk space'),
  unavailable: tr('the rest came during downtime'),
};

type FigureName = 'accepted' | 'hottest' | 'disk' | 'regions' | 'catchUp';

/** Returns the figures about writes. A figure with nothing to report is undefined. */
export function writeFigures(
  result: SimulateResult,
  writes: WritesResult,
  language: Language,
): Record<FigureName, SummaryFigure | undefined> {
  const figure = (name: FigureName, value: Value | undefined) =>
    value && { label: translate(messages[name], language), ...value };
  const hasWrites = writes.offeredBytes > 0;
  return {
    accepted: figure('accepted', hasWrites ? acceptedValue(result, writes, language) : undefined),
    hottest: figure('hottest', hasWrites ? hottestValue(result, writes, language) : undefined),
    disk: figure('disk', diskValue(result, writes, language)),
    regions: figure('regions', regionsValue(result, language)),
    catchUp: figure('catchUp', catchUpValue(result, language)),
  };
}

function acceptedValue({ series = [] }: SimulateResult, writes: WritesResult, language: Language): Value {
  const format = formatIn(language);
  const { offeredBytes, acceptedBytes, limit } = writes;
  const bytes = { offered: printBytes(offeredBytes), accepted: printBytes(acceptedBytes) };
  if (limit === null) {
    // Nothing limited the writes. `written` is the rate in bytes per second at one point in time.
    const rate = printBytes(Math.max(0, ...series.map(({ written }) => written)));
    // If the writes only simulate the plan's growth (`writes.growth`), omit the total of the written bytes. Readers
    // would mistake that total for the growth, although most writes only replace rows.
    const note = format(writes.growth ? messages.rate : messages.allAccepted, { ...bytes, rate });
    return { text: render(printShare(1), language), note };
  }
  return {
    text: render(printShare(acceptedBytes / offeredBytes), language),
    // Writes lost to downtime get no mark here, because downtime has its own figure and its own goal.
    status: limit === 'unavailable' ? undefined : limit === 'disk-space' ? 'failed' : 'warning',
    note:
      format(messages.partlyAccepted, bytes) + punctuation(language).semicolon + format(limitTexts[limit]),
  };
}

/**
 * Returns the share of the writes whose leader is on the busiest store. The share is averaged over time and weighted
 * by bytes, so that a short peak does not dominate.
 */
function hottestValue(
  { series = [], stores }: SimulateResult,
  { hot }: WritesResult,
  language: Language,
): Value | undefined {
  const format = formatIn(language);
  let [hottestStoreBytes, totalBytes] = [0, 0];
  for (const [index, { tMs, written, hottest: hottestShare }] of series.entries()) {
    const intervalBytes = written * ((series[index + 1]?.tMs ?? tMs) - tMs);
    hottestStoreBytes += intervalBytes * hottestShare;
    totalBytes += intervalBytes;
  }
  if (totalBytes === 0) return undefined;
  const text = format(messages.leads, { share: printShare(hottestStoreBytes / totalBytes) });
  if (hot !== null) return { text, status: 'warning', note: format(messages.hotTable, hot) };
  const liveStoreCount = stores.filter(({ role, after }) => role === 'tikv' && after.state === 'Up').length;
  return {
    text,
    note: liveStoreCount === 0 ? undefined : format(messages.even, { share: printShare(1 / liveStoreCount) }),
  };
}

/** Returns the figure of the fullest disk: when it is full or low on space, or else how its fill changes. */
function diskValue(
  result: SimulateResult,
  { lowSpaceMs, fullMs, growth, keptLog }: WritesResult,
  language: Language,
): Value {
  const format = formatIn(language);
  if (!hasKnownDisks(result)) return { text: format(messages.unknown), note: format(messages.noDisks) };
  const timeArgument = (ms: number) => ({ time: printDuration(ms) });
  // A kept Raft log is freed again, so the first and the last fill would hide it.
  const peak = keptLog && peakOf(result);
  const fillChange = printFirstAndLast(result, ({ fullest }) => render(printShare(fullest), language), peak);
  const lowSpaceText =
    lowSpaceMs === null
      ? undefined
      : format(lowSpaceMs === 0 ? messages.lowNow : messages.low, timeArgument(lowSpaceMs));
  if (fullMs !== null)
    return { text: format(messages.full, timeArgument(fullMs)), status: 'failed', note: lowSpaceText };
  if (lowSpaceText !== undefined && growth)
    return { text: fillChange, status: 'warning', note: lowSpaceText };
  if (lowSpaceText !== undefined) return { text: lowSpaceText, status: 'warning', note: fillChange };
  const usedChange = printFirstAndLast(result, ({ usedBytes }) => printBytes(usedBytes));
  return { text: fillChange, note: format(messages.used, { change: usedChange }) };
}

function regionsValue(result: SimulateResult, language: Language): Value | undefined {
  const [splits, merges] = [Math.round(result.splits ?? 0), Math.round(result.merges ?? 0)];
  if (splits + merges === 0) return undefined;
  return {
    text: printFirstAndLast(result, ({ regions }) => printNumber(Math.round(regions))),
    note: formatIn(language)(messages.changes, { splits: printNumber(splits), merges: printNumber(merges) }),
  };
}

/** Returns how the stores that came back caught up on the writes that they had missed. */
function catchUpValue({ stores }: SimulateResult, language: Language): Value | undefined {
  const format = formatIn(language);
  const catchUps = stores.flatMap(({ catchUp }) => catchUp ?? []);
  const sum = (key: 'byLog' | 'bySnapshot') =>
    Math.round(catchUps.reduce((total, catchUp) => total + catchUp[key], 0));
  const counts = { byLog: sum('byLog'), bySnapshot: sum('bySnapshot') };
  if (counts.byLog + counts.bySnapshot === 0) return undefined;
  const time = printDuration(Math.max(...catchUps.map(({ endsMs }) => endsMs)));
  return { text: format(messages.doneAfter, { time }), note: format(messages.caughtUp, counts) };
}

/** Returns the point with the fullest disk, if that disk is at least one percentage point fuller than at the end. */
function peakOf({ series = [] }: SimulateResult): SeriesPoint | undefined {
  const [peak] = series.toSorted((a, b) => b.fullest - a.fullest);
  return peak && peak.fullest >= (series.at(-1)?.fullest ?? 0) + 0.01 ? peak : undefined;
}

/** Formats the series' first and last point as `a → b`, with `peak` between them. A value is not repeated in a row. */
function printFirstAndLast(
  { series = [] }: SimulateResult,
  print: (point: SeriesPoint) => string,
  peak?: SeriesPoint,
): string {
  const texts = [...series.slice(0, 1), ...(peak ? [peak] : []), ...series.slice(-1)].map(print);
  return texts.filter((text, index) => text !== texts[index - 1]).join(' → ');
}
