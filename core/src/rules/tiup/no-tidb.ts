import { tr, trAs } from '../../base/messages/message';
import { related } from '../messages';
import type { Rule } from '../rule';
import { isTiUP, sectionKey } from '../settings';

export const noTiDB: Rule = {
  code: 'tiup/no-tidb',
  severity: 'warning',
  title: tr('TiFlash or TiProxy without a TiDB'),
  facts: ['servers'],
  check: function* (cluster, context) {
    if (!isTiUP(cluster) || context.tikv.length === 0 || context.ofRole('tidb').length > 0) return;
    for (const role of ['tiflash', 'tiproxy'] as const) {
      const [first] = context.ofRole(role);
      if (first === undefined) continue;
      yield {
        at: sectionKey(cluster, role),
        template: tr(
          'There is no TiDB in this cluster, and {program} does nothing without one. Add tidb_servers.',
        ),
        args: { program: role === 'tiflash' ? 'TiFlash' : 'TiProxy' },
        related: [related(first.head, trAs('instance', 'The first one.'))],
      };
    }
  },
};
