/** Models the columns, indexes and partitions of one table, and applies the clauses of a statement to them. */

import { type Message, message, type Template } from '../../../base/messages/message';
import type { ImportedTable } from '../inventory';
import { numberedPartitions } from './clauses';
import { type Columns, packColumns, type SchemaColumn, unpackColumns } from './columns';
import { messages } from './messages';
import type { Clause, Index, Partition } from './script';

export interface Definition {
  columns: Columns;
  /** True if ALTER TABLE has changed the columns, so that their order is unknown. */
  isAltered: boolean;
  /** The default collation in upper case, or empty. */
  collation: string;
  /** True if a query created the table, so that it may have further columns. */
  readonly hasQuery: boolean;
  /** The indexes, including the primary key. */
  indexes: readonly Index[];
  partitions: readonly Partition[] | undefined;
  /** The table's SHARD_ROW_ID_BITS. */
  shardBits: number;
  /** The name of the table's placement policy. */
  policy: string | undefined;
}

/** Returns a table that has only columns. The other items of CREATE TABLE are applied to it afterwards. */
export function bareDefinition(columns: Columns, hasQuery: boolean): Definition {
  return {
    columns,
    isAltered: false,
    collation: '',
    hasQuery,
    indexes: [],
    partitions: undefined,
    shardBits: 0,
    policy: undefined,
  };
}

/** Records why a clause cannot be applied. `name` is the column, index or partition that it concerns. */
type Refuse = (reason: Template, name: string) => void;

/**
 * Applies the clauses of one statement, and returns the reason for each clause that failed. As in MySQL, DROP and
 * CHANGE clauses use the names from before the statement, and ADD clauses are applied last. Source: MySQL,
 * sql/sql_table.cc.
 */
export function applyClauses(definition: Definition, clauses: readonly Clause[]): Message[] {
  const reasons: Message[] = [];
  const refuse: Refuse = (reason, name) => reasons.push(message(reason, { name }));
  changeIndexes(definition, clauses, refuse);
  changeColumns(definition, clauses, refuse);
  addIndexes(definition, clauses, refuse);
  for (const clause of clauses) {
    if (clause.kind === 'unknown') reasons.push(message(messages.unknownClause, { text: clause.text }));
    else if (clause.kind === 'collation') definition.collation = clause.collation;
    else if (clause.kind === 'shardBits') definition.shardBits = clause.bits;
    else if (clause.kind === 'setPartitions') definition.partitions = clause.partitions;
    else if (clause.kind === 'policy' && clause.partition === undefined) definition.policy = clause.policy;
    else if (clause.kind !== 'tiflash') changePartitions(definition, clause, refuse);
  }
  return reasons;
}

/** Drops and renames indexes. */
function changeIndexes(definition: Definition, clauses: readonly Clause[], refuse: Refuse): void {
  // Maps an old index to its renamed version, or to an empty list if it is dropped.
  const replacements = new Map<Index, Index[]>();
  for (const clause of clauses) {
    if (clause.kind !== 'dropIndex' && clause.kind !== 'dropConstraint' && clause.kind !== 'renameIndex')
      continue;
    const index = definition.indexes.find(({ name }) => name === clause.name);
    if (clause.kind === 'dropConstraint') {
      // Only a unique or primary key is dropped. Any other constraint is a check or a foreign key, and dropping that
      // removes no index.
      if (index?.kind === 'unique' || index?.kind === 'primary') replacements.set(index, []);
    } else if (index === undefined) {
      if (clause.kind === 'renameIndex' || !clause.isOptional) refuse(messages.noIndex, clause.name);
    } else if (clause.kind === 'renameIndex') {
      // A `foreign` index is created automatically for a foreign key, and dropped once another index covers its
      // columns. After a rename it is never dropped that way, so it counts as a plain index.
      replacements.set(index, [
        { ...index, name: clause.to, kind: index.kind === 'foreign' ? 'plain' : index.kind },
      ]);
    } else replacements.set(index, []);
  }
  if (replacements.size > 0)
    definition.indexes = definition.indexes.flatMap((index) => replacements.get(index) ?? index);
}

