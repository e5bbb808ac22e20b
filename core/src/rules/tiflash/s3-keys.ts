import { append } from '../../base/collections/maps';
import { tr } from '../../base/messages/message';
import type { Cluster } from '../../input/cluster/cluster';
import { listed, relatedAll } from '../messages';
import type { Rule } from '../rule';
import { onKubernetes } from '../settings';
import { disaggregatedNodes, settingOf, type TiFlashNode } from './disaggregation';

const needed = ['storage.s3.endpoint', 'storage.s3.bucket', 'storage.s3.root', 'storage.main.dir'] as const;

export const s3Keys: Rule = {
  code: 'tiflash/s3-keys',
  severity: 'error',
  title: tr('A disaggregated TiFlash lacks settings'),
  check: function* (cluster, context) {
    for (const [missing, nodes] of byMissing(cluster, disaggregatedNodes(cluster, context))) {
      const [first, ...others] = nodes;
      if (first?.modeNode === undefined) continue;
      yield {
        at: first.modeNode,
        template: tr('No {missing} for {stores}: a disaggregated TiFlash does not start without.'),
        args: { stores: listed(nodes.map(({ instance }) => instance.id)), missing },
        related: relatedAll(
          others,
          ({ instance }) => instance.head,
          tr('{store} too.'),
          ({ instance }) => ({ store: instance.id }),
        ),
      };
    }
  },
};

/** The nodes grouped by what they lack. On Kubernetes TiDB Operator sets the directory by itself. */
function byMissing(
  cluster: Cluster,
  nodes: readonly TiFlashNode[],
): ReadonlyMap<string, readonly TiFlashNode[]> {
  const groups = new Map<string, TiFlashNode[]>();
  for (const node of nodes) {
    const missing = needed.filter((path) => {
      if (path === 'storage.main.dir' && onKubernetes(cluster)) return false;
      const value = settingOf(cluster, node.instance, path)?.value;
      return value === undefined || (value.kind === 'scalar' && value.text === '');
    });
    if (missing.length > 0) append(groups, missing.join(', '), node);
  }
  return groups;
}
