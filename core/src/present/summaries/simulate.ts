/**
 * Builds the summary of the `simulate` command. Its figures are the downtime, the data lost, the repair, and either the
 * state of TiFlash or the peak load.
 */

import { assumedDataNote } from '../../answers/conditions/assumed-data';
import { formatIn, type Language, render, type Template, tr, translate } from '../../base/messages/message';
import { joinList, punctuation } from '../../base/messages/punctuation';
import { printBytes, printDuration, printShare } from '../../base/units/print';
import { markOf } from '../../model/results/outcome';
import type { SimulateResult } from '../../model/results/results';
import { hasOnlySlowDisks, usualDowntimeMs } from '../../model/results/simulation/downtime';
import { lastingErrors } from '../../model/results/simulation/lasting';
import type { WritesResult } from '../../model/results/simulation/writes-result';
import { legacySummaryOf } from '../legacy';
import type { Summary, SummaryFigure, Value } from '../summary';
import { blockedRepair } from './blocked-repair';
import { repairPriceNotes, type SummaryOptions } from './parts';
import { repairBlock, shareWithoutQuorumAtEnd } from './simulate/block-reason';
import { fullestDiskNote, loadValue } from './simulate/load';
import { cutExplanation, failedDomains, failingNote, networkNotes } from './simulate/network';
import { stepsWithCommands } from './simulate/next';
import { tiflashValue } from './simulate/tiflash';
import { simulationTitle } from './simulate/title';
import { expectationValues, simulateSections } from './simulate-sections';
import { writeFigures } from './simulate-writes';

const messages = {
  downtime: tr('Downtime'),
  slowWrites: tr('Slow writes'),
  none: tr('none'),
  unknown: tr('unknown'),
  endless: tr('until you act'),
  waiting: tr('{share} of the requests wait'),
  disturbed: tr('{share} of the requests wait or fail'),
  allWaiting: tr('all requests wait if PD’s leader is hit'),
  allDisturbed: tr('all requests wait or fail if PD’s leader is hit'),
  atMost: tr('at most {time}'),
  usually: tr('usually {time}'),
  upTo: tr('up to {time}'),
  goal: tr('goal {time}'),
  ifUp: tr('{time} if the failure spares {roles}'),
  throughProxy: tr('through TiProxy; for direct connections to TiDB: {time}'),
  mistake: tr('The cause is at {place}: {finding}'),
  dataLost: tr('Data lost'),
  regions: tr('{share} of the Regions'),
  noCopy: tr('no replica is left'),
  noQuorum: tr('recent writes are at risk if the stores never return'),
  lastWrites: tr('the replicas that are left may lack the last writes'),
  possible: tr('possible'),
  forced: tr('{share} of the Regions may lack confirmed writes'),
  noneExpected: tr('none expected'),
  inSync: tr('the sites were in sync; check DR_STATE'),
  repair: tr('Repair'),
  notNeeded: tr('not needed'),
  earlier: tr('needed only for a store that was down or leaving before'),
  notStarted: tr('not started'),
  within: tr('within the {time} simulated'),
  partial: tr('impossible for the offline data'),
  running: tr('not done'),
  together: tr('{share} of the Regions then have two replicas on one machine'),
  pending: tr('replicas rebuilt after {time}, but failover Pods stay Pending'),
  displaced: tr('ends after {time} only if all Pods return to their zones'),
  guessedZones: tr('The figures above rest on guessed zones, and may be far off.'),
  doneAfter: tr('done after {time}'),
  copied: tr('copies {bytes}, starting after {time}'),
  operations: tr('Operations'),
  refused: tr('refused'),
  moved: tr('moves {bytes}'),
  load: tr('Peak load'),
  tiflash: tr('TiFlash'),
  unplaced: tr('The location of {roles} is unknown. If the failure hits them too, the service may stop.'),
  met: tr('{met} of {count} expectations are met.'),
};

/** The maximum number of notes on expectations. A collapsed section lists all expectations. */
const maxExpectationNotes = 4;
const maxFigures = 4;

/** These operations are left out of the "Operations" figure, because the figures about writes report them. */
const dataOperations: readonly string[] = ['write', 'delete', 'drop', 'split'];