/** Drops, changes and adds columns. A pattern says how a column's values are generated, such as `auto_increment`. */
function changeColumns(definition: Definition, clauses: readonly Clause[], refuse: Refuse): void {
  if (!clauses.some(({ kind }) => kind.endsWith('Column'))) return;
  const { hasQuery } = definition;
  const columns = unpackColumns(definition.columns);
  const additions = clauses.filter((clause) => clause.kind === 'addColumn');
  const addedNames = new Set(additions.map(({ name }) => name));
  const newNameByOld = new Map<string, string>();
  const changedColumns: SchemaColumn[] = [];
  const removedNames: string[] = [];
  for (const clause of clauses) {
    if (clause.kind !== 'dropColumn' && clause.kind !== 'changeColumn') continue;
    const { name, isOptional } = clause;
    if (!columns.has(name) && !hasQuery && !addedNames.has(name)) {
      if (!isOptional) refuse(messages.noColumn, name);
      continue;
    }
    removedNames.push(name);
    if (clause.kind !== 'changeColumn') continue;
    newNameByOld.set(name, clause.to);
    const old = columns.get(name);
    const pattern = clause.pattern === 'same' ? old?.pattern : clause.pattern;
    changedColumns.push({ name: clause.to, pattern, type: clause.type ?? old?.type ?? '' });
  }
  for (const name of removedNames) columns.delete(name);
  for (const clause of additions) {
    if (!columns.has(clause.name)) columns.set(clause.name, clause);
    else if (!clause.isOptional) refuse(messages.columnExists, clause.name);
  }
  const droppedNames = new Set(removedNames.filter((name) => !newNameByOld.has(name) && !columns.has(name)));
  for (const column of changedColumns) columns.set(column.name, column);
  definition.columns = packColumns([...columns.values()]);
  definition.isAltered = true;
  if (removedNames.length === 0) return;
  // Remove the dropped columns from each index, and drop an index that has no columns left.
  definition.indexes = definition.indexes.flatMap((index) => {
    const parts = index.parts
      .filter(({ column }) => column === undefined || !droppedNames.has(column))
      .map((part) => ({ ...part, column: newNameByOld.get(part.column ?? '') ?? part.column }));
    return parts.length === 0 ? [] : { ...index, parts };
  });
}

/** MySQL allows 64 indexes on a table, and TiDB up to 512. Source: TiDB documentation, tidb-limitations. */
const maxIndexes = 512;

/**
 * Adds indexes, and gives each unnamed index a name. Drops a foreign key's automatic index if another index now covers
 * it.
 */
function addIndexes(definition: Definition, clauses: readonly Clause[], refuse: Refuse): void {
  const indexes = [...definition.indexes];
  const existingNames = new Set(indexes.map(({ name }) => name));
  for (const clause of clauses) {
    if (clause.kind !== 'addIndex') continue;
    if (indexes.length > maxIndexes) refuse(messages.tooManyIndexes, '');
    else if (!clause.isOptional || !existingNames.has(clause.index.name || baseName(clause.index)))
      indexes.push(clause.index);
  }
  const isCovered = (index: Index, position: number) =>
    index.kind === 'foreign' &&
    indexes.some(
      (other, otherPosition) =>
        otherPosition !== position && replaces(other, index, otherPosition > position),
    );
  const remainingIndexes = indexes.filter((index, position) => !isCovered(index, position));
  const names = new Set<string>();
  const lastSuffixByBase = new Map<string, number>();
  const namedIndexes: Index[] = [];
  for (const index of remainingIndexes) {
    if (names.has(index.name)) {
      refuse(messages.indexExists, index.name);
      continue;
    }
    const base = baseName(index);
    let name = index.name || base;
    while (index.name === '' && (names.has(name) || name === 'primary')) {
      lastSuffixByBase.set(base, (lastSuffixByBase.get(base) ?? 1) + 1);
      name = `${base}_${lastSuffixByBase.get(base)}`;
    }
    names.add(name);
    namedIndexes.push(name === index.name ? index : { ...index, name });
  }
  definition.indexes = namedIndexes;
}

