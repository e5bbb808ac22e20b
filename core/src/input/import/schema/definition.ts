/** Models the columns, indexes and partitions of one table, and applies the clauses of a statement to them. */

import { type Message, message, type Template } from '../../../base/messages/message';
import type { ImportedTable } from '../inventory';
import { numbered } from './clauses';
import { type Columns, type Pattern, packed, unpacked } from './columns';
import { messages } from './messages';
import type { Clause, Index, Partition } from './script';

export interface Definition {
  columns: Columns;
  /** True if a query created the table, so that it may have further columns. */
  readonly hasQuery: boolean;
  /** The indexes, including the primary key. */
  indexes: readonly Index[];
  partitions: readonly Partition[] | undefined;
  shardBits: number;
  policy: string | undefined;
}

/** Returns a table that has only columns. The other items of CREATE TABLE are applied to it afterwards. */
export function bareDefinition(columns: Columns, hasQuery: boolean): Definition {
  return {
    columns,
    hasQuery,
    indexes: [],
    partitions: undefined,
    shardBits: 0,
    policy: undefined,
  };
}

type Refuse = (reason: Template, name: string) => void;

/**
 * Applies the clauses of one statement, and returns the reasons for those that failed. As on the server, drops and
 * changes refer to the old names, and additions are applied last. Source: MySQL, sql/sql_table.cc.
 */
export function alter(definition: Definition, clauses: readonly Clause[]): Message[] {
  const reasons: Message[] = [];
  const refuse: Refuse = (reason, name) => reasons.push(message(reason, { name }));
  changeIndexes(definition, clauses, refuse);
  changeColumns(definition, clauses, refuse);
  addIndexes(definition, clauses, refuse);
  for (const clause of clauses) {
    if (clause.kind === 'unknown') reasons.push(message(messages.unknownClause, { text: clause.text }));
    else if (clause.kind === 'shardBits') definition.shardBits = clause.bits;
    else if (clause.kind === 'setPartitions') definition.partitions = clause.partitions;
    else if (clause.kind === 'policy' && clause.partition === undefined) definition.policy = clause.policy;
    else if (clause.kind !== 'tiflash') changePartitions(definition, clause, refuse);
  }
  return reasons;
}

function changeIndexes(definition: Definition, clauses: readonly Clause[], refuse: Refuse): void {
  const changed = new Map<Index, Index[]>();
  for (const clause of clauses) {
    if (clause.kind !== 'dropIndex' && clause.kind !== 'dropConstraint' && clause.kind !== 'renameIndex')
      continue;
    const index = definition.indexes.find(({ name }) => name === clause.name);
    if (clause.kind === 'dropConstraint') {
      // Any other constraint is a check or a foreign key.
      if (index?.kind === 'unique' || index?.kind === 'primary') changed.set(index, []);
    } else if (index === undefined) {
      if (clause.kind === 'renameIndex' || !clause.isOptional) refuse(messages.noIndex, clause.name);
    } else if (clause.kind === 'renameIndex') {
      // The server no longer replaces the index of a foreign key once a user has named it.
      changed.set(index, [
        { ...index, name: clause.to, kind: index.kind === 'foreign' ? 'plain' : index.kind },
      ]);
    } else changed.set(index, []);
  }
  if (changed.size > 0)
    definition.indexes = definition.indexes.flatMap((index) => changed.get(index) ?? index);
}

function changeColumns(definition: Definition, clauses: readonly Clause[], refuse: Refuse): void {
  if (!clauses.some(({ kind }) => kind.endsWith('Column'))) return;
  const { hasQuery } = definition;
  const columns = unpacked(definition.columns);
  const additions = clauses.filter((clause) => clause.kind === 'addColumn');
  const added = new Set(additions.map(({ name }) => name));
  const renamed = new Map<string, string>();
  const changed: [string, Pattern][] = [];
  const removed: string[] = [];
  for (const clause of clauses) {
    if (clause.kind !== 'dropColumn' && clause.kind !== 'changeColumn') continue;
    const { name, isOptional } = clause;
    if (!columns.has(name) && !hasQuery && !added.has(name)) {
      if (!isOptional) refuse(messages.noColumn, name);
      continue;
    }
    removed.push(name);
    if (clause.kind !== 'changeColumn') continue;
    renamed.set(name, clause.to);
    changed.push([clause.to, clause.pattern === 'same' ? columns.get(name) : clause.pattern]);
  }
  for (const name of removed) columns.delete(name);
  for (const clause of additions) {
    if (!columns.has(clause.name)) columns.set(clause.name, clause.pattern);
    else if (!clause.isOptional) refuse(messages.hasColumn, clause.name);
  }
  const gone = new Set(removed.filter((name) => !renamed.has(name) && !columns.has(name)));
  for (const [name, pattern] of changed) columns.set(name, pattern);
  definition.columns = packed([...columns].map(([name, pattern]) => ({ name, pattern })));
  if (removed.length === 0) return;
  // An index loses a dropped column, and is dropped with its last column.
  definition.indexes = definition.indexes.flatMap((index) => {
    const parts = index.parts
      .filter(({ column }) => column === undefined || !gone.has(column))
      .map((part) => ({ ...part, column: renamed.get(part.column ?? '') ?? part.column }));
    return parts.length === 0 ? [] : { ...index, parts };
  });
}