/** Returns the summary of a simulation, with up to four figures. All times count from the first event. */
export function simulateSummary(result: SimulateResult, options: SummaryOptions): Summary {
  const { language } = options;
  const format = formatIn(language);
  // `failure` is empty if nothing fails.
  const { cluster, scenario, failure, writes, outage } = result;
  const figure = (label: Template, value: Value): SummaryFigure => ({ label: format(label), ...value });
  const repair = repairValue(result, language);
  const showsOperations = result.operations.length > 0 && (repair === undefined || failure === '');
  const tiflash = failure === '' ? undefined : tiflashValue(result, language);
  const load = loadValue(result, language);
  const allFigures =
    writes !== undefined
      ? figuresWithWrites(result, writes, language)
      : [
          figure(downtimeLabel(result), downtimeValue(result, language)),
          figure(messages.dataLost, lossValue(result, language)),
          showsOperations
            ? figure(messages.operations, operationsValue(result, language))
            : figure(messages.repair, repair ?? valueWithoutRepair(result, language)),
          ...(tiflash ? [figure(messages.tiflash, tiflash)] : []),
          ...(!tiflash || load.status ? [figure(messages.load, load)] : []),
        ];
  // Only four figures are shown, and the others become notes. Figures with a status have priority.
  const overflowFigures = [
    ...allFigures.filter(({ status }) => status),
    ...allFigures.filter(({ status }) => !status),
  ].slice(maxFigures);
  const { colon } = punctuation(language);
  const isOutageInHeadline = result.outcome.decidedBy === outage?.what && result.outcome.status === 'failed';
  // Errors that the mistake explains need no warning of their own.
  const { errors: _, ...withoutErrors } = result;
  return legacySummaryOf(result.mistake?.errorsLeft === 0 ? withoutErrors : result, options, {
    subject: [cluster, scenario ?? simulationTitle(result, language)],
    figures: allFigures.filter((candidate) => !overflowFigures.includes(candidate)),
    notes: [
      ...mistakeNotes(result, language),
      ...networkNotes(result, language),
      ...repairPriceNotes(result),
      ...(result.remarks ?? []).map((text) => ({ text })),
      ...(writes?.growth ? [{ text: writes.growth.sentence }] : []),
      ...(writes?.notes ?? []).map((text) => ({ text })),
      ...(result.tiflash?.notes ?? []).map((text) => ({ text })),
      ...(result.companions ?? []).map(({ sentence }) => ({ text: sentence })),
      ...notesOf(result, language),
      ...overflowFigures.map(({ label, ...value }) => ({ ...value, text: label + colon + value.text })),
    ],
    next: stepsWithCommands(result, options),
    explanation: isOutageInHeadline ? outage?.sentence : cutExplanation(result),
    isUrgent: true,
    sections: simulateSections(result, language),
  });
}

function mistakeNotes({ mistake }: SimulateResult, language: Language): Value[] {
  if (mistake === undefined) return [];
  const { path, line, message: finding } = mistake;
  const text = formatIn(language)(messages.mistake, { place: `${path}:${line + 1}`, finding });
  return [{ text, source: { path, line }, isEssential: true }];
}

/** Returns the non-empty figures of a simulation with writes, the most important first. */
function figuresWithWrites(
  result: SimulateResult,
  writes: WritesResult,
  language: Language,
): SummaryFigure[] {
  const { accepted, hottest, disk, regions, catchUp } = writeFigures(result, writes, language);
  const figure = (label: Template, value: Value | undefined) =>
    value && { label: translate(label, language), ...value };
  const operations = result.operations.filter(({ what }) => !dataOperations.includes(what));
  const hasFailure = result.failure !== '';
  const loss = lossValue(result, language);
  // TiKV's disk space has a figure of its own, so it is left out of the load.
  const tikvScopes = new Set([
    'tikv',
    ...result.stores.flatMap(({ role, address }) => (role === 'tikv' ? address : [])),
  ]);
  const loads = result.load.filter(
    ({ scope, resource }) => resource !== 'disk-space' || !tikvScopes.has(scope),
  );
  const load = loads.length === 0 ? undefined : loadValue({ ...result, load: loads }, language);
  const isDisturbed = hasFailure || operations.length > 0;
  // A full disk (`fullMs` is set) refuses only writes, and may do so intermittently. That shows in the figure for
  // accepted writes, and does not count as downtime.
  const hasDowntime = hasFailure || (isDisturbed && writes.fullMs === null);
  return [
    figure(downtimeLabel(result), hasDowntime ? downtimeValue(result, language) : undefined),
    figure(messages.dataLost, loss.status || result.recovery ? loss : undefined),
    // The disk figure comes early if the result reports the data's growth, and otherwise near the end.
    writes.growth && disk,
    accepted,
    figure(messages.repair, hasFailure ? repairValue(result, language) : undefined),
    figure(
      messages.operations,
      operations.length > 0 ? operationsValue({ ...result, operations }, language) : undefined,
    ),
    catchUp,
    figure(messages.load, isDisturbed || load?.status ? load : undefined),
    hottest,
    writes.growth ? undefined : disk,
    regions,
  ].filter((candidate) => candidate !== undefined);
}

