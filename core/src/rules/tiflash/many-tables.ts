import { sum } from '../../base/collections/sum';
import { tr } from '../../base/messages/message';
import type { PlannedTable } from '../../input/formats/plan/plan';
import { withStatedReplicas } from '../../model/description/tiflash/replicas';
import type { Rule } from '../rule';

/** The most tables with TiFlash replicas that TiDB's documentation advises. */
const maxTables = 1000;

export const manyTables: Rule = {
  code: 'tiflash/many-tables',
  severity: 'information',
  title: tr('TiFlash replicas of more than a thousand tables'),
  check: function* (cluster, context) {
    const tables =
      withStatedReplicas(cluster, context.plan)?.workload.tables.filter(
        ({ tiflash }) => (tiflash?.value ?? 0) > 0,
      ) ?? [];
    const ruleCount = sum(tables.map(ruleCountOf));
    const [mostPartitioned] = [...tables].sort((one, other) => ruleCountOf(other) - ruleCountOf(one));
    const at = mostPartitioned?.partitions?.at ?? mostPartitioned?.tiflash?.at;
    if (at === undefined || ruleCount <= maxTables || context.ofRole('tiflash').length === 0) return;
    yield {
      at,
      template: tr(
        'The tables and partitions with TiFlash replicas make {count} placement rules, and beyond {max} PD’s scheduling slows down. Replicate fewer of them.',
      ),
      args: { count: ruleCount, max: maxTables },
    };
  },
};

/** Returns the number of placement rules that a table's TiFlash replicas need: one for each partition. */
function ruleCountOf({ partitions }: PlannedTable): number {
  return Math.max(1, partitions?.value ?? 1);
}
