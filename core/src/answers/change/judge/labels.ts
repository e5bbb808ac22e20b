/** Whether the stores of a state have the location labels that PD then asks for. No stored file shows that. */

import { message, tr } from '../../../base/messages/message';
import { labelValueIn } from '../../../engines/placement/store/label';
import type { Description } from '../../../model/description/describe';
import type { Sides } from '../sides';
import type { Flaw } from './flaw';

const missing = tr(
  '{store} has no label {level}, so PD cannot keep its copies apart from others on that level.',
);

/** `ids`: the nodes that serve. A Pod gets its labels from its Node. */
export function labelFlaws({ today, wanted }: Sides, cluster: Description, ids: ReadonlySet<string>): Flaw[] {
  const [first] = cluster.isKubernetes ? [] : gapsIn(cluster).filter(({ store }) => ids.has(store));
  if (first === undefined || [today, wanted].some(({ description }) => gapsIn(description).length > 0))
    return [];
  return [{ key: 'labels/missing-level', harm: 'warning', why: message(missing, first) }];
}

function gapsIn({ stores, view }: Description): { store: string; level: string }[] {
  return stores
    .filter(({ node }) => node.role === 'tikv')
    .flatMap(({ node, store }) =>
      view.config.replication.locationLabels
        .filter((level) => labelValueIn(store.labels, level) === '')
        .map((level) => ({ store: node.id, level })),
    );
}