function downtimeLabel(result: SimulateResult): Template {
  return hasOnlySlowDisks(result) ? messages.slowWrites : messages.downtime;
}

/** Returns the downtime as the application sees it, which is what `objectives.rto` limits. */
function downtimeValue(result: SimulateResult, language: Language): Value {
  const { client, verdict, unplaced: unlocatedRoles, outage } = result;
  const format = formatIn(language);
  const { recoveredMs, longestMs, errors } = client;
  const time = (ms: number) => ({ time: printDuration(ms) });
  const formatShare = (template: Template, share: number) => format(template, { share: printShare(share) });
  const isSlow = hasOnlySlowDisks(result);
  // The clients count as recovered while a tiny share of the requests fails, but that data stays offline.
  if (recoveredMs === null || longestMs === null || shareWithoutQuorumAtEnd(result) > 0)
    return {
      text: format(messages.endless),
      status: result.cut?.status === 'unknown' && result.outcome.status !== 'failed' ? 'unknown' : 'failed',
      note: isSlow ? formatShare(messages.waiting, errors.at(-1)?.share ?? 0) : failingNote(result, language),
    };
  const goal = verdict.objectives.find(({ name }) => name === 'rto');
  const isSingleInterruption = usualDowntimeMs(result) !== undefined;
  const typicalTime = printDuration(recoveredMs.mid);
  // Show the typical downtime of a single interruption, as the report's chart does. If the goal is missed, show the
  // longest downtime, as the headline does.
  const showsTypicalTime = isSingleInterruption && goal?.ok !== false;
  const text =
    longestMs === 0
      ? format(messages.none)
      : showsTypicalTime
        ? render(typicalTime, language)
        : format(messages.upTo, time(longestMs));
  const { withoutProxyMs = 0 } = result;
  if (withoutProxyMs === null || withoutProxyMs > longestMs)
    return {
      text:
        withoutProxyMs === null ? format(messages.endless) : render(printDuration(withoutProxyMs), language),
      status: goal?.ok === false || outage ? 'failed' : 'warning',
      note: format(messages.throughProxy, {
        time: unlocatedRoles.length > 0 ? format(messages.unknown) : text,
      }),
    };
  if (unlocatedRoles.length > 0) {
    const roles = joinList(unlocatedRoles, language);
    return {
      text: format(messages.unknown),
      status: 'unknown',
      note: format(messages.ifUp, { time: text, roles }),
    };
  }
  const lastingDisturbance = lastingErrors(errors);
  const peak = lastingDisturbance?.share ?? errors.reduce((most, { share }) => Math.max(most, share), 0);
  // If PD members fail and PD's leader is unknown, the leader is assumed to be among them (`isPdLeaderAssumed`).
  const [waiting, disturbed] =
    client.isPdLeaderAssumed && lastingDisturbance === undefined
      ? [messages.allWaiting, messages.allDisturbed]
      : [messages.waiting, messages.disturbed];
  const notes = [
    ...(longestMs > 0 ? [formatShare(client.isWaiting || isSlow ? waiting : disturbed, peak)] : []),
    ...(isSingleInterruption && typicalTime.text !== printDuration(longestMs).text && longestMs > 0
      ? [
          showsTypicalTime
            ? format(messages.atMost, time(longestMs))
            : format(messages.usually, { time: typicalTime }),
        ]
      : []),
    ...(goal === undefined ? [] : [format(messages.goal, { time: goal.wanted })]),
  ];
  const note = notes.join(punctuation(language).semicolon) || undefined;
  return { text, note, status: goal?.ok === false || outage ? 'failed' : undefined };
}

function lossValue(result: SimulateResult, language: Language): Value {
  const format = formatIn(language);
  const share = (value: number) => ({ share: printShare(value) });
  if (result.lost > 0)
    return {
      text: format(messages.regions, share(result.lost)),
      status: 'failed',
      note: format(messages.noCopy),
    };
  const shareWithoutQuorum = shareWithoutQuorumAtEnd(result);
  const forciblyRecoveredShare = result.recovery?.forced ?? 0;
  if (
    shareWithoutQuorum + forciblyRecoveredShare > 0 &&
    result.drAutoSync?.primaryLost?.mayLoseWrites === false
  )
    return { text: format(messages.noneExpected), status: 'warning', note: format(messages.inSync) };
  if (forciblyRecoveredShare > 0)
    return {
      text: format(messages.possible),
      status: 'warning',
      note: format(messages.forced, share(forciblyRecoveredShare)),
    };
  if (result.outage?.needsRecovery)
    return { text: format(messages.possible), status: 'warning', note: format(messages.lastWrites) };
  return shareWithoutQuorum > 0
    ? { text: format(messages.none), note: format(messages.noQuorum) }
    : { text: format(messages.none) };
}

