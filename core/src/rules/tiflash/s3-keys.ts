/** Reports TiFlash Write and Compute Nodes that cannot start because a required setting is missing. */

import { groupBy } from '../../base/collections/maps';
import { tr } from '../../base/messages/message';
import type { Cluster } from '../../input/cluster/cluster';
import { listed, related, relatedForFirstFew } from '../messages';
import type { Rule } from '../rule';
import { onKubernetes, settingOf } from '../settings';
import { disaggregatedNodes, type TiFlashNode } from './disaggregation';

const requiredKeys = [
  'storage.s3.endpoint',
  'storage.s3.bucket',
  'storage.s3.root',
  'storage.main.dir',
] as const;

export const s3Keys: Rule = {
  code: 'tiflash/s3-keys',
  severity: 'error',
  title: tr('A disaggregated TiFlash lacks settings'),
  check: function* (cluster, context) {
    const nodesByMissingKeys = groupBy(disaggregatedNodes(cluster, context), (node) =>
      missingKeysOf(cluster, node).join(', '),
    );
    for (const [missingKeysText, nodes] of nodesByMissingKeys) {
      const [first, ...others] = nodes;
      if (missingKeysText === '' || first.modeScalar === undefined) continue;
      yield {
        at: first.modeScalar,
        template: tr('Set {missing} for {stores}. Otherwise a disaggregated TiFlash does not start.'),
        args: { stores: listed(nodes.map(({ instance }) => instance.id)), missing: missingKeysText },
        related: relatedForFirstFew(others, ({ instance }) =>
          related(instance.head, tr('{store} too.'), { store: instance.id }),
        ),
      };
    }
  },
};

/** Returns the settings that a node lacks. On Kubernetes, TiDB Operator sets the directory by itself. */
function missingKeysOf(cluster: Cluster, { instance }: TiFlashNode): string[] {
  return requiredKeys.filter((path) => {
    if (path === 'storage.main.dir' && onKubernetes(cluster)) return false;
    const value = settingOf(cluster, instance, path)?.value;
    return value === undefined || (value.kind === 'scalar' && value.text === '');
  });
}
