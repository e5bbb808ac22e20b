/** Says how the repair and the operations of a simulation go: their figures, and how those come about. */

import { type Message, message, type Template, tr } from '../../../base/messages/message';
import { printBytes, printDuration, printShare } from '../../../base/units/print';
import { partLevel, partName } from '../../../model/results/names';
import { markOf } from '../../../model/results/outcome';
import type { SimulateResult } from '../../../model/results/results';
import type { Statement } from '../../summary';
import { statementsOf } from '../parts';
import { repairBlock, shareWithoutQuorumAtEnd } from './block-reason';
import { figureOf, type Reading } from './figure';
import { failedDomains } from './network';

const messages = {
  repair: tr('Repair'),
  notNeeded: tr('not needed'),
  earlier: tr('needed only for a store that was down or leaving before'),
  notStarted: tr('not started within the {time} simulated'),
  running: tr('not done within the {time} simulated'),
  partial: tr('impossible for the offline data'),
  pending: tr('replicas rebuilt after {time}, but failover Pods stay Pending'),
  displaced: tr('ends after {time} only if all Pods return to their zones'),
  doneAfter: tr('done after {time}'),
  waitsFor: tr('waits until {part} is back or replaced'),
  tiflash: tr('TiFlash {repair}'),
  rebuilds: tr('After {time}, PD starts to rebuild the missing replicas on other stores, and moves {bytes}.'),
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

/** Returns the figure for a failure that needs no repair. It says so if a store that was down before needs one. */
export function unneededRepairFigure(result: SimulateResult): Statement | undefined {
  const status = markOf(result, 'repair');
  const text = message(status === undefined ? messages.notNeeded : messages.earlier);
  return figureOf('repair', messages.repair, { text, status });
}

/** Returns the figure of the repair, or undefined if no replica had to be rebuilt. */
export function repairFigure(result: SimulateResult): Statement | undefined {
  return figureOf('repair', messages.repair, repairOf(result));
}

function repairOf(result: SimulateResult): Reading | undefined {
  const { repair, healsMs, horizonMs, curve, outcome } = result;
  const status = markOf(result, 'repair');
  const timed = (template: Template, ms: number) => ({
    text: message(template, { time: printDuration(ms) }),
    status,
  });
  const { block, isOfTiflash } = repairBlock(result) ?? {};
  if (block === 'impossible') {
    const isPartial = repair?.bytes && shareWithoutQuorumAtEnd(result) > 0;
    return {
      text: message(isPartial ? messages.partial : blockedTexts.impossible),
      status: outcome.status === 'failed' ? 'failed' : status,
    };
  }
  if (block === 'waits') {
    const text = waitingText(failedDomains(result));
    return { text: isOfTiflash ? message(messages.tiflash, { repair: text }) : text, status };
  }
  if (block !== undefined) return { text: message(blockedTexts[block]), status };
  if (repair === null) return undefined;
  if (repair.startsMs === null)
    return (curve.at(-1)?.underReplicated ?? 0) > 0 && healsMs === undefined
      ? timed(messages.notStarted, horizonMs)
      : undefined;
  return repair.endsMs === null
    ? timed(messages.running, horizonMs)
    : timed(messages[repair.pods ?? 'doneAfter'], repair.endsMs);
}

function waitingText([domain, ...others]: readonly string[]): Message {
  return domain && others.length === 0 && partLevel(domain) !== 'tiflash'
    ? message(messages.waitsFor, { part: partName(domain, { withLevel: true }) })
    : message(blockedTexts.waits);
}

export function operationsFigure({ operations }: SimulateResult): Statement | undefined {
  const unfinished = operations.find(({ endsMs }) => endsMs === null);
  const endsMs = operations.reduce((last, operation) => Math.max(last, operation.endsMs ?? 0), 0);
  return figureOf(
    'operations',
    messages.operations,
    unfinished
      ? {
          text: message(unfinished.startsMs === null ? messages.refused : messages.unfinished),
          status: 'failed',
        }
      : {
          text: message(endsMs === 0 ? messages.atOnce : messages.doneAfter, { time: printDuration(endsMs) }),
        },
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
      : undefined;
  const [largest] = operations.toSorted((a, b) => b.bytes - a.bytes);
  // The headline names the setting, so the reason says what follows from it.
  const isHeadline = blockage?.block === 'repair-off' && result.outcome.decidedBy === 'repair';
  return [
    ...statementsOf(
      { id: 'repair', topic: 'repair:risk', ...why },
      isHeadline && message(messages.staysShort),
    ),
    ...statementsOf(
      { id: 'repair', topic: 'repair', ...why, rank: isHeadline ? 'detail' : 'main' },
      blockage ? message(blockage.why) : course,
    ),
    ...statementsOf(
      { id: 'shared-machine', topic: 'repair:together', part: 'also', rank: 'main' },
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
