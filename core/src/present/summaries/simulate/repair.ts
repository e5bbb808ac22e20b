/** Says how the repair and the operations of a simulation go: their figures, and how those come about. */

import { message, type Template, tr, type Wording } from '../../../base/messages/message';
import { paragraph } from '../../../base/messages/punctuation';
import { printBytes, printDuration, printShare } from '../../../base/units/print';
import { partLevel, partName } from '../../../model/results/names';
import { markOf } from '../../../model/results/outcome';
import type { SimulateResult } from '../../../model/results/results';
import type { Statement } from '../../summary';
import { statementsOf } from '../parts';
import { repairBlock, shareWithoutQuorumAtEnd } from './block-reason';
import { type FigureReading, figureOf, type SimulationFigure } from './figure';
import { failedDomains } from './network';

const messages = {
  repair: tr('Repair'),
  notNeeded: tr('not needed'),
  earlier: tr('needed only for a store that was down or leaving before'),
  starts: tr('starts after {time}'),
  mayStart: tr('may start after {time}'),
  onlyReplicas: tr('{start}, but does not end the outage'),
  catchesUp: tr('replicas catch up when the link is back'),
  notStarted: tr('not started within the {time} simulated'),
  running: tr('not done within the {time} simulated'),
  partial: tr('impossible for the offline data'),
  pending: tr('replicas rebuilt after {time}, but failover Pods stay Pending'),
  displaced: tr('ends after {time} only if all Pods return to their zones'),
  doneAfter: tr('done after {time}'),
  byReturn: tr('ends when the stores return after {time}'),
  waitsFor: tr('waits until {part} is back or replaced'),
  tiflash: tr('TiFlash {repair}'),
  rebuilds: tr('After {time}, PD starts to rebuild the missing replicas on other stores, and moves {bytes}.'),
  movesSome: tr('PD moves {bytes} to the remaining stores, but some replicas stay missing.'),
  endsEarly: tr('No repair is needed, because the failure ends before PD starts to replace any replica.'),
  staysShort: tr('The lost replicas stay missing, which makes the next failure more dangerous.'),
  together: tr('After the repair, {share} of the Regions have two replicas on one machine.'),
  operations: tr('Operations'),
  refused: tr('refused'),
  unfinished: tr('not done'),
  atOnce: tr('done at once'),
  moves: tr('PD moves {bytes}, at a speed that is limited by {limit}.'),
  restarts: tr('The nodes restart one by one.'),
};

const blockedTexts = {
  impossible: tr('impossible'),
  'no-room': tr('stuck, because the disks have no room'),
  'repair-off': tr('turned off'),
  waits: tr('waits until the nodes are back or replaced'),
};

/** The short forms of the large figures. */
const few = {
  earlier: tr('only for an earlier loss'),
  needed: tr('needed'),
  starts: tr('starts'),
  mayStart: tr('may start'),
  forLink: tr('for the link'),
  notStarted: tr('not started'),
  within: tr('within {time}'),
  after: tr('after {time}'),
  offline: tr('for the offline data'),
  noPd: tr('until PD has a majority'),
  waits: tr('waits'),
  forPart: tr('for {part}'),
  forNodes: tr('for the failed nodes'),
  tiflash: tr('TiFlash’s repair'),
  repaired: tr('Regions repaired'),
  stuck: tr('stuck'),
  noRoom: tr('the disks have no room'),
  doneAfter: tr('to restore all replicas'),
  byReturn: tr('until the stores return'),
  pending: tr('failover Pods stay Pending'),
  displaced: tr('if all Pods return to their zones'),
  assuming: tr('assuming {bytes}'),
};

/** The figures inside a line of text. */
const clauses = {
  waits: tr('the repair waits'),
  done: tr('repaired after {time}'),
  stops: tr('the repair stops at {share}'),
  stuck: tr('the repair has no room'),
};

/** Returns the figure for a failure that needs no repair. It says so if a store that was down before needs one. */
export function unneededRepairFigure(result: SimulateResult): SimulationFigure | undefined {
  const status = markOf(result, 'repair');
  const text = message(status === undefined ? messages.notNeeded : messages.earlier);
  const large = status ? { value: message(few.needed), note: message(few.earlier) } : { value: text };
  return figureOf('repair', messages.repair, { text, status, large });
}

