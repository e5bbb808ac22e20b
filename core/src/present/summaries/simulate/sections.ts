/**
 * Builds the folded sections of the `simulate` command: expectations, events, operations, stores, load, and the low and
 * high estimates of the repair.
 */

import { formatIn, type Language, render, tr, translate } from '../../../base/messages/message';
import { punctuation } from '../../../base/messages/punctuation';
import { printBytes, printDuration, printShare } from '../../../base/units/print';
import { markOf } from '../../../model/results/outcome';
import { loadName } from '../../../model/results/overload';
import { resourceNames } from '../../../model/results/resource';
import type { SimulateResult } from '../../../model/results/results';
import { diskFill, isInS3 } from '../../../model/results/simulation/disk-fill';
import { hasOnlySlowDisks } from '../../../model/results/simulation/downtime';
import { eventSentence } from '../../../model/results/simulation/event';
import type { SimulatedStore } from '../../../model/results/simulation/store-result';
import type { Cell, Section, Value } from '../../summary';
import { detailSection, leftColumn, markedValue, rightColumn } from '../parts';

const messages = {
  expectations: tr('Expectations and objectives'),
  got: tr('{text}: got {got}'),
  lostWrites: tr('lost writes <= {wanted} (objectives.{name}): got {got}'),
  objective: tr('downtime <= {wanted} (objectives.{name}): got {got}'),
  slowWrites: tr('slow writes <= {wanted} (objectives.{name}): got {got}'),
  events: tr('Events'),
  time: tr('Time'),
  event: tr('What happens'),
  operations: tr('Operations'),
  operation: tr('Operation'),
  takes: tr('Takes'),
  moves: tr('Moves'),
  limit: tr('Limited by'),
  neverStarts: tr('does not start'),
  neverEnds: tr('does not end'),
  someLeaders: tr('{count} leaders'),
  stores: tr('Stores'),
  store: tr('Store'),
  state: tr('State'),
  leaders: tr('Leaders'),
  peers: tr('Peers'),
  used: tr('Used'),
  fill: tr('Disk usage'),
  low: tr('Low on space after'),
  load: tr('Load'),
  resource: tr('Resource'),
  before: tr('Before'),
  peak: tr('Peak'),
  range: tr('The repair with less and with more data'),
  rebuilt: tr('PD moves {bytes} and is done after {time}.'),
  rebuilding: tr('PD moves {bytes} and is not done within the simulated time.'),
  seed: tr('Times count from the first event. The seed is {seed}, and the same seed gives the same result.'),
};

/** In a simulation with writes, times of 72 hours or more are shown as durations in days, not as clock times. */
const maxClockMs = 72 * 3_600_000;

/** Returns a value such as `✓ downtime < 1 min: got 39 s` for each expectation, in the order of the scenario. */
function expectationValues({ expect, scenario }: SimulateResult, language: Language): Value[] {
  const format = formatIn(language);
  return expect.map(({ title, got, ok, line }) => ({
    ...markedValue(ok ? 'ok' : 'failed', format(messages.got, { text: title, got })),
    source: sourceOf(scenario, line),
  }));
}

function sourceOf(path: string | undefined, line: number | undefined): Value['source'] {
  return path === undefined || line === undefined ? undefined : { path, line };
}

