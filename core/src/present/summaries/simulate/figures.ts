/** Lists the figures of a simulation, the most important first. */

import { message, type Template, tr } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import { printDuration, printShare } from '../../../base/units/print';
import type { SimulateResult } from '../../../model/results/results';
import { hasOnlySlowDisks, usualDowntimeMs } from '../../../model/results/simulation/downtime';
import type { WritesResult } from '../../../model/results/simulation/writes-result';
import type { Statement } from '../../summary';
import { shareWithoutQuorumAtEnd } from './block-reason';
import { type FigureReading, figureOf, type SimulationFigure } from './figure';
import { loadFigure } from './load';
import { failingNote } from './network';
import { operationsFigure, repairFigure, unneededRepairFigure } from './repair';
import { tiflashFigure } from './tiflash';
import { writeFigures } from './writes';

const messages = {
  downtime: tr('Downtime'),
  slowWrites: tr('Slow writes'),
  none: tr('none'),
  unknown: tr('unknown'),
  endless: tr('until you act'),
  waiting: tr('{share} of the requests wait'),
  usual: tr('about {usual}, and at most {time}'),
  upTo: tr('up to {time}'),
  goal: tr('your goal is {time}'),
  ifUp: tr('{time} if the failure spares {roles}'),
  throughProxy: tr('through TiProxy, but {time} for direct connections to TiDB'),
  load: tr('Peak load'),
  dataLost: tr('Data lost'),
  regions: tr('{share} of the Regions'),
  ifGone: tr('if the disks are gone'),
  ifBack: tr('none, if the stores come back'),
  lastWrites: tr('possibly the last writes'),
  forced: tr('possibly the last writes in {share} of the Regions'),
  inSync: tr('none, if DR_STATE confirms that the sites were in sync'),
};

/** The short forms of the large figures. */
const few = {
  atMost: tr('at most {time}'),
  upTo: tr('at most'),
  ifUp: tr('if it spares {roles}'),
  direct: tr('through TiProxy'),
  setCores: tr('give the cores'),
  setLoad: tr('give QPS and cores'),
  ofRegions: tr('of the Regions'),
  majority: tr('TiKV keeps a majority'),
  ifBack: tr('if the stores come back'),
  lastWrites: tr('last writes'),
  possibly: tr('may be lost'),
  forced: tr('may be lost in {share} of the Regions'),
  inSync: tr('if the sites were in sync'),
};

/** The figures inside a line of text. A downtime that has failed needs none, because the headline says it. */
const clauses = {
  downtime: tr('{time} of downtime'),
  noDowntime: tr('no downtime'),
  slowWrites: tr('{time} of slow writes'),
  lost: tr('{share} of the data is lost'),
  noLoss: tr('no data lost'),
  ifBack: tr('no data lost if the stores return'),
  lastWrites: tr('the last writes may be lost'),
};

/** A verdict that depends on an unknown load names that as an assumption, so this figure waits for `--all`. */
function unknownLoad({ outcome }: SimulateResult): FigureReading {
  const rests = new Set(outcome.conditions.flatMap(({ rests }) => rests));
  const coreKeys = [...rests].filter((key) => /^hardware\.\w+\.cpu$/.test(key));
  return {
    text: message(messages.unknown),
    note: message(tr('the QPS or the cores are not given')),
    rank: 'detail',
    large: {
      value: message(messages.unknown),
      note: message(coreKeys.length > 0 ? few.setCores : few.setLoad),
      status: 'unknown',
      assumedKeys: coreKeys.length > 0 ? coreKeys : ['workload.qps'],
    },
  };
}

export const maxFigures = 4;

/** The figures about writes report these operations. */
const dataOperations: readonly string[] = ['write', 'delete', 'drop', 'split'];

/** Returns all figures in their usual order. */
export function simulateFigures(result: SimulateResult): SimulationFigure[] {
  const { writes } = result;
  return (writes ? figuresWithWrites(result, writes) : plainFigures(result)).flatMap((one) => one ?? []);
}

