/** Reports how long each operation took, what limited its speed, and why it did not end. */

import {
  localized,
  type Message,
  message,
  render,
  type Template,
  tr,
  type Wording,
} from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import type { Unrendered } from '../../base/messages/rendered';
import { printBandwidth, printBytes, printDuration, printNumber } from '../../base/units/print';
import type { ScenarioOperation } from '../../input/formats/scenario/scenario';
import type { OperationResult } from '../../model/results/operation-result';
import type { PaceLimit } from '../../simulator/pd/pace';
import type { OperationProgress } from '../../simulator/simulation/stage';
import { assumedData, timeAssuming } from '../conditions/assumed-data';
import type { Ending } from './ending';
import { recoveryReasons } from './recovery';

const nameTemplates: Readonly<Record<ScenarioOperation, Template>> = {
  set: tr('Setting {subject}'),
  scaleIn: tr('The scale-in of {subject}'),
  scaleOut: tr('The scale-out with {subject}'),
  apply: tr('The change to {subject}'),
  evictLeader: tr('Evicting the leaders of {subject}'),
  recover: tr('The unsafe recovery without {subject}'),
  write: tr('The writing to {subject}'),
  delete: tr('The DELETE from {subject}'),
  drop: tr('The DROP of {subject}'),
  split: tr('The split of {subject}'),
  restart: tr('The rolling restart of {subject}'),
};

const messages = {
  instant: tr('{name} takes effect immediately.'),
  takes: tr('{name} is done after {time}.'),
  moves: tr('{name} moves {bytes} and is done after {time}. It is limited by {limit}.'),
  starts: tr('It starts after {time}.'),
  refused: tr('{name} does not start. {why}'),
  unfinished: tr('{name} does not finish. {why}'),
  timedOut: tr('{stores} still has leaders at the transfer timeout, and restarts with them.'),
  leaders: tr('leader-schedule-limit ({value} transfers at once)'),
  heartbeats: tr('the heartbeats of the stores'),
  inTurn: tr('one restart after another'),
  restarts: tr('one restart after another, each after its leaders have left'),
};

const reasons = {
  ...recoveryReasons,
  'address-buried': tr(
    'A new store at the address of a recovered one is not simulated. Give it another address.',
  ),
  'too-few-stores': tr(
    'PD refuses it, because fewer TiKV than the {replicas} replicas would be left. Scale out first.',
  ),
  'too-few-for-tiflash': tr(
    'PD refuses it, because TiKV and TiFlash together would be fewer than max-replicas, which is {replicas}.',
  ),
  'no-store-for-leaders': tr('PD refuses it, because leaders are evicted from all other stores.'),
  'already-removed': tr('The store has been removed already.'),
  'unknown-store': tr('PD does not know the store.'),
  'no-pd': tr('PD has no majority.'),
  'last-pd': tr('No PD member would be left.'),
  'address-in-use': tr('A store with the same address is not Tombstone yet.'),
  halted: tr('halt-scheduling is on, so PD moves nothing.'),
  down: tr('{node} is down, and the restart cannot go past it.'),
  unreachable: tr('{node} is down. TiUP must reach every machine before it restarts anything.'),
  time: tr('The simulation ends before it does. Raise `until`.'),
  leaders: tr('No follower can take over the leaders, or leader-schedule-limit is 0.'),
  balance: tr('balance-region is off, or region-schedule-limit is 0.'),
  copies: tr('PD cannot move the last replicas off the store.'),
};

const operatorLimit = tr('{name} ({value} operators at once)');
const storeLimit = tr('the store limit {name} ({stores} stores × {value} replicas a minute)');
const speedTemplates = {
  snapshots: tr('snap-io-max-bytes-per-sec ({stores} stores × {value}/s)'),
  network: tr('the network bandwidth ({stores} stores × {value}/s)'),
  'disk-bandwidth': tr('the disk bandwidth ({stores} stores × {value}/s)'),
  io_write_bandwidth_max: tr('io_write_bandwidth_max ({stores} stores × {value}/s)'),
  iops: tr('the disk IOPS (enough for {stores} stores × {value}/s)'),
};
const limitTemplates: Readonly<Record<PaceLimit['name'], Template>> = {
  'add-peer': storeLimit,
  'remove-peer': storeLimit,
  ...speedTemplates,
  link: tr('the link between {one} and {other} ({bandwidth}; {enough} would lift this limit)'),
  'replica-schedule-limit': operatorLimit,
  'region-schedule-limit': operatorLimit,
};

/** Returns a message with the setting or the hardware that limits how fast copies move, and its value. */
export function limitMessage({ name, value, stores, link }: PaceLimit): Message {
  if (link !== undefined) {
    const [one, other] = link.between;
    const speeds = { bandwidth: printBandwidth(value), enough: printBandwidth(link.enough) };
    return message(limitTemplates.link, { one, other, ...speeds });
  }
  return message(limitTemplates[name], {
    name,
    stores,
    value: name in speedTemplates ? printBytes(value) : printNumber(value),
  });
}

