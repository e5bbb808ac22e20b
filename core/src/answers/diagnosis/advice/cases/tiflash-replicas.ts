import { message, type Template } from '../../../../base/messages/message';
import { addNodes } from '../../../actions/dead-nodes';
import { mysql } from '../../../actions/mysql';
import { setTiflashReplicas } from '../../../actions/sql';
import type { Case } from '../advice';

const messages = {
  fewer: {
    en: 'Reduce the TiFlash replicas of tables to {nodes}, the number of TiFlash nodes that remain.',
    'zh-cn': '将表的 TiFlash 副本数降至不超过 {nodes}，即剩余的 TiFlash 节点数。',
  },
  none: {
    en: 'Remove the TiFlash replicas of the tables. No TiFlash node remains.',
    'zh-cn': '取消表的 TiFlash 副本，因为已没有剩余的 TiFlash 节点。',
  },
  queries: {
    en: 'If queries need these replicas, add a TiFlash node instead.',
    'zh-cn': '若查询依赖这些副本，请改为增加 TiFlash 节点。',
  },
  add: {
    en: 'Or add a TiFlash node. There are fewer nodes than replicas.',
    'zh-cn': '或者增加 TiFlash 节点，现有数量少于副本数。',
  },
} satisfies Record<string, Template>;

/** A table's replicas on TiFlash are one setting, which TiDB turns into PD's rule (docs: troubleshoot-tiflash). */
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