/** Returns the default name of an index, which is its first column. Duplicates get `_2`, `_3` and so on. */
function baseName({ parts }: Index): string {
  return parts[0]?.column ?? 'functional_index';
}

/**
 * Returns whether `other` makes a foreign key's automatic index (the second argument) redundant by starting with the
 * same columns. If both indexes are automatic and equal, the later one stays.
 */
function replaces(other: Index, { parts }: Index, isOtherLater: boolean): boolean {
  if (
    other.kind === 'search' ||
    (other.kind === 'foreign' && other.parts.length === parts.length && !isOtherLater)
  )
    return false;
  return parts.every(
    ({ column }, position) => other.parts[position]?.column === column && other.parts[position]?.prefix === 0,
  );
}

function changePartitions(definition: Definition, clause: Clause, refuse: Refuse): void {
  if (clause.kind !== 'changePartitions' && clause.kind !== 'resizePartitions' && clause.kind !== 'policy')
    return;
  const { partitions } = definition;
  if (partitions === undefined) {
    refuse(messages.partitionsUnknown, '');
    return;
  }
  const names = new Set(partitions.map(({ name }) => name));
  if (clause.kind === 'resizePartitions') {
    const count = Math.max(1, partitions.length + clause.by);
    definition.partitions = [...partitions.slice(0, count), ...numberedPartitions(partitions.length, count)];
  } else if (clause.kind === 'policy') {
    const { partition = '', policy } = clause;
    if (!names.has(partition)) refuse(messages.noPartition, partition);
    definition.partitions = partitions.map((one) => (one.name === partition ? { ...one, policy } : one));
  } else {
    for (const name of clause.dropped)
      if (!names.delete(name) && !clause.isOptional) refuse(messages.noPartition, name);
    definition.partitions = [
      ...partitions.filter(({ name }) => names.has(name)),
      ...clause.added.filter(({ name }) => !names.has(name)),
    ];
  }
}

/**
 * Summarizes a table's keys for the plan. Only the first column of the primary key decides where a row is stored.
 * Without a primary key, TiDB stores rows by a hidden ID. Source: TiDB documentation, clustered-indexes and
 * shard-row-id-bits.
 */
export function summarizeKeys({
  columns,
  indexes,
  shardBits,
  partitions,
  policy,
}: Definition): Omit<ImportedTable, 'name'> {
  const primaryKey = indexes.find(({ kind }) => kind === 'primary');
  const isSharded = shardBits > 0 && primaryKey?.clustered !== true;
  const keyPattern = isSharded
    ? 'shard_row_id'
    : columns.patterns.find(({ name }) => name === primaryKey?.parts[0]?.column)?.pattern;
  // AUTO_RANDOM implies a clustered key. The value stays undefined if the statement does not decide it.
  const clustered =
    isSharded || primaryKey === undefined ? false : keyPattern === 'auto_random' || primaryKey.clustered;
  return {
    indexes: indexes.length - (primaryKey === undefined ? 0 : 1),
    ...(keyPattern === undefined ? {} : { primary: keyPattern }),
    ...(keyPattern === 'auto_increment' && primaryKey && keyTypeOf(columns, primaryKey)),
    ...(clustered === undefined ? {} : { clustered }),
    ...(partitions === undefined ? {} : { partitions: partitions.length }),
    ...(policy === undefined ? {} : { policy }),
  };
}

/** TiDB changes a key to AUTO_RANDOM only if it is one BIGINT column, and only with the same sign. */
function keyTypeOf(columns: Definition['columns'], { parts }: Index): Pick<ImportedTable, 'keyType'> {
  const { type = '' } = unpackColumns(columns).get(parts[0]?.column ?? '') ?? {};
  if (parts.length > 1 || !/^(?:BIGINT|INT8|SERIAL)\b/.test(type)) return { keyType: 'other' };
  return /UNSIGNED|SERIAL/.test(type) ? { keyType: 'bigint_unsigned' } : {};
}
