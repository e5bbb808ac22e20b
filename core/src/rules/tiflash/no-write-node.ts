import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';
import { missingModePlace } from './disaggregation';

export const noWriteNode: Rule = {
  code: 'tiflash/no-write-node',
  severity: 'error',
  title: tr('Compute Nodes without a Write Node'),
  check: function* (cluster, context) {
    const at = missingModePlace('write', cluster, context);
    if (at === undefined) return;
    yield {
      at,
      template: tr(
        'There are Compute Nodes, but no Write Node: no table can have a TiFlash replica. Add one, better two.',
      ),
    };
  },
};
