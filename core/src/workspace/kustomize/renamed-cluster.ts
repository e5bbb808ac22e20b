/** Kustomize renames a Cluster of TiDB Operator 2, but not the `spec.cluster.name` of its groups. They then have no Cluster. */

import { type Message, message, tr } from '../../base/messages/message';
import { overlayKeyOf } from '../../base/text/rendered-path';
import type { Cluster } from '../../input/cluster/cluster';

const messages = {
  reason: tr(
    'The groups belong to the Cluster {name}, but the overlay renders the Cluster {other}. TiDB Operator starts no Pod of a group without its Cluster.',
  ),
  advice: tr('Add a patch that sets `spec.cluster.name` to {other} in every group.'),
  headline: {
    ...tr('Cannot tell: the overlay lacks the Cluster {name}'),
    short: tr('Groups lack their Cluster'),
  },
};

/** Returns the Cluster of the same overlay that some groups are probably meant for. */
export function renamedClusterOf(groups: Cluster, clusters: readonly Cluster[]): Cluster | undefined {
  if (groups.overlay === undefined || groups.kind !== 'operator-v2' || groups.root !== undefined)
    return undefined;
  const others = clusters.filter(
    ({ kind, root, path }) =>
      kind === 'operator-v2' && root && overlayKeyOf(path) === overlayKeyOf(groups.path),
  );
  return others.find(({ name }) => name.includes(groups.name)) ?? others[0];
}

/** Says that groups lack their Cluster, and what to do. */
export function renamedClusterWords(
  { name }: Cluster,
  other: Cluster,
): Record<keyof typeof messages, Message> {
  const args = { name, other: other.name };
  return {
    reason: message(messages.reason, args),
    advice: message(messages.advice, args),
    headline: message(messages.headline, args),
  };
}
