/** Finds out whether the files of a cluster have a place for `enable-forwarding`. */

import { type Message, message, tr } from '../../base/messages/message';
import { mapAt } from '../../base/text/tree/walk';
import type { Cluster } from '../cluster/cluster';

const messages = {
  elsewhere: tr('TiDB’s settings are in a ConfigMap in another file. Set enable-forwarding there.'),
  dropped: tr(
    'TiDB Operator drops enable-forwarding if `config` is a YAML map. Write TiDB’s `config` as TOML text first.',
  ),
};

/** Returns why a manifest cannot take the setting, or undefined if it can. The words are for TiDB. */
export function whyNoPlaceForForwarding(
  { kubernetes }: Cluster,
  of: 'tidb' | 'tikv' = 'tidb',
): Message | undefined {
  const sets = kubernetes?.podSets.filter(({ role }) => role === of) ?? [];
  if (sets.some(({ hasConfigElsewhere }) => hasConfigElsewhere)) return message(messages.elsewhere);
  return sets.some(({ pods }) => mapAt(pods, 'config')?.pairs.length) ? message(messages.dropped) : undefined;
}
