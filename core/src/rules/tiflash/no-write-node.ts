import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';
import { disaggregatedNodes, tiflashNodes } from './disaggregation';

export const noWriteNode: Rule = {
  code: 'tiflash/no-write-node',
  severity: 'error',
  title: tr('Compute Nodes without a Write Node'),
  check: function* (cluster, context) {
    const nodes = disaggregatedNodes(cluster, context);
    const [first] = nodes;
    if (!isTiUP(cluster) || first?.modeNode === undefined) return;
    // A node whose mode means nothing may be the one that is missing.
    if (tiflashNodes(cluster, context).length < context.ofRole('tiflash').length) return;
    if (nodes.some(({ mode }) => mode === 'write')) return;
    yield {
      at: first.modeNode,
      template: tr(
        'There are Compute Nodes, but no Write Node: no table can have a TiFlash replica. Add one, better two.',
      ),
    };
  },
};
