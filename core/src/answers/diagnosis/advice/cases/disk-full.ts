import { message, type Template } from '../../../../base/messages/message';
import { mysql } from '../../../actions/mysql';
import type { Case } from '../advice';

const said = {
  drop: {
    en: 'Drop or truncate tables that nobody needs. {stores} refuses all other writes, since only the \
reserve of its disk is left.',
    'zh-cn': '删除（DROP）或清空（TRUNCATE）不再需要的表：{stores} 只剩预留空间，会拒绝其他写入。',
  },
  later: {
    en: 'Do not delete files in a data directory, space_placeholder_file included: TiKV needs them. The space is free once the garbage collection has run (tidb_gc_life_time).',
    'zh-cn':
      '不要删除数据目录中的文件（包括 space_placeholder_file）：TiKV 需要它们。空间在 GC（tidb_gc_life_time）之后释放。',
  },
} satisfies Record<string, Template>;

const largest =
  'SELECT table_schema, table_name, data_length + index_length AS bytes FROM information_schema.tables ORDER BY bytes DESC LIMIT 10';

/** What comes after it, more room, takes longer. Stores that refuse everything cannot drop either. */
export const diskFull: Case = ({ trouble, names }) =>
  trouble.obstacles
    .filter(({ reason }) => reason === 'disk-full')
    .map(({ stores }) => ({
      title: message(said.drop, { stores: names(stores) }),
      commands: [
        mysql(trouble.tidbAddress, largest),
        mysql(trouble.tidbAddress, `DROP TABLE \${DATABASE}.\${TABLE}`),
      ],
      unless: message(said.later),
    }));
