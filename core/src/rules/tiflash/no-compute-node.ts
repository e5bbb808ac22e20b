import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';
import { missingModePlace } from './disaggregation';

export const noComputeNode: Rule = {
  code: 'tiflash/no-compute-node',
  severity: 'warning',
  title: tr('Write Nodes without a Compute Node'),
  check: function* (cluster, context) {
    const at = missingModePlace('compute', cluster, context);
    if (at === undefined) return;
    yield {
      at,
      template: tr(
        'There are Write Nodes, but no Compute Node: queries that need TiFlash fail until one is started.',
      ),
    };
  },
};
