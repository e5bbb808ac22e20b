/** Says what happens to the leaders if somebody stops the stores without the printed steps, as a team that owns the Nodes does. */

import { type Message, message, tr } from '../../base/messages/message';
import { printDuration } from '../../base/units/print';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';
import { handoverMsOf } from '../../model/description/settings/graceful-shutdown';

const messages = {
  drains: tr(
    'If someone else drains the Nodes, a TiKV hands over its leaders by itself, for up to {time}. That works only if one TiKV stops at a time.',
  ),
  reboots: tr(
    'If someone else shuts the machines down, a TiKV hands over its leaders by itself, for up to {time}. That works only if one TiKV stops at a time.',
  ),
  elects: tr(
    'If someone else drains the Nodes, no leader moves first, and requests wait for an election. From v8.5.5, TiKV can hand over its leaders by itself (server.graceful-shutdown-timeout).',
  ),
};

/** Returns the sentence for these stopped TiKV. TiDB Operator 2 needs none, because it moves the leaders for any drain. */
export function handoverSentence(described: Description, stores: readonly Node[]): Message | undefined {
  if (stores.length === 0 || described.kind === 'operator-v2') return undefined;
  const ms = stores.reduce((least, node) => Math.min(least, handoverMsOf(described, node) ?? 0), Infinity);
  if (ms === 0) return described.isKubernetes ? message(messages.elects) : undefined;
  return message(described.isKubernetes ? messages.drains : messages.reboots, { time: printDuration(ms) });
}