export function simulateSections(result: SimulateResult, language: Language): Section[] {
  const format = formatIn(language);
  const { verdict, events, stores, load, scenario, seed } = result;
  const rto = hasOnlySlowDisks(result) ? messages.slowWrites : messages.objective;
  const objectives = verdict.objectives.map(({ ok, ...args }) =>
    markedValue(ok ? 'ok' : 'failed', format(args.name === 'rpo' ? messages.lostWrites : rto, args)),
  );
  const printEventTime = (ms: number) =>
    scenario === undefined || (result.writes !== undefined && ms >= maxClockMs)
      ? printDuration(ms)
      : clockTime(ms);
  const storeHeadings = [messages.leaders, messages.peers, messages.used, messages.fill, messages.low];
  return [
    detailSection(
      verdict.sentence + punctuation(language).sentence + format(messages.seed, { seed }),
      format,
    ),
    {
      id: 'expectations',
      title: format(messages.expectations),
      items: [...expectationValues(result, language), ...objectives],
    },
    {
      id: 'events',
      title: format(messages.events),
      table: {
        columns: [rightColumn(format(messages.time)), leftColumn(format(messages.event))],
        rows: events.map(({ tMs, name, what, line }) => [
          printEventTime(tMs),
          { text: eventSentence({ name, what }), source: sourceOf(scenario, line) },
        ]),
      },
    },
    operationSection(result, language),
    {
      id: 'stores',
      title: format(messages.stores),
      table: {
        columns: [
          leftColumn(format(messages.store)),
          leftColumn(format(messages.state)),
          ...storeHeadings.map((heading) => rightColumn(format(heading))),
        ],
        rows: stores.map((store) => storeRow(store, language)),
      },
    },
    {
      id: 'load',
      title: format(messages.load),
      table: {
        columns: [
          leftColumn(format(messages.resource)),
          rightColumn(format(messages.before)),
          rightColumn(format(messages.peak)),
        ],
        rows: load.map(({ resource, before, peak, ...name }) => [
          `${render(loadName(name), language)} ${translate(resourceNames[resource], language)}`,
          render(printShare(before), language),
          { text: render(printShare(peak), language), status: peak > 1 ? markOf(result, 'load') : undefined },
        ]),
      },
    },
    { id: 'range', title: format(messages.range), items: repairRangeSentences(result, language) },
  ];
}

function operationSection({ operations }: SimulateResult, language: Language): Section {
  const format = formatIn(language);
  const headings = [messages.operation, messages.takes, messages.moves, messages.limit];
  return {
    id: 'operations',
    title: format(messages.operations),
    table: {
      columns: headings.map((heading) => leftColumn(format(heading))),
      rows: operations.map(({ what, subject, startsMs, endsMs, bytes, leaders, blockedBy, bottleneck }) => [
        `${what} ${subject}`,
        startsMs === null || endsMs === null
          ? { text: format(startsMs === null ? messages.neverStarts : messages.neverEnds), status: 'failed' }
          : render(printDuration(endsMs - startsMs), language),
        bytes > 0
          ? printBytes(bytes)
          : leaders > 0
            ? format(messages.someLeaders, { count: Math.round(leaders) })
            : '',
        blockedBy ?? bottleneck ?? '',
      ]),
    },
  };
}

/** Formats a time as `5:00:18`, because seconds still matter late in a scenario. */
function clockTime(ms: number): string {
  const seconds = Math.round(ms / 1000);
  const twoDigits = (value: number) => String(Math.floor(value) % 60).padStart(2, '0');
  return `${Math.floor(seconds / 3600)}:${twoDigits(seconds / 60)}:${twoDigits(seconds)}`;
}

function storeRow(store: SimulatedStore, language: Language): Cell[] {
  const beforeAndAfter = (print: (moment: 'before' | 'after') => string) =>
    [...new Set([print('before'), print('after')])].join(' → ');
  return [
    store.address,
    { text: store.after.state, status: store.after.state === 'Up' ? undefined : 'failed' },
    beforeAndAfter((moment) => String(Math.round(store[moment].leaders))),
    beforeAndAfter((moment) => String(Math.round(store[moment].peers))),
    beforeAndAfter((moment) => printBytes(store[moment].usedBytes)),
    isInS3(store)
      ? 'S3'
      : store.isCapacityAssumed
        ? '?'
        : beforeAndAfter((moment) => render(printShare(diskFill(store, moment)), language)),
    store.fullAtMs === null
      ? ''
      : { text: render(printDuration(store.fullAtMs), language), status: 'warning' },
  ];
}

/** Returns a sentence on the repair for the low and for the high estimate of the amount of data. */
function repairRangeSentences({ repair }: SimulateResult, language: Language): string[] {
  if (repair?.range === undefined || repair.startsMs === null) return [];
  const { bytes, endsMs } = repair.range;
  return (['low', 'high'] as const).map((end) =>
    formatIn(language)(endsMs[end] === null ? messages.rebuilding : messages.rebuilt, {
      bytes: printBytes(bytes[end]),
      time: printDuration(endsMs[end] ?? 0),
    }),
  );
}
