/** Builds the condition and the notes for TiKV disks of unknown speed. */

import { slowestSsd } from '../../base/facts/hardware';
import { type Message, message, tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import { printBytes, printNumber, roundUpToPrintedBytes } from '../../base/units/print';
import { type SpeedNeed, speedNeedsOf } from '../../model/capacity/limit/disk-speed';
import type { Description } from '../../model/description/describe';
import { type Check, trouble } from '../../model/results/verdict';

const messages = {
  aboveOrdinarySsd: {
    ...tr('Each TiKV disk needs {speed}, more than an ordinary SSD'),
    short: tr('Each TiKV disk needs {speed}'),
  },
  fact: tr('Each TiKV disk needs {speed}.'),
  note: tr(
    'Each TiKV disk needs {speed}. To check whether your disks are fast enough, set their {keys} in the plan file.',
  ),
};

/**
 * Returns the condition `disk-speed`. Its status is unknown if an ordinary SSD would be too slow, and otherwise it
 * holds. Returns undefined if the plan gives both IOPS and bandwidth, or gives no load.
 */
export function unknownSpeedCheck(described: Description, months: number): Check | undefined {
  const needs = speedNeedsOf(described, months);
  if (needs.length === 0) return undefined;
  return {
    what: 'disk-speed',
    // `ordinaryUse` is the needed speed divided by the speed of an ordinary SSD. With a weight of -1, this becomes the
    // verdict's headline only if no other condition is unknown.
    trouble: needs.some(({ ordinaryUse }) => ordinaryUse > 1)
      ? { ...trouble('unknown', message(messages.aboveOrdinarySsd, { speed: speedText(needs) })), weight: -1 }
      : undefined,
    // The condition rests on these keys, which the plan does not give.
    rests: [{ sources: needs.map(({ key }) => `hardware.tikv.disks.${key}`) }],
  };
}

/** Returns a note with the disk speed to buy, or no note if even the slowest SSD is fast enough. `fact` lacks its advice. */
export function speedNotes(described: Description, months: number): { texts: Message[]; fact?: Message } {
  const needs = speedNeedsOf(described, months);
  if (needs.every(({ key, needed }) => needed <= slowestSsd[key])) return { texts: [] };
  const args = { speed: speedText(needs), keys: listOf(needs.map(({ key }) => `\`${key}\``)) };
  return { texts: [message(messages.note, args)], fact: message(messages.fact, args) };
}

function speedText(needs: readonly SpeedNeed[]): Message {
  const parts = needs.map(({ key, needed }) =>
    key === 'iops'
      ? `${printNumber(roundUpToPrintedBytes(needed))} IOPS`
      : `${printBytes(roundUpToPrintedBytes(needed))}/s`,
  );
  return listOf(parts);
}