/**
 * Returns the repair figure for a failure that needs no repair. The figure says so if a store needs repair anyway,
 * because it was already down or leaving.
 */
function valueWithoutRepair(result: SimulateResult, language: Language): Value {
  const status = markOf(result, 'repair');
  return { text: formatIn(language)(status === undefined ? messages.notNeeded : messages.earlier), status };
}

/** Returns the repair figure, or undefined if no copy had to be made. */
function repairValue(result: SimulateResult, language: Language): Value | undefined {
  const format = formatIn(language);
  const { repair, healsMs, horizonMs, curve } = result;
  const time = (ms: number) => ({ time: printDuration(ms) });
  const status = markOf(result, 'repair');
  const blockage = repairBlock(result);
  if (blockage !== undefined) {
    const { block, why, isOfTiflash } = blockage;
    const isPartial = block === 'impossible' && repair?.bytes && shareWithoutQuorumAtEnd(result) > 0;
    const text = isPartial
      ? format(messages.partial)
      : blockedRepair(block, failedDomains(result), language, isOfTiflash);
    return {
      text,
      status: block === 'impossible' && result.outcome.status === 'failed' ? 'failed' : status,
      note: format(why),
    };
  }
  if (repair === null) return undefined;
  const unfinished = (text: Template): Value => ({
    text: format(text),
    status,
    note: format(messages.within, time(horizonMs)),
  });
  if (repair.startsMs === null)
    return (curve.at(-1)?.underReplicated ?? 0) > 0 && healsMs === undefined
      ? unfinished(messages.notStarted)
      : undefined;
  if (repair.endsMs === null) return unfinished(messages.running);
  return {
    text: format(messages[repair.pods ?? 'doneAfter'], time(repair.endsMs)),
    status,
    note: [
      result.timeAssumes,
      repair.together > 0
        ? format(messages.together, { share: printShare(repair.together) })
        : format(messages.copied, { bytes: printBytes(repair.bytes), ...time(repair.startsMs) }),
    ]
      .filter(Boolean)
      .join(punctuation(language).semicolon),
  };
}

function operationsValue({ operations, timeAssumes }: SimulateResult, language: Language): Value {
  const format = formatIn(language);
  const unfinished = operations.find(({ endsMs }) => endsMs === null);
  if (unfinished !== undefined)
    return {
      text: format(unfinished.startsMs === null ? messages.refused : messages.running),
      status: 'failed',
    };
  const endsMs = operations.reduce((last, operation) => Math.max(last, operation.endsMs ?? 0), 0);
  const bytes = operations.reduce((sum, operation) => sum + operation.bytes, 0);
  return {
    text: format(messages.doneAfter, { time: printDuration(endsMs) }),
    note: bytes > 0 ? (timeAssumes ?? format(messages.moved, { bytes: printBytes(bytes) })) : undefined,
  };
}

function notesOf(result: SimulateResult, language: Language): Value[] {
  const format = formatIn(language);
  const { unplaced: unlocatedRoles, operations, expect, timeAssumes, verdict } = result;
  const roles = joinList(unlocatedRoles, language);
  const expectations = expectationValues(result, language);
  const unmet = expectations.filter(({ status }) => status === 'failed');
  const counts = { met: expect.length - unmet.length, count: expect.length };
  return [
    ...(result.now?.lacksZones ? [{ text: format(messages.guessedZones) }] : []),
    ...(roles === ''
      ? []
      : [{ text: format(messages.unplaced, { roles }), status: 'unknown' as const, isCaveat: true }]),
    ...(verdict.cause === undefined ? [] : [{ text: verdict.cause, status: 'warning' as const }]),
    ...operations
      .flatMap(({ subject, blockedBy }) =>
        blockedBy === null ? [] : [subject + punctuation(language).colon + blockedBy],
      )
      .slice(0, 1)
      .map((text) => ({ text })),
    ...(expect.length <= maxExpectationNotes
      ? expectations
      : [{ text: format(messages.met, counts) }, ...unmet.slice(0, maxExpectationNotes - 1)]),
    ...fullestDiskNote(result, language),
    ...(timeAssumes ? [{ text: render(assumedDataNote(timeAssumes), language), isCaveat: true }] : []),
  ];
}
