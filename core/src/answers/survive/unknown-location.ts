/** Explains that the location of PD members or TiDB servers is unknown. */

import type { Role } from '../../base/facts/roles';
import { type Message, message, tr } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import type { Description } from '../../model/description/describe';
import type { FailedDomain } from '../../model/description/failures/failed-domain';
import type { Node } from '../../model/description/nodes';
import { levelWord } from '../../model/results/names';

const messages = {
  levelUnknown: tr('the {level} of {names} is unknown. Add labels to the hosts in the plan file'),
  locationUnknown: tr('the location of {names} is unknown. Add labels to the hosts in the plan file'),
  pods: tr('the Node of {names} is unknown. `kubectl get pod -o wide` shows it'),
  unlisted: tr('the files list no PD member'),
};

/**
 * Returns a clause such as "the zone of pd-1 is unknown", followed by a remedy, without the final full stop. It names
 * the coarsest label missing from all these nodes. An empty `nodes` means that the files list no PD.
 */
export function unknownLocation(
  { isKubernetes, view }: Pick<Description, 'isKubernetes' | 'view'>,
  nodes: readonly Node[],
): Message {
  if (nodes.length === 0) return message(messages.unlisted);
  const names = abbreviatedList([...new Set(nodes.map(({ name }) => name))]);
  if (isKubernetes) return message(messages.pods, { names });
  const level = view.config.replication.locationLabels.find((key) =>
    nodes.every(({ domains }) => !domains.has(key.toLowerCase())),
  );
  return message(level === undefined ? messages.locationUnknown : messages.levelUnknown, {
    names,
    level: levelWord(level ?? ''),
  });
}

/** Returns the nodes of a role that may be in the failed domains. */
export function perhapsFailed(domains: readonly FailedDomain[], role: Role): readonly Node[] {
  return domains.flatMap(({ possibleNodes }) => possibleNodes.filter((node) => node.role === role));
}