/**
 * Returns the message of a limit for use outside a sentence. It trims the leading space that a translation may have.
 */
export function trimmedLimit(limit: Message): Message {
  return localized((language) => render(limit, language).trim());
}

export function operationName({ operation: { what, subject } }: OperationProgress): Message {
  return message(nameTemplates[what], { subject });
}

export function operationResults(ending: Ending): Unrendered<OperationResult>[] {
  const { world } = ending.stage;
  return ending.operations.map((progress) => {
    const { operation, startsMs, endsMs, moves, leaders } = progress;
    const bottleneck = bottleneckOf(ending, progress);
    return {
      what: operation.what,
      subject: operation.subject,
      startsMs: startsMs ?? null,
      endsMs: endsMs === undefined ? null : Math.round(endsMs),
      regions: Math.round(world.regionsOf(moves)),
      bytes: world.bytesOf(moves),
      leaders: Math.round(leaders * world.meanWeight),
      bottleneck: bottleneck === undefined ? null : trimmedLimit(bottleneck),
      blockedBy: endsMs === undefined ? whyUnfinished(ending, progress) : null,
    };
  });
}

/**
 * Returns sentences about the operations, with times counted from the first event. A `set` operation that takes effect
 * at once is reported only if all steps of the script are `set` operations.
 */
export function operationMessages(ending: Ending): Message[] {
  const { stage, script } = ending;
  const isAllSettings = script.steps.every((step) => step.kind === 'do' && step.what === 'set');
  return ending.operations.flatMap((progress) => {
    const { startsMs, endsMs, moves, limit, timedOut, operation } = progress;
    const name = operationName(progress);
    if (startsMs === undefined || endsMs === undefined) {
      return [
        message(startsMs === undefined ? messages.refused : messages.unfinished, {
          name,
          why: whyUnfinished(ending, progress),
        }),
      ];
    }
    // Writes, deletes and drops are reported by the sentences in writes.ts.
    if (operation.data !== undefined && operation.what !== 'split') return [];
    if (endsMs === startsMs)
      return operation.what !== 'set' || isAllSettings ? [message(messages.instant, { name })] : [];
    const bytes = stage.world.bytesOf(moves);
    const time = timeAssuming(printDuration(endsMs), bytes > 0 ? assumedData(ending.described) : undefined);
    const args = { name, time, bytes: printBytes(bytes) };
    const timeoutMessages =
      timedOut.length === 0
        ? []
        : [message(messages.timedOut, { stores: abbreviatedList(timedOut.map(({ id }) => id)) })];
    return [
      limit === undefined
        ? message(messages.takes, args)
        : message(messages.moves, { ...args, limit: limitMessage(limit) }),
      ...(startsMs > 0 ? [message(messages.starts, { time: printDuration(startsMs) })] : []),
      ...timeoutMessages,
    ];
  });
}

/** Returns what determines the duration of an operation, or undefined if the operation takes no time. */
export function bottleneckOf(
  { stage, described }: Ending,
  { operation, moves, leaders, limit = stage.pd.pace.limitOf(moves) }: OperationProgress,
): Message | undefined {
  if (limit !== undefined) return limitMessage(limit);
  if (operation.what === 'recover')
    return stage.recoveries.has(operation) ? message(messages.heartbeats) : undefined;
  // Any other operation with `nodes` restarts them.
  if (operation.what !== 'evictLeader' && operation.nodes.length > 0)
    return message(leaders === 0 ? messages.inTurn : messages.restarts);
  return leaders === 0
    ? undefined
    : message(messages.leaders, { value: described.view.config.schedule.leaderScheduleLimit });
}

function whyUnfinished(ending: Ending, progress: OperationProgress): Wording {
  const [obstacle] = ending.obstaclesByOperation.get(progress) ?? [];
  const args = {
    replicas: ending.described.view.config.replication.maxReplicas,
    node: progress.waitsFor?.id ?? 'TiKV',
  };
  return obstacle?.sentence ?? message(reasons[reasonOf(ending, progress)], args);
}

function reasonOf(
  { stage, described, isCutShort }: Ending,
  { operation, refusal, waitsFor }: OperationProgress,
): keyof typeof reasons {
  if (refusal !== undefined) return refusal;
  if (waitsFor !== undefined) return 'down';
  if (!stage.pd.hasMajority) return 'no-pd';
  if (described.view.config.schedule.haltScheduling) return 'halted';
  if (isCutShort) return 'time';
  if (operation.what === 'evictLeader') return 'leaders';
  return operation.leaves.some((node) => stage.members.has(node)) ? 'copies' : 'balance';
}
