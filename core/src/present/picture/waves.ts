/** Says in which wave of a maintenance each node stops, for the picture and for the lines of the files. */

import { type Message, message, tr, trAs } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import type { MaintenanceResult } from '../../model/results/maintenance-result';

export const cannotStop = tr('cannot stop');

const messages = {
  wave: tr('wave {number}'),
  stopped: trAs('on purpose', 'stopped'),
  waveStopped: tr('{wave}: stopped'),
  waves: tr('waves {numbers}'),
  range: tr('waves {first} to {last}'),
  counted: tr('in {count} waves'),
};

/** More numbers would not fit on a line. */
const maxListed = 3;

/** Returns the index of each node's wave, by the node's id. A node that stays up has no entry. */
export function waveByNode({ waves, blocked }: MaintenanceResult): ReadonlyMap<string, number | 'blocked'> {
  return new Map<string, number | 'blocked'>([
    ...waves.flatMap(({ nodes }, index) => nodes.map((id) => [id, index] as const)),
    ...blocked.flatMap(({ nodes }) => nodes.map((id) => [id, 'blocked'] as const)),
  ]);
}

/** Names the waves with these indexes, such as `wave 2` or `waves 1 and 4`. */
export function wavesName(indexes: readonly number[]): Message {
  const numbers = [...new Set(indexes)].map((index) => index + 1).sort((a, b) => a - b);
  const [first = 0, last = 0, count] = [numbers[0], numbers.at(-1), numbers.length];
  if (count === 1) return message(messages.wave, { number: first });
  if (count > 2 && last - first + 1 === count) return message(messages.range, { first, last });
  return count > maxListed
    ? message(messages.counted, { count })
    : message(messages.waves, { numbers: listOf(numbers.map(String)) });
}

/** Says that the wave with this index is stopped. An only wave needs no number. */
export function stoppedName({ waves }: MaintenanceResult, index: number): Message {
  return message(waves.length === 1 ? messages.stopped : messages.waveStopped, { wave: wavesName([index]) });
}
