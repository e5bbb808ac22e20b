import { sum } from '../../base/collections/sum';
import { tr } from '../../base/messages/message';
import type { Table } from '../../input/formats/plan/plan';
import { exampleTopology } from '../example';
import type { Rule } from '../rule';

/** More replicated tables than this are beyond what TiDB’s documentation advises. */
const tablesMax = 1000;

const plan = (partitions: number) => `workload:
  tables:
    - { name: events, rows: 4e9, row: 200 B, partitions: ${partitions}, tiflash: 1 }
    - { name: orders, rows: 2e9, row: 300 B, tiflash: 1 }
`;

export const manyTables: Rule = {
  code: 'tiflash/many-tables',
  severity: 'information',
  title: tr('TiFlash replicas of more than a thousand tables'),
  why: tr(
    'For each table with a TiFlash replica, and for each of its partitions, TiDB gives PD a placement rule. PD goes through the rules again and again: with more than a thousand its scheduling falls behind for the whole cluster. Replicate the tables that are analysed, with fewer partitions.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb/stable/create-tiflash-replicas',
    'pingcap/tidb: pkg/domain/infosync, ConfigureTiFlashPDForPartitions',
  ],
  liveCheck: 'SELECT COUNT(*) FROM information_schema.tiflash_replica',
  example: {
    path: 'topology.plan.yaml',
    bad: plan(2000),
    good: plan(200),
    beside: { 'topology.yaml': exampleTopology({ tiflash: ['10.0.4.1'] }) },
  },
  check: function* (_, context) {
    const tables = context.plan?.workload.tables.filter(({ tiflash }) => (tiflash?.value ?? 0) > 0) ?? [];
    const count = sum(tables.map(rulesOf));
    const [most] = [...tables].sort((one, other) => rulesOf(other) - rulesOf(one));
    const at = most?.partitions?.at ?? most?.tiflash?.at;
    if (at === undefined || count <= tablesMax || context.ofRole('tiflash').length === 0) return;
    yield {
      at,
      template: tr(
        'The tables and partitions with TiFlash replicas make {count} placement rules, and beyond {max} PD’s scheduling slows down. Replicate fewer of them.',
      ),
      args: { count, max: tablesMax },
    };
  },
};

function rulesOf({ partitions }: Table): number {
  return Math.max(1, partitions?.value ?? 1);
}
