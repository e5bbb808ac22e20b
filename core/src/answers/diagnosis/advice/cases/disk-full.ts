import { message, tr } from '../../../../base/messages/message';
import { mysql } from '../../../actions/mysql';
import type { Case } from '../advice';

const messages = {
  drop: tr(
    'Drop or truncate unused tables. Only the reserve space is left on {stores}, so other writes are refused.',
  ),
  later: tr(
    'Do not delete data files or space_placeholder_file. GC frees the space after tidb_gc_life_time.',
  ),
};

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
