/** Builds the advice for tables that have more TiFlash replicas than there are TiFlash nodes. */

import { message, tr } from '../../../../base/messages/message';
import { addNodes } from '../../../actions/dead-nodes';
import { mysql } from '../../../actions/mysql';
import { setTiflashReplicas } from '../../../actions/sql';
import type { Case } from '../advice';

const messages = {
  fewer: tr('Reduce the TiFlash replicas of tables to {nodes}, the number of TiFlash nodes that remain.'),
  none: tr('Remove the TiFlash replicas of the tables. No TiFlash node remains.'),
  queries: tr('If queries need these replicas, add a TiFlash node instead.'),
  add: tr('Or add a TiFlash node. There are fewer nodes than replicas.'),
};

/**
 * Advises on too few TiFlash nodes. TiDB turns a table's replica setting into a rule for PD (docs:
 * troubleshoot-tiflash).
 */
export const tiflashReplicas: Case = ({ trouble }) => {
  const short = trouble.obstacles.find(
    ({ reason, tiflash }) =>
      tiflash !== undefined && (reason === 'too-few-stores' || reason === 'removing-stuck'),
  );
  const nodes = short?.tiflash?.nodes;
  if (nodes === undefined || trouble.pd === 'lost') return [];
  return [
    {
      title: message(nodes === 0 ? messages.none : messages.fewer, { nodes }),
      commands: [
        mysql(
          trouble.tidbAddress,
          `SELECT table_schema, table_name FROM information_schema.tiflash_replica WHERE replica_count > ${nodes}`,
        ),
        setTiflashReplicas(undefined, nodes),
      ],
      unless: message(messages.queries),
    },
    ...(short?.reason === 'too-few-stores'
      ? [{ title: message(messages.add), commands: [addNodes('tiflash')] }]
      : []),
  ];
};
