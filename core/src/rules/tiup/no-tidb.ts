import { tr, trAs } from '../../base/messages/message';
import { exampleTopology } from '../example';
import { related } from '../messages';
import type { Rule } from '../rule';
import { isTiUP, sectionKey } from '../settings';

const topology = (tidb: readonly string[]) =>
  exampleTopology({ tidb, tikv: ['10.0.1.2', '10.0.2.2', '10.0.3.2'], tiflash: ['10.0.4.2'] });

export const noTiDB: Rule = {
  code: 'tiup/no-tidb',
  severity: 'warning',
  title: tr('TiFlash or TiProxy without a TiDB'),
  why: tr(
    'TiUP deploys a cluster without TiDB, because TiKV can be used alone. TiFlash and TiProxy cannot: only TiDB creates replicas on TiFlash and reads them, and TiProxy forwards connections only to TiDB.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb/stable/create-tiflash-replicas',
    'https://docs.pingcap.com/tidb/stable/tiproxy-overview',
  ],
  liveCheck: 'tiup cluster display <name>',
  example: { bad: topology([]), good: topology(['10.0.1.1', '10.0.2.1']) },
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
