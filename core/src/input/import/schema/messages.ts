/** Holds the messages for the problems and warnings of a schema. */

import { tr } from '../../../base/messages/message';

export const messages = {
  notClosed: tr('The statement `{start}` is never closed. Copy or export the schema again, to its end.'),
  noEnd: tr(
    'The SQL dump lacks its last line, “Dump completed”, so tables may be missing. Export the schema again.',
  ),
  notApplied: tr('{where}: `{start}` was not applied. {reason}'),
  partlyApplied: tr('{where}: `{start}` was not applied in full. {reason}'),
  moreNotApplied: tr(
    'More statements were not applied: {count}, from {where} on. Import `mysqldump --no-data` of the database instead.',
  ),
  notUnderstood: tr('The statement is not understood.'),
  unknownClause: tr('`{text}` is not understood.'),
  dynamic: tr(
    'It runs SQL that only a server can evaluate. If that changes keys or tables, import `mysqldump --no-data` instead.',
  ),
  sourceCommand: tr('Name that file in the import.'),
  noTable: tr(
    'No statement before it creates the table {name}. Give all files, in the order in which they ran.',
  ),
  severalTables: tr('Several databases have a table {name}. Put `USE` before the statement.'),
  tableExists: tr('The table {name} exists already.'),
  noColumn: tr('The table has no column {name}.'),
  columnExists: tr('The table has a column {name} already.'),
  noIndex: tr('The table has no index {name}.'),
  indexExists: tr('The table has an index {name} already.'),
  tooManyIndexes: tr('The table has more indexes than TiDB allows.'),
  noPartition: tr('The table has no partition {name}.'),
  partitionsUnknown: tr('The partitions of the table are not known.'),
  policyExists: tr('The placement policy {name} exists already.'),
  definedTwice: tr(
    '{path} defines tables differently from an earlier file: {names}. The first definition is used.',
  ),
  sizesDropped: tr(
    '{path} drops tables, so their sizes are left out: {names}. If the sizes are newer, name their file last.',
  ),
  downMigrationsSkipped: tr('Files that undo a migration are left out: {names}.'),
};
