/** Reasons that several values have in common for which they cannot be changed. */

import { type Message, message, tr } from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import type { Cluster } from '../../input/cluster/cluster';

const messages = {
  meta: tr('TiUP writes meta.yaml itself. Change this in a topology file.'),
  dumped: tr(
    'The dump {path} gives this value, and it outranks the files. To try another value, copy the files without the dumps.',
  ),
};

/** Why the file of a cluster is not to be edited. */
export function ownedByTiUP({ kind }: Cluster): Message | undefined {
  return kind === 'tiup-meta' ? message(messages.meta) : undefined;
}

/** An edit would change no answer, because a dump has the value too. `at` is any place in that dump. */
export function overruled(at: Place | undefined): Message | undefined {
  return at && message(messages.dumped, { path: at.block.path.split('/').slice(-2).join('/') });
}

/** Where the dump of the stores lists its first one. */
export function storesDump({ running }: Cluster): Place | undefined {
  return running?.state.stores?.[0]?.at;
}