/** Returns the figure of the repair, or undefined if no replica had to be rebuilt. */
export function repairFigure(result: SimulateResult): SimulationFigure | undefined {
  return figureOf('repair', messages.repair, repairOf(result) ?? repairBehindCut(result));
}

function repairBehindCut({ cut }: SimulateResult): FigureReading | undefined {
  if (cut?.repair === undefined) return undefined;
  const { startsMs, isCertain } = cut.repair;
  if (startsMs === null)
    return {
      text: message(messages.catchesUp),
      large: { value: message(few.waits), note: message(few.forLink) },
    };
  const [kind, time] = [isCertain ? 'starts' : 'mayStart', printDuration(startsMs)] as const;
  const start = message(messages[kind], { time });
  return {
    // Beside failing queries, a bare time would read as the end of the outage.
    text: cut.status === 'failed' ? message(messages.onlyReplicas, { start }) : start,
    large: { value: message(few[kind]), note: message(few.after, { time }) },
  };
}

function repairOf(result: SimulateResult): FigureReading | undefined {
  const { repair, healsMs, horizonMs, curve, outcome } = result;
  const status = markOf(result, 'repair');
  const timed = (template: Template, ms: number, large: FigureReading['large']) => ({
    text: message(template, { time: printDuration(ms) }),
    status,
    large,
  });
  const unfinished = (text: Template, value: Template) =>
    timed(text, horizonMs, {
      value: message(value),
      note: message(few.within, { time: printDuration(horizonMs) }),
    });
  const { block, isOfTiflash } = repairBlock(result) ?? {};
  if (block === 'impossible') {
    const isPartial = repair?.bytes && shareWithoutQuorumAtEnd(result) > 0;
    return {
      text: message(isPartial ? messages.partial : blockedTexts.impossible),
      status: outcome.status === 'failed' ? 'failed' : status,
      // The outage has the colour, and this is only its consequence.
      large: {
        value: message(blockedTexts.impossible),
        note: message(repair === null ? few.noPd : few.offline),
        status: undefined,
      },
    };
  }
  if (block === 'waits') {
    const part = awaitedPart(failedDomains(result));
    const text = part ? message(messages.waitsFor, { part }) : message(blockedTexts.waits);
    return {
      text: isOfTiflash ? message(messages.tiflash, { repair: text }) : text,
      status,
      large: {
        label: message(isOfTiflash ? few.tiflash : messages.repair),
        value: message(few.waits),
        clause: message(clauses.waits),
        note: part ? message(few.forPart, { part }) : message(few.forNodes),
      },
    };
  }
  if (block !== undefined) {
    const text = message(blockedTexts[block]);
    return { text, status, large: block === 'no-room' ? stuckRepair(result) : { value: text } };
  }
  if (repair === null) return undefined;
  if (repair.startsMs === null)
    return (curve.at(-1)?.underReplicated ?? 0) > 0 && healsMs === undefined
      ? unfinished(messages.notStarted, few.notStarted)
      : undefined;
  if (repair.endsMs === null) return unfinished(messages.running, messages.unfinished);
  if (repair.endsByReturn && !repair.pods)
    return timed(messages.byReturn, repair.endsMs, {
      value: printDuration(repair.endsMs),
      note: message(few.byReturn),
    });
  const kind = repair.pods ?? 'doneAfter';
  return timed(messages[kind], repair.endsMs, {
    value: printDuration(repair.endsMs),
    note: message(few[kind]),
    ...(repair.pods ? {} : assumedAmount(result)),
    // A line has no room to say what the time assumes, or what is left to do.
    ...(!result.timeAssumes &&
      !repair.pods &&
      !status && { clause: message(clauses.done, { time: printDuration(repair.endsMs) }) }),
  });
}

/** Returns the note of a time that rests on an assumed amount of data. */
function assumedAmount({ timeAssumes, stores }: SimulateResult): Partial<FigureReading['large']> {
  if (timeAssumes === undefined) return {};
  const bytes = stores.reduce((sum, { role, before }) => sum + (role === 'tikv' ? before.usedBytes : 0), 0);
  return {
    note: message(few.assuming, { bytes: printBytes(bytes, 'decimal', 'rough') }),
    assumedKeys: ['workload.sizeOnDisk'],
  };
}

