import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';
import { disaggregatedNodes, tiflashNodes } from './disaggregation';
import { disaggregated } from './example';

export const noComputeNode: Rule = {
  code: 'tiflash/no-compute-node',
  severity: 'warning',
  title: tr('Write Nodes without a Compute Node'),
  why: tr(
    'Write Nodes answer no queries. Without a Compute Node every query that needs TiFlash fails until one is started. That may be intended for hours without such queries: Compute Nodes hold no data and start in seconds.',
  ),
  sources: ['https://docs.pingcap.com/tidb/stable/tiflash-disaggregated-and-s3'],
  example: { bad: disaggregated({ compute: '' }), good: disaggregated() },
  check: function* (cluster, context) {
    const nodes = disaggregatedNodes(cluster, context);
    const [first] = nodes;
    if (!isTiUP(cluster) || first?.modeNode === undefined) return;
    // A node whose mode means nothing may be the one that is missing.
    if (tiflashNodes(cluster, context).length < context.ofRole('tiflash').length) return;
    if (nodes.some(({ mode }) => mode === 'compute')) return;
    yield {
      at: first.modeNode,
      template: tr(
        'There are Write Nodes, but no Compute Node: queries that need TiFlash fail until one is started.',
      ),
    };
  },
};
