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
import { hasKnownDisks } from '../../model/results/disk-fill';
import type { SimulateResult } from '../../model/results/results';
import type { SeriesPoint, WriteLimit, WritesResult } from '../../model/results/writes-result';
import type { SummaryFigure, Value } from '../summary';

const messages = {
  accepted: tr('Writes accepted'),
  all: tr('{offered}, at up to {rate}/s'),
  rate: tr('at up to {rate}/s'),
  part: tr('{accepted} of {offered}'),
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
  noDisks: tr('set workload.data and the disks in the plan'),
  regions: trAs('column', 'Regions'),
  changes: tr('splits: {splits}, merges: {merges}'),
  catchUp: tr('Catch-up'),
  doneAfter: tr('done after {time}'),
  caughtUp: tr('Regions by Raft log: {byLog}, by snapshot: {bySnapshot}'),
};

const limits: Readonly<Record<WriteLimit, Template>> = {
  'hot-region': tr('limited by a hot Region'),
  'disk-bandwidth': tr('limited by disk bandwidth'),
  cpu: tr('limited by CPU'),
  network: tr('limited by the network'),
  timestamps: tr('limited by PD’s timestamps'),
  'disk-space': tr('limited by disk space'),
  unavailable: tr('the rest came during downtime'),
};

type Name = 'accepted' | 'hottest' | 'disk' | 'regions' | 'catchUp';

/** Returns the figures about writes. A figure with nothing to report is undefined. */
export function writeFigures(
  result: SimulateResult,
  writes: WritesResult,
  language: Language,
): Record<Name, SummaryFigure | undefined> {
  const figure = (name: Name, value: Value | undefined) =>
    value && { label: translate(messages[name], language), ...value };
  const isWritten = writes.offeredBytes > 0;
  return {
    accepted: figure('accepted', isWritten ? acceptedValue(result, writes, language) : undefined),
    hottest: figure('hottest', isWritten ? hottestValue(result, writes, language) : undefined),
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
    const rate = printBytes(Math.max(0, ...series.map(({ written }) => written)));
    // Omit the total in a growth simulation. Most writes replace rows, so readers would mistake it for a huge growth.
    const note = format(writes.growth ? messages.rate : messages.all, { ...bytes, rate });
    return { text: render(printShare(1), language), note };
  }
  return {
    text: render(printShare(acceptedBytes / offeredBytes), language),
    // Downtime is not marked here, because it has its own figure and its own goal.
    status: limit === 'unavailable' ? undefined : limit === 'disk-space' ? 'failed' : 'warning',
    note: format(messages.part, bytes) + punctuation(language).semicolon + format(limits[limit]),
  };
}

/** Returns the hottest store's share of writes, weighted by bytes so that a short hot spell does not dominate. */
function hottestValue(
  { series = [], stores }: SimulateResult,
  { hot }: WritesResult,
  language: Language,
): Value | undefined {
  const format = formatIn(language);
  let [led, all] = [0, 0];
  for (const [at, { tMs, written, hottest }] of series.entries()) {
    const amount = written * ((series[at + 1]?.tMs ?? tMs) - tMs);
    led += amount * hottest;
    all += amount;
  }
  if (all === 0) return undefined;
  const text = format(messages.leads, { share: printShare(led / all) });
  if (hot !== null) return { text, status: 'warning', note: format(messages.hotTable, hot) };
  const count = stores.filter(({ role, after }) => role === 'tikv' && after.state === 'Up').length;
  return { text, note: count === 0 ? undefined : format(messages.even, { share: printShare(1 / count) }) };
}

function diskValue(
  result: SimulateResult,
  { lowSpaceMs, fullMs, growth }: WritesResult,
  language: Language,
): Value {
  const format = formatIn(language);
  if (!hasKnownDisks(result)) return { text: format(messages.unknown), note: format(messages.noDisks) };
  const time = (ms: number) => ({ time: printDuration(ms) });
  const fill = change(result, ({ fullest }) => render(printShare(fullest), language));
  const low =
    lowSpaceMs === null
      ? undefined
      : format(lowSpaceMs === 0 ? messages.lowNow : messages.low, time(lowSpaceMs));
  if (fullMs !== null) return { text: format(messages.full, time(fullMs)), status: 'failed', note: low };
  if (low !== undefined && growth) return { text: fill, status: 'warning', note: low };
  if (low !== undefined) return { text: low, status: 'warning', note: fill };
  const used = change(result, ({ usedBytes }) => printBytes(usedBytes));
  return { text: fill, note: format(messages.used, { change: used }) };
}

function regionsValue(result: SimulateResult, language: Language): Value | undefined {
  const [splits, merges] = [Math.round(result.splits ?? 0), Math.round(result.merges ?? 0)];
  if (splits + merges === 0) return undefined;
  return {
    text: change(result, ({ regions }) => printNumber(Math.round(regions))),
    note: formatIn(language)(messages.changes, { splits: printNumber(splits), merges: printNumber(merges) }),
  };
}

function catchUpValue({ stores }: SimulateResult, language: Language): Value | undefined {
  const format = formatIn(language);
  const all = stores.flatMap(({ catchUp }) => catchUp ?? []);
  const sum = (key: 'byLog' | 'bySnapshot') => Math.round(all.reduce((total, one) => total + one[key], 0));
  const counts = { byLog: sum('byLog'), bySnapshot: sum('bySnapshot') };
  if (counts.byLog + counts.bySnapshot === 0) return undefined;
  const time = printDuration(Math.max(...all.map(({ endsMs }) => endsMs)));
  return { text: format(messages.doneAfter, { time }), note: format(messages.caughtUp, counts) };
}

/** Formats the series' first and last point as `a → b`, or as one value if both print the same. */
function change({ series = [] }: SimulateResult, print: (point: SeriesPoint) => string): string {
  return [...new Set([...series.slice(0, 1), ...series.slice(-1)].map(print))].join(' → ');
}
