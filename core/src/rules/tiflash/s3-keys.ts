import { groupBy } from '../../base/collections/maps';
import { tr } from '../../base/messages/message';
import type { Cluster } from '../../input/cluster/cluster';
import { listed, related, relatedAll } from '../messages';
import type { Rule } from '../rule';
import { onKubernetes, settingOf } from '../settings';
import { disaggregatedNodes, type TiFlashNode } from './disaggregation';

const needed = ['storage.s3.endpoint', 'storage.s3.bucket', 'storage.s3.root', 'storage.main.dir'] as const;

export const s3Keys: Rule = {
  code: 'tiflash/s3-keys',
  severity: 'error',
  title: tr('A disaggregated TiFlash lacks settings'),
  check: function* (cluster, context) {
    const byMissing = groupBy(disaggregatedNodes(cluster, context), (node) =>
      missingOf(cluster, node).join(', '),
    );
    for (const [missing, nodes] of byMissing) {
      const [first, ...others] = nodes;
      if (missing === '' || first.modeNode === undefined) continue;
      yield {
        at: first.modeNode,
        template: tr('No {missing} for {stores}: a disaggregated TiFlash does not start without.'),
        args: { stores: listed(nodes.map(({ instance }) => instance.id)), missing },
        related: relatedAll(others, ({ instance }) =>
          related(instance.head, tr('{store} too.'), { store: instance.id }),
        ),
      };
    }
  },
};

/** Returns the settings that a node lacks. On Kubernetes, TiDB Operator sets the directory by itself. */
function missingOf(cluster: Cluster, { instance }: TiFlashNode): string[] {
  return needed.filter((path) => {
    if (path === 'storage.main.dir' && onKubernetes(cluster)) return false;
    const value = settingOf(cluster, instance, path)?.value;
    return value === undefined || (value.kind === 'scalar' && value.text === '');
  });
}
