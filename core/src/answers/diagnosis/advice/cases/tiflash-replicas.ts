/** Builds the advice for tables that have more TiFlash replicas than there are TiFlash nodes. */

import { message, tr } from '../../../../base/messages/message';
import { addNodes } from '../../../actions/dead-nodes';
import { mysqlCommand } from '../../../actions/mysql';
import { setTiflashReplicas } from '../../../actions/sql';
import { type Adviser, asProcedure } from '../advice';
import { restartableStores } from '../trouble';

const messages = {
  fewer: tr('Reduce the TiFlash replicas of tables to {nodes}, the number of TiFlash nodes that remain.'),
  none: tr('Remove the TiFlash replicas of the tables. No TiFlash node remains.'),
  queries: tr('If queries need these replicas, add a TiFlash node instead.'),
  add: tr('Or add a TiFlash node. There are fewer nodes than replicas.'),
};

/**
 * Advises on too few TiFlash nodes. TiDB turns a table's replica count into a rule for PD, so the remedy is a SQL
 * statement (docs: troubleshoot-tiflash).
 */
export const adviseOnTiflashReplicas: Adviser = ({ trouble }) => {
  const shortage = trouble.obstacles.find(
    ({ reason, tiflash }) =>
      tiflash !== undefined && (reason === 'too-few-stores' || reason === 'removing-stuck'),
  );
  // The number of TiFlash nodes that are up and not leaving.
  const nodeCount = shortage?.tiflash?.nodes;
  if (nodeCount === undefined || trouble.pd === 'lost') return [];
  const steps = [
    {
      title: message(nodeCount === 0 ? messages.none : messages.fewer, { nodes: nodeCount }),
      commands: [
        mysqlCommand(
          trouble.tidbAddress,
          `SELECT table_schema, table_name FROM information_schema.tiflash_replica WHERE replica_count > ${nodeCount}`,
        ),
        setTiflashReplicas(undefined, nodeCount),
      ],
      unless: message(messages.queries),
    },
    ...(shortage?.reason === 'too-few-stores'
      ? [{ title: message(messages.add), commands: [addNodes('tiflash')] }]
      : []),
  ];
  // Neither step is needed if the failed nodes return.
  return restartableStores(trouble).length > 0 ? asProcedure('replacement', steps) : steps;
};