/** Returns all figures. Four of them earn a place on the first screen, and those with a mark come first. */
export function figureStatements(result: SimulateResult): Statement[] {
  const figures = simulateFigures(result).map(({ large: _, ...statement }) => statement);
  const shown = [
    ...figures.filter(({ status }) => status),
    ...figures.filter(({ status, rank }) => !status && rank !== 'detail'),
  ].slice(0, maxFigures);
  return figures.map((one) => ({
    ...one,
    rank: one.status ? 'vital' : shown.includes(one) ? 'main' : 'detail',
  }));
}

function plainFigures(result: SimulateResult): (SimulationFigure | undefined)[] {
  const { failure, operations } = result;
  const repair = repairFigure(result);
  const showsOperations = operations.length > 0 && (repair === undefined || failure === '');
  const tiflash = failure === '' ? undefined : tiflashFigure(result);
  return [
    downtimeFigure(result),
    figureOf('lost-data', messages.dataLost, lossOf(result)),
    showsOperations ? operationsFigure(result) : (repair ?? unneededRepairFigure(result)),
    tiflash,
    loadFigure(result) ?? figureOf('load', messages.load, unknownLoad(result)),
  ];
}

function figuresWithWrites(result: SimulateResult, writes: WritesResult): (SimulationFigure | undefined)[] {
  const { accepted, hottest, disk, regions, catchUp } = writeFigures(result, writes);
  const operations = result.operations.filter(({ what }) => !dataOperations.includes(what));
  const hasFailure = result.failure !== '';
  const loss = lossOf(result);
  // TiKV's disk space has a figure of its own, so it is left out of the load.
  const tikvScopes = new Set([
    'tikv',
    ...result.stores.flatMap(({ role, address }) => (role === 'tikv' ? address : [])),
  ]);
  const load = loadFigure({
    ...result,
    load: result.load.filter(({ scope, resource }) => resource !== 'disk-space' || !tikvScopes.has(scope)),
  });
  const isDisturbed = hasFailure || operations.length > 0;
  // A full disk refuses only writes, perhaps intermittently. That shows in the accepted writes, and is no downtime.
  const hasDowntime = hasFailure || (isDisturbed && writes.fullMs === null);
  return [
    hasDowntime ? downtimeFigure(result) : undefined,
    figureOf('lost-data', messages.dataLost, loss.status || result.recovery ? loss : undefined),
    // The disk comes early if the run is about growth, and otherwise near the end.
    writes.growth && disk,
    accepted,
    hasFailure ? repairFigure(result) : undefined,
    operations.length > 0 ? operationsFigure({ ...result, operations }) : undefined,
    catchUp,
    isDisturbed || load?.status ? load : undefined,
    hottest,
    writes.growth ? undefined : disk,
    regions,
  ];
}

function downtimeFigure(result: SimulateResult): SimulationFigure | undefined {
  const label = hasOnlySlowDisks(result) ? messages.slowWrites : messages.downtime;
  return figureOf('downtime', label, downtimeOf(result));
}

