/** The problems and warnings of a schema. */

import type { Template } from '../../../base/messages/message';

export const messages = {
  notClosed: {
    en: 'The statement `{start}` is never closed. Copy or dump the schema again, to its end.',
    'zh-cn': '语句 `{start}` 不完整。请重新复制或导出完整的表结构。',
  },
  noEnd: {
    en: 'The dump lacks its last line, “Dump completed”, so tables may be missing. Dump the schema again.',
    'zh-cn': '导出文件缺少末行“Dump completed”，可能遗漏了部分表。请重新导出表结构。',
  },
  notApplied: {
    en: '{where}: `{start}` was not applied. {reason}',
    'zh-cn': '{where}：未应用 `{start}`。{reason}',
  },
  partlyApplied: {
    en: '{where}: `{start}` was not applied in full. {reason}',
    'zh-cn': '{where}：未完整应用 `{start}`。{reason}',
  },
  more: {
    en: 'More statements were not applied: {count}, from {where} on. Import `mysqldump --no-data` of the database instead.',
    'zh-cn': '从 {where} 起，另有 {count} 条语句未应用。请改为导入该库 `mysqldump --no-data` 的输出。',
  },
  notUnderstood: { en: 'The statement is not understood.', 'zh-cn': '无法解析该语句。' },
  unknownClause: { en: '`{text}` is not understood.', 'zh-cn': '无法解析 `{text}`。' },
  dynamic: {
    en: 'It runs SQL that only a server can evaluate. If that changes keys or tables, import `mysqldump --no-data` instead.',
    'zh-cn':
      '它执行的 SQL 只有服务端才能求值。如果其中修改了键或表，请改为导入 `mysqldump --no-data` 的输出。',
  },
  sourced: { en: 'Name that file in the import.', 'zh-cn': '请在导入时一并指定该文件。' },
  noTable: {
    en: 'No statement before it creates the table {name}. Give all files, in the order in which they ran.',
    'zh-cn': '此前没有语句创建表 {name}。请按执行顺序给出全部文件。',
  },
  severalTables: {
    en: 'Several databases have a table {name}. Put `USE` before the statement.',
    'zh-cn': '多个库中都有表 {name}。请在该语句前加上 `USE`。',
  },
  hasTable: { en: 'The table {name} exists already.', 'zh-cn': '表 {name} 已存在。' },
  noColumn: { en: 'The table has no column {name}.', 'zh-cn': '表中没有列 {name}。' },
  hasColumn: { en: 'The table has a column {name} already.', 'zh-cn': '表中已有列 {name}。' },
  noIndex: { en: 'The table has no index {name}.', 'zh-cn': '表中没有索引 {name}。' },
  hasIndex: { en: 'The table has an index {name} already.', 'zh-cn': '表中已有索引 {name}。' },
  tooManyIndexes: {
    en: 'The table has more indexes than TiDB allows.',
    'zh-cn': '该表的索引数超过了 TiDB 的上限。',
  },
  noPartition: { en: 'The table has no partition {name}.', 'zh-cn': '表中没有分区 {name}。' },
  noPartitions: { en: 'The partitions of the table are not known.', 'zh-cn': '该表的分区未知。' },
  hasPolicy: { en: 'The placement policy {name} exists already.', 'zh-cn': '放置策略 {name} 已存在。' },
  definedTwice: {
    en: '{path} defines tables differently from an earlier file: {names}. The first definition is used.',
    'zh-cn': '{path} 中以下表的定义与之前的文件不同：{names}。以最先出现的定义为准。',
  },
  sizesDropped: {
    en: '{path} drops tables, so their sizes are left out: {names}. If the sizes are newer, name their file last.',
    'zh-cn': '{path} 删除了以下表，因此未计入其大小：{names}。如果表大小是之后采集的，请将其文件放在最后。',
  },
  undoing: {
    en: 'Files that undo a migration are left out: {names}.',
    'zh-cn': '已忽略用于回滚迁移的文件：{names}。',
  },
  andMore: { en: '{names} and {count} more', 'zh-cn': '{names} 及另外 {count} 个' },
} satisfies Record<string, Template>;