/** MySQL allows 64 indexes on a table, and TiDB up to 512. Source: TiDB documentation, tidb-limitations. */
const indexesMost = 512;

function addIndexes(definition: Definition, clauses: readonly Clause[], refuse: Refuse): void {
  const all = [...definition.indexes];
  const old = new Set(all.map(({ name }) => name));
  for (const clause of clauses) {
    if (clause.kind !== 'addIndex') continue;
    if (all.length > indexesMost) refuse(messages.tooManyIndexes, '');
    else if (!clause.isOptional || !old.has(clause.index.name || baseName(clause.index)))
      all.push(clause.index);
  }
  const isCovered = (index: Index, at: number) =>
    index.kind === 'foreign' &&
    all.some((other, otherAt) => otherAt !== at && replaces(other, index, otherAt > at));
  const kept = all.filter((index, at) => !isCovered(index, at));
  const names = new Set<string>();
  const lastNumbers = new Map<string, number>();
  const named: Index[] = [];
  for (const index of kept) {
    if (names.has(index.name)) {
      refuse(messages.hasIndex, index.name);
      continue;
    }
    const base = baseName(index);
    let name = index.name || base;
    while (index.name === '' && (names.has(name) || name === 'primary')) {
      lastNumbers.set(base, (lastNumbers.get(base) ?? 1) + 1);
      name = `${base}_${lastNumbers.get(base)}`;
    }
    names.add(name);
    named.push(name === index.name ? index : { ...index, name });
  }
  definition.indexes = named;
}

/** Returns the default name of an index, which is its first column. Duplicates get `_2`, `_3` and so on. */
function baseName({ parts }: Index): string {
  return parts[0]?.column ?? 'functional_index';
}

/**
 * Returns whether `other` replaces a foreign key's own index because it starts with the same columns. Of equal ones,
 * the later stays.
 */
function replaces(other: Index, { parts }: Index, isLater: boolean): boolean {
  if (
    other.kind === 'search' ||
    (other.kind === 'foreign' && other.parts.length === parts.length && !isLater)
  )
    return false;
  return parts.every(
    ({ column }, at) => other.parts[at]?.column === column && other.parts[at]?.isPrefix === false,
  );
}

function changePartitions(definition: Definition, clause: Clause, refuse: Refuse): void {
  if (clause.kind !== 'changePartitions' && clause.kind !== 'resizePartitions' && clause.kind !== 'policy')
    return;
  const { partitions } = definition;
  if (partitions === undefined) {
    refuse(messages.noPartitions, '');
    return;
  }
  const names = new Set(partitions.map(({ name }) => name));
  if (clause.kind === 'resizePartitions') {
    const count = Math.max(1, partitions.length + clause.by);
    definition.partitions = [...partitions.slice(0, count), ...numbered(partitions.length, count)];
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
export function keysOf({
  columns,
  indexes,
  shardBits,
  partitions,
  policy,
}: Definition): Omit<ImportedTable, 'name'> {
  const key = indexes.find(({ kind }) => kind === 'primary');
  const isSharded = shardBits > 0 && key?.clustered !== true;
  const primary = isSharded
    ? 'shard_row_id'
    : columns.patterns.find(({ name }) => name === key?.parts[0]?.column)?.pattern;
  const clustered = isSharded || key === undefined ? false : primary === 'auto_random' || key.clustered;
  return {
    indexes: indexes.length - (key === undefined ? 0 : 1),
    ...(primary === undefined ? {} : { primary }),
    ...(clustered === undefined ? {} : { clustered }),
    ...(partitions === undefined ? {} : { partitions: partitions.length }),
    ...(policy === undefined ? {} : { policy }),
  };
}
