import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';
import { disaggregatedNodes, tiflashNodes } from './disaggregation';

export const noComputeNode: Rule = {
  code: 'tiflash/no-compute-node',
  severity: 'warning',
  title: tr('Write Nodes without a Compute Node'),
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
