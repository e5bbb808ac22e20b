/** Words the notes on the machines of a proposal. They follow from its clusters, whichever edits led there. */

import { groupBy } from '../../base/collections/maps';
import { type Message, message, tr } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import { placedNotes } from '../../generate/reshape/place';
import { standInsOf } from '../../input/cluster/stand-ins';
import { guessedOnlyToday } from '../../input/cluster/subnets';
import { componentNames, componentOf } from '../../model/sizing/components';
import { editNote } from '../../workspace/proposal/note';
import type { Proposal } from '../../workspace/proposal/proposal';

const messages = {
  standIns: tr('Replace the placeholder addresses ({addresses}) with those of your new machines.'),
  guessed: tr(
    'The locations of {addresses} are guessed from the subnets of stores that leave, so the new files will not show them.<cli> State them with the edit `place`.</cli>',
  ),
  removed: tr('These {name} are removed: {addresses}.'),
};

/** Returns the notes on the addresses and places that the user must still give, and on the places just given. */
export function addressNotes(proposal: Proposal): Message[] {
  const { cluster } = proposal;
  const lists = [
    // One placeholder shows what to search for.
    [messages.standIns, standInsOf(cluster), 1],
    [messages.guessed, guessedOnlyToday(cluster), 5],
  ] as const;
  const open = lists.flatMap(([template, addresses, maxNames]) =>
    addresses.length === 0
      ? []
      : editNote('file-step', template, { addresses: abbreviatedList(addresses, maxNames) }),
  );
  return [...open, ...placedNotes(proposal)];
}

/** Returns a note for each component that loses nodes. Kubernetes chooses which Pods are removed, so none names them. */
export function removalNotes({ today, cluster }: Proposal): Message[] {
  const ids = new Set(cluster.instances.map(({ id }) => id));
  const removed = today.cluster.instances.filter(({ id, host }) => host !== undefined && !ids.has(id));
  return [...groupBy(removed, componentOf)].flatMap(([component, nodes]) =>
    component === undefined
      ? []
      : message(messages.removed, {
          name: componentNames[component],
          addresses: abbreviatedList(nodes.map(({ id }) => id)),
        }),
  );
}
