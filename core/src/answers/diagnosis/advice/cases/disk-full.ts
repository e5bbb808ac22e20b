import { message, type Template } from '../../../../base/messages/message';
import { mysql } from '../../../actions/mysql';
import type { Case } from '../advice';

const messages = {
  drop: {
    en: 'Drop or truncate unused tables. Only the reserve space is left on {stores}, so other writes are refused.',
    'zh-cn': 'DROP 或 TRUNCATE 不再使用的表。{stores} 只剩预留空间，会拒绝其他写入。',
  },
  later: {
    en: 'Do not delete data files or space_placeholder_file. GC frees the space after tidb_gc_life_time.',
    'zh-cn': '不要删除数据文件或 space_placeholder_file。空间会在 tidb_gc_life_time 之后由 GC 释放。',
  },
} satisfies Record<string, Template>;

const largest =
  'SELECT table_schema, table_name, data_length + index_length AS bytes FROM information_schema.tables ORDER BY bytes DESC LIMIT 10';

/** What comes after it, more room, takes longer. Stores that refuse everything cannot drop either. */
export const diskFull: Case = ({ trouble, names }) =>
  trouble.obstacles
    .filter(({ reason }) => reason === 'disk-full')
    .map(({ stores }) => ({
      title: message(messages.drop, { stores: names(stores) }),
      commands: [
        mysql(trouble.tidbAddress, largest),
        mysql(trouble.tidbAddress, `DROP TABLE \${DATABASE}.\${TABLE}`),
      ],
      unless: message(messages.later),
    }));