/** Says how many of the Regions that lost a replica have it back when the disks are too full for more. */
function stuckRepair({ curve, steps }: SimulateResult): FigureReading['large'] {
  const lacking = curve.map(({ underReplicated }) => underReplicated);
  const repaired = 1 - (lacking.at(-1) ?? 0) / Math.max(...lacking);
  const stop = steps.findLast(({ kind }) => kind === 'blocked');
  return stop && repaired >= 0.01 && repaired < 1
    ? {
        label: message(few.repaired),
        value: printShare(repaired, 'rough'),
        clause: message(clauses.stops, { share: printShare(repaired, 'rough') }),
        note: message(few.after, { time: printDuration(stop.tMs) }),
      }
    : { value: message(few.stuck), note: message(few.noRoom), clause: message(clauses.stuck) };
}

function awaitedPart([domain, ...others]: readonly string[]): Wording | undefined {
  return domain && others.length === 0 && partLevel(domain) !== 'tiflash'
    ? partName(domain, { withLevel: true })
    : undefined;
}

export function operationsFigure(result: SimulateResult): SimulationFigure | undefined {
  const { operations } = result;
  const unfinished = operations.find(({ endsMs }) => endsMs === null);
  const endsMs = operations.reduce((last, operation) => Math.max(last, operation.endsMs ?? 0), 0);
  const time = printDuration(endsMs);
  const text = unfinished
    ? message(unfinished.startsMs === null ? messages.refused : messages.unfinished)
    : message(endsMs === 0 ? messages.atOnce : messages.doneAfter, { time });
  return figureOf('operations', messages.operations, {
    text,
    status: unfinished && 'failed',
    large: unfinished || endsMs === 0 ? { value: text } : { value: time, ...assumedAmount(result) },
  });
}

/** Returns true if failed stores come back, and no repair was needed meanwhile. */
function endsBeforeRepair(result: SimulateResult): boolean {
  const { healsMs, failed, stores, repair, outage, writes } = result;
  return (
    healsMs !== undefined &&
    !outage &&
    !writes &&
    repair?.startsMs === null &&
    stores.some(({ address }) => failed.includes(address)) &&
    markOf(result, 'repair') === undefined &&
    repairFigure(result) === undefined
  );
}

/** Says why the repair and the operations take as long as they do, or why they do not end. */
export function repairCauses(result: SimulateResult): Statement[] {
  const { repair, operations, failure } = result;
  const why = { part: 'why', rank: 'main' } as const;
  const blockage = failure === '' ? undefined : repairBlock(result);
  const course =
    repair && repair.startsMs !== null && repair.bytes > 0
      ? message(messages.rebuilds, { time: printDuration(repair.startsMs), bytes: printBytes(repair.bytes) })
      : endsBeforeRepair(result) && message(messages.endsEarly);
  // Without this, fuller disks would seem to contradict a repair that waits.
  const partial =
    blockage?.block === 'waits' && repair?.bytes
      ? [message(messages.movesSome, { bytes: printBytes(repair.bytes) })]
      : [];
  const [largest] = operations.toSorted((a, b) => b.bytes - a.bytes);
  // The headline names the setting, so the reason says what follows from it.
  const isHeadline = blockage?.block === 'repair-off' && result.outcome.decidedBy === 'repair';
  // The figure says that no repair is possible, and the outage is the reason.
  const isImpossible = blockage?.block === 'impossible';
  return [
    ...statementsOf(
      { id: 'repair', topic: 'repair:risk', ...why },
      isHeadline && message(messages.staysShort),
    ),
    ...statementsOf(
      { id: 'repair', topic: 'repair', ...why, rank: isHeadline || isImpossible ? 'detail' : 'main' },
      blockage ? paragraph([...partial, message(blockage.why)]) : course,
    ),
    ...statementsOf(
      {
        id: 'shared-machine',
        topic: 'repair:together',
        part: 'also',
        rank: isImpossible ? 'detail' : 'main',
      },
      repair?.together ? message(messages.together, { share: printShare(repair.together) }) : undefined,
    ),
    ...statementsOf(
      { id: 'operation-speed', topic: 'operations:speed', ...why },
      largest?.bytes && largest.bottleneck
        ? message(messages.moves, { bytes: printBytes(largest.bytes), limit: largest.bottleneck })
        : operations.some(({ what, startsMs }) => what === 'restart' && startsMs !== null) &&
            message(messages.restarts),
    ),
  ];
}
