import { tr } from '../../base/messages/message';
import { sqlTableName } from '../../input/cluster/tiflash-statements';
import { statedReplicas, statementsInForce } from '../../model/description/tiflash/replicas';
import { related } from '../messages';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';

export const replicasExceedNodes: Rule = {
  code: 'tiflash/replicas-exceed-nodes',
  severity: 'error',
  title: tr('More TiFlash replicas than TiFlash nodes'),
  check: function* (cluster, { plan, ofRole }) {
    const storingNodeCount = ofRole('tiflash').filter(({ tiflashMode }) => tiflashMode !== 'compute').length;
    // Check the SQL statements that set TiFlash replicas, except those overridden by a later statement.
    for (const { name, count, countAt } of statementsInForce(cluster, plan)) {
      if (count <= storingNodeCount) continue;
      yield {
        at: countAt,
        template: tr(
          '{table} gets {wanted} TiFlash replicas, but {nodes} TiFlash nodes can hold one. Lower the number, or add nodes. Compute Nodes hold no replicas.',
        ),
        args: { wanted: count, table: sqlTableName(name), nodes: storingNodeCount },
      };
    }
    // Check the plan's tables. Skip a table whose replicas are set by a statement, because it was checked above.
    const { planned: statementByTable } = statedReplicas(cluster, plan);
    for (const [index, { name, tiflash }] of (plan?.workload.tables ?? []).entries()) {
      if (
        statementByTable[index] !== undefined ||
        tiflash?.at === undefined ||
        tiflash.value <= storingNodeCount
      )
        continue;
      yield {
        at: storingNodeCount === 0 ? sectionKey(cluster, 'tikv') : sectionKey(cluster, 'tiflash'),
        template: tr(
          'The plan file has {wanted} TiFlash replicas of {table}, but there are {nodes} TiFlash nodes.',
        ),
        args: { wanted: tiflash.value, table: name?.value ?? '–', nodes: storingNodeCount },
        related: [related(tiflash.at, tr('The planned replicas.'))],
      };
    }
  },
};