/** Returns the downtime as the application sees it, which is what `objectives.rto` limits. */
function downtimeOf(result: SimulateResult): FigureReading {
  const { client, verdict, unplaced, outage, outcome, cut, withoutProxyMs = 0 } = result;
  const { recoveredMs, longestMs, errors } = client;
  // The clients count as recovered while a tiny share of the requests fails, but that data stays offline.
  if (recoveredMs === null || longestMs === null || shareWithoutQuorumAtEnd(result) > 0) {
    const note = hasOnlySlowDisks(result)
      ? message(messages.waiting, { share: printShare(errors.at(-1)?.share ?? 0) })
      : failingNote(result);
    return {
      text: message(messages.endless),
      status: cut?.status === 'unknown' && outcome.status !== 'failed' ? 'unknown' : 'failed',
      note,
      large: {
        value: message(messages.endless),
        note: hasOnlySlowDisks(result) ? note : failingNote(result, true),
        status: 'failed',
      },
    };
  }
  const goal = verdict.objectives.find(({ name }) => name === 'rto');
  const status = goal?.ok === false || outage ? 'failed' : undefined;
  const [time, usual] = [printDuration(longestMs), printDuration(usualDowntimeMs(result) ?? longestMs)];
  const text = message(
    longestMs === 0 ? messages.none : usual.text === time.text ? messages.upTo : messages.usual,
    { usual, time },
  );
  if (withoutProxyMs === null || withoutProxyMs > longestMs) {
    const value = withoutProxyMs === null ? message(messages.endless) : printDuration(withoutProxyMs);
    return {
      text: value,
      large: { value, note: message(few.direct) },
      status: status ?? 'warning',
      note: message(messages.throughProxy, { time: unplaced.length > 0 ? message(messages.unknown) : text }),
    };
  }
  const value = longestMs === 0 ? message(messages.none) : usual;
  if (unplaced.length > 0)
    return {
      text: message(messages.unknown),
      status: 'unknown',
      note: message(messages.ifUp, { time: text, roles: listOf(unplaced) }),
      large: { value, note: message(few.ifUp, { roles: listOf(unplaced) }) },
    };
  const namesGoal = goal && outcome.decidedBy !== 'objectives.rto';
  const wanted = goal && message(messages.goal, { time: goal.wanted });
  const most = message(usual.text === time.text ? few.upTo : few.atMost, { time });
  const lasting = hasOnlySlowDisks(result) ? clauses.slowWrites : clauses.downtime;
  const clause = message(longestMs === 0 ? clauses.noDowntime : lasting, { time: usual });
  // The goal limits the longest time, so that is the figure that misses it.
  const large =
    goal?.ok === false
      ? { value: time, note: wanted }
      : { value, note: longestMs === 0 || outage ? undefined : most, clause: status ? undefined : clause };
  return { text, status, note: namesGoal ? wanted : undefined, large };
}

function lossOf(result: SimulateResult): FigureReading {
  const { lost, recovery, drAutoSync, outage } = result;
  const warning = (text: Template, value: Template, note: Template, part = 0): FigureReading => {
    const share = printShare(part);
    return {
      text: message(text, { share }),
      status: 'warning',
      large: {
        value: message(value),
        note: message(note, { share }),
        clause: value === few.lastWrites ? message(clauses.lastWrites) : undefined,
      },
    };
  };
  if (lost > 0) {
    const share = printShare(lost);
    return {
      text: message(messages.regions, { share }),
      note: recovery ? undefined : message(messages.ifGone),
      status: 'failed',
      large: { value: share, note: message(few.ofRegions), clause: message(clauses.lost, { share }) },
    };
  }
  const [offline, forced] = [shareWithoutQuorumAtEnd(result), recovery?.forced ?? 0];
  if (offline + forced > 0 && drAutoSync?.primaryLost?.mayLoseWrites === false)
    return warning(messages.inSync, messages.none, few.inSync);
  if (forced > 0) return warning(messages.forced, few.lastWrites, few.forced, forced);
  if (outage?.needsRecovery) return warning(messages.lastWrites, few.lastWrites, few.possibly);
  const value = message(messages.none);
  if (offline > 0)
    return {
      text: message(messages.ifBack),
      large: { value, note: message(few.ifBack), clause: message(clauses.ifBack) },
    };
  const hasMajority =
    outage?.what !== 'quorums' &&
    result.stores.some(({ role, address }) => role === 'tikv' && result.failed.includes(address));
  return {
    text: value,
    large: {
      value,
      status: 'ok',
      note: hasMajority ? message(few.majority) : undefined,
      clause: message(clauses.noLoss),
    },
  };
}
