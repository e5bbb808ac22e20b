/**
 * Reads the items of CREATE TABLE and the clauses of ALTER TABLE. The input is a list of terms: words, quoted names and
 * symbols. A pair of parentheses is one term, with its content in `inner`. Source: the manuals of MySQL 8.4, MariaDB
 * and TiDB.
 */

import type { Pattern } from './columns';
import type { Clause, Index, Partition, TiflashReplicas } from './script';
import { type SqlTerm, splitAtCommas, TermReader, unquotedName } from './terms';

/** The column types whose values are assumed to increase with each insert. */
const timeTypes = new Set(['DATE', 'DATETIME', 'TIMESTAMP']);
/** The column types whose arguments decide how a value is stored. */
const typesWithArguments = new Set(['DECIMAL', 'NUMERIC', 'DEC', 'FIXED', 'ENUM', 'SET']);
const constraintWords = ['PRIMARY', 'UNIQUE', 'FOREIGN', 'CHECK'];
const keyStarts = new Set([...constraintWords, 'CONSTRAINT', 'KEY', 'INDEX', 'FULLTEXT', 'SPATIAL']);
/** Matches the clauses and options that change no key, index or partition. */
const withoutEffect =
  /^(?:\w+_\w+|ALGORITHM|LOCK|ALTER|ENGINE|DEFAULT|CHARACTER|CHARSET|COLLATE|COMMENT|COMPRESSION|CONNECTION|CHECKSUM|DATA|INDEX|ENCRYPTION|ENCRYPTED|PASSWORD|TABLESPACE|STORAGE|UNION|TRANSACTIONAL|DISABLE|ENABLE|DISCARD|IMPORT|FORCE|WITH|WITHOUT|SET|TTL|REMOVE|CACHE|NOCACHE|COMPACT|ATTRIBUTES|PLACEMENT|PARTITION|AFFINITY)$/;
/** Matches the clauses that end in a comma-separated list. */
const listClause =
  /^(?:(?:DROP|REORGANIZE|TRUNCATE|ANALYZE|CHECK|OPTIMIZE|REBUILD|REPAIR|EXCHANGE|COMPACT) PARTITION|ORDER BY)$/;
/** The most partitions that MySQL and TiDB allow. */
const maxPartitions = 8192;

const lowerNameOf = (term: SqlTerm | undefined) => unquotedName(term).toLowerCase();

/**
 * Reads a column, an index or a constraint, as in CREATE TABLE and after ADD. A clause `isOptional` if it has IF EXISTS
 * or IF NOT EXISTS.
 */
export function readItem(item: readonly SqlTerm[], isOptional = false): Clause[] {
  const first = item[0]?.word ?? '';
  const second = item[1]?.word ?? '';
  if (
    item.length === 0 ||
    (first === 'PERIOD' && second === 'FOR') ||
    (first === 'SYSTEM' && second === 'VERSIONING')
  )
    return [];
  if (
    keyStarts.has(first) ||
    ((first === 'VECTOR' || first === 'COLUMNAR') && (second === 'INDEX' || second === 'KEY'))
  )
    return readKey(item);
  const { name, pattern, type, keys } = readColumn(item, isOptional);
  return [{ kind: 'addColumn', name, pattern, type, isOptional }, ...keys];
}

/** Returns a column's name, how its values are generated (`pattern`), and the indexes that its attributes add (`keys`). */
function readColumn(item: readonly SqlTerm[], isOptional: boolean) {
  const name = lowerNameOf(item[0]);
  let type = item[1]?.word ?? '';
  const typeArguments = typesWithArguments.has(type) ? item[2]?.inner : undefined;
  let pattern: Pattern = timeTypes.has(type) ? 'sequential' : undefined;
  let isPrimary = false;
  let isUnique = false;
  for (let position = 1; position < item.length; position++) {
    const word = item[position]?.inner?.[0]?.word === 'NEXTVAL' ? 'NEXTVAL' : item[position]?.word;
    // Skip the name after AFTER or REFERENCES. MySQL 8 and TiDB ignore REFERENCES in a column, so it adds no index.
    if (word === 'AFTER' || word === 'REFERENCES') position++;
    else if (word === 'AUTO_RANDOM') pattern = 'auto_random';
    else if (word === 'AUTO_INCREMENT') pattern = 'auto_increment';
    else if (word === 'SERIAL') [pattern, isUnique] = ['auto_increment', true];
    else if (word === 'NEXTVAL' || (word === 'NEXT' && item[position + 1]?.word === 'VALUE'))
      pattern ??= 'sequential';
    else if (word === 'UNSIGNED' || word === 'AS' || word === 'STORED' || word === 'PERSISTENT')
      type += ` ${word}`;
    else if (word === 'COLLATE') type += ` COLLATE ${unquotedName(item[position + 1]).toUpperCase()}`;
    else if (word === 'UNIQUE') isUnique = true;
    // In a column, KEY alone means PRIMARY KEY.
    else if (word === 'KEY' && item[position - 1]?.word !== 'UNIQUE') isPrimary = true;
  }
  const keys: Clause[] = [];
  const addIndex = (index: Omit<Index, 'parts'>) =>
    keys.push({
      kind: 'addIndex',
      index: { ...index, parts: [{ column: name, prefix: 0 }] },
      isOptional,
    });
  if (isPrimary) addIndex({ name: 'primary', kind: 'primary', ...clusteringOf(item) });
  if (isUnique) addIndex({ name: '', kind: 'unique' });
  for (const term of typeArguments ?? [])
    if (term.word !== ',') type += `\n${unquotedName(term).replace(/[\0\n]/g, ' ')}`;
  return { name, pattern, type, keys };
}

/** Reads an index or a constraint. A CHECK constraint adds no index, so it returns no clause. */
function readKey(item: readonly SqlTerm[]): Clause[] {
  const cursor = new TermReader(item);
  const isConstraint = cursor.take('CONSTRAINT');
  let isOptional = cursor.take('IF', 'NOT', 'EXISTS');
  const constraintName =
    isConstraint && !constraintWords.includes(cursor.word()) ? lowerNameOf(cursor.next()) : '';
  const kindWord = cursor.next()?.word ?? '';
  if (kindWord === 'CHECK') return [];
  cursor.takeOne('KEY', 'INDEX');
  isOptional = cursor.take('IF', 'NOT', 'EXISTS') || isOptional;
  const indexName = cursor.word() === '(' || cursor.word() === 'USING' ? '' : lowerNameOf(cursor.next());
  // MySQL names the index of a foreign key after its constraint.
  const name =
    kindWord === 'PRIMARY'
      ? 'primary'
      : kindWord === 'FOREIGN'
        ? constraintName || indexName
        : indexName || constraintName;
  return [indexClause(kindWord, name, cursor.rest(), isOptional)];
}

/**
 * Returns the clause that adds an index. `kindWord` is a word such as PRIMARY, UNIQUE or FULLTEXT. The index's columns
 * are in the first pair of parentheses in `terms`.
 */
export function indexClause(
  kindWord: string,
  name: string,
  terms: readonly SqlTerm[],
  isOptional: boolean,
): Clause {
  const columns = terms.find(({ inner }) => inner)?.inner;
  if (columns === undefined) return { kind: 'unknown', text: `${kindWord} ${name}` };
  const parts = splitAtCommas(columns).map(([first, second]) => ({
    column: first?.inner === undefined ? lowerNameOf(first) : undefined,
    prefix: Number(second?.inner?.[0]?.word ?? 0),
  }));
  const kinds: Record<string, Index['kind']> = {
    PRIMARY: 'primary',
    UNIQUE: 'unique',
    FOREIGN: 'foreign',
    KEY: 'plain',
    INDEX: 'plain',
  };
  return {
    kind: 'addIndex',
    // Any other kind, such as FULLTEXT, counts as a search index.
    index: { name, kind: kinds[kindWord] ?? 'search', parts, ...clusteringOf(terms) },
    isOptional,
  };
}

function clusteringOf(terms: readonly SqlTerm[]): Pick<Index, 'clustered'> {
  const word = terms.find((term) => term.word === 'CLUSTERED' || term.word === 'NONCLUSTERED')?.word;
  return word === undefined ? {} : { clustered: word === 'CLUSTERED' };
}

/** Reads the options and the partitions of a table. */
export function readOptions(terms: readonly SqlTerm[]): Clause[] {
  const clauses: Clause[] = [];
  const bits = numberAfter('SHARD_ROW_ID_BITS', terms);
  if (bits !== undefined) clauses.push({ kind: 'shardBits', bits });
  const policyClause = policyIn(terms);
  if (policyClause !== undefined) clauses.push({ kind: 'policy', ...policyClause });
  if (indexOfPair('REMOVE', 'PARTITIONING', terms) >= 0)
    clauses.push({ kind: 'setPartitions', partitions: undefined });
  const partitionByIndex = indexOfPair('PARTITION', 'BY', terms);
  if (partitionByIndex < 0) return clauses;
  // HASH and KEY partitioning default to one partition. TiDB has no subpartitions, so they are not counted.
  const isHashed = /^(?:HASH|KEY|LINEAR)$/.test(terms[partitionByIndex + 2]?.word ?? '');
  const count = numberAfter('PARTITIONS', terms) ?? (isHashed ? 1 : undefined);
  const partitions = partitionsIn(terms) ?? (count === undefined ? undefined : numberedPartitions(0, count));
  return [...clauses, { kind: 'setPartitions', partitions }];
}

/** Returns the partitions from `from` up to, but not including, `to`, with the server's default names. */
export function numberedPartitions(from: number, to: number): Partition[] {
  return Array.from({ length: Math.min(to, maxPartitions) - from }, (_, offset) => ({
    name: `p${from + offset}`,
  }));
}

function partitionsIn(terms: readonly SqlTerm[]): Partition[] | undefined {
  const list = terms.find(({ inner }) => inner?.[0]?.word === 'PARTITION')?.inner;
  return list && splitAtCommas(list).map((item) => ({ name: lowerNameOf(item[1]), ...policyIn(item) }));
}

/** Returns the policy of a `PLACEMENT POLICY = name` clause among the terms, or undefined if there is no such clause. */
export function policyIn(terms: readonly SqlTerm[]): { readonly policy: string | undefined } | undefined {
  const start = indexOfPair('PLACEMENT', 'POLICY', terms);
  if (start < 0) return undefined;
  // The name may follow `=` or `SET`. The name `default` means that there is no policy.
  const policy = unquotedName(terms[start + (/^(?:=|SET)$/.test(terms[start + 2]?.word ?? '') ? 3 : 2)]);
  return { policy: /^(?:default|)$/i.test(policy) ? undefined : policy };
}

/** Returns the setting of a `SET TIFLASH REPLICA` clause among the terms, or undefined if it is missing or invalid. */
export function tiflashIn(terms: readonly SqlTerm[]): TiflashReplicas | undefined {
  const start = indexOfPair('SET', 'TIFLASH', terms);
  const count = start < 0 ? undefined : numberAfter('REPLICA', terms.slice(start));
  if (count === undefined) return undefined;
  // `SET TIFLASH REPLICA count` is four terms. `LOCATION LABELS` and a list of quoted labels may follow.
  const rest = terms.slice(start + 4);
  if (rest[0]?.word !== 'LOCATION') return { count, labels: [] };
  const end = rest.findIndex(({ word, text }, index) => index > 1 && word !== ',' && !/^["']/.test(text));
  const labels = rest.slice(2, end < 0 ? undefined : end).filter(({ word }) => word !== ',');
  return rest[1]?.word === 'LABELS' && labels.length > 0
    ? { count, labels: labels.map(unquotedName) }
    : undefined;
}

function indexOfPair(first: string, second: string, terms: readonly SqlTerm[]): number {
  return terms.findIndex(({ word }, index) => word === first && terms[index + 1]?.word === second);
}

function numberAfter(option: string, terms: readonly SqlTerm[]): number | undefined {
  const index = terms.findIndex(({ word }) => word === option);
  const value = index < 0 ? '' : (terms[index + (terms[index + 1]?.word === '=' ? 2 : 1)]?.word ?? '');
  return /^\d+$/.test(value) ? Number(value) : undefined;
}

/** Reads the clauses after `ALTER TABLE name`. If the table is renamed, also returns a cursor at its new name. */
export function readAlterations(terms: readonly SqlTerm[]): {
  clauses: Clause[];
  renamed: TermReader | undefined;
} {
  const clauses: Clause[][] = [];
  let renamed: TermReader | undefined;
  const items = splitAtCommas(terms);
  for (const [index, item] of items.entries()) {
    const cursor = new TermReader(item);
    if (listClause.test(`${cursor.word()} ${cursor.word(1)}`)) {
      clauses.push(readListClause(new TermReader(items.slice(index).flat())));
      break;
    }
    if (cursor.word() === 'SET' && cursor.word(1) === 'TIFLASH' && cursor.word(2) === 'REPLICA') {
      const replicas = tiflashIn(items.slice(index).flat());
      clauses.push([
        replicas ? { kind: 'tiflash', replicas } : { kind: 'unknown', text: 'SET TIFLASH REPLICA' },
      ]);
      // The remaining items are the comma-separated labels of this clause. TiDB allows no other change in the same
      // statement.
      break;
    }
    if (cursor.word() === 'RENAME' && !/^(?:COLUMN|INDEX|KEY)$/.test(cursor.word(1))) {
      cursor.next();
      cursor.takeOne('TO', 'AS', '=');
      renamed = cursor;
    } else if (item.length > 0)
      clauses.push(
        readAlteration(cursor) ?? [
          {
            kind: 'unknown',
            text: item
              .slice(0, 3)
              .map(({ text }) => text)
              .join(' '),
          },
        ],
      );
    // Table options and PARTITION BY may follow a clause without a comma, so each item is also searched for them. An
    // item about a single partition is skipped, because its options are not the table's.
    if (item[0]?.word !== 'PARTITION' || item[1]?.word === 'BY') clauses.push(readOptions(item));
  }
  return { clauses: clauses.flat(), renamed };
}

/** Reads a clause that ends in a list. Only DROP PARTITION and REORGANIZE PARTITION change the table. */
function readListClause(cursor: TermReader): Clause[] {
  if (!cursor.take('DROP', 'PARTITION') && !cursor.take('REORGANIZE', 'PARTITION')) return [];
  const isOptional = cursor.take('IF', 'EXISTS');
  const rest = cursor.rest();
  const dropped = rest.filter(({ word }) => word !== 'INTO' && word !== '(').map(lowerNameOf);
  return [{ kind: 'changePartitions', dropped, added: partitionsIn(rest) ?? [], isOptional }];
}

/** Reads one clause of ALTER TABLE. Returns undefined if the clause is not understood. */
function readAlteration(cursor: TermReader): Clause[] | undefined {
  const verb = cursor.next()?.word ?? '';
  switch (verb) {
    case 'ADD':
      return readAddition(cursor);
    case 'DROP':
      return readRemoval(cursor);
    case 'MODIFY':
    case 'CHANGE': {
      cursor.take('COLUMN');
      const isOptional = cursor.take('IF', 'EXISTS');
      const oldName = verb === 'CHANGE' ? lowerNameOf(cursor.next()) : undefined;
      const { name, pattern, type, keys } = readColumn(cursor.rest(), false);
      return [{ kind: 'changeColumn', name: oldName ?? name, to: name, pattern, type, isOptional }, ...keys];
    }
    case 'RENAME': {
      const isColumn = cursor.next()?.word === 'COLUMN';
      const isOptional = cursor.take('IF', 'EXISTS');
      const [name = '', , to] = cursor.rest().map(lowerNameOf);
      if (to === undefined) return undefined;
      return [
        isColumn
          ? { kind: 'changeColumn', name, to, pattern: 'same', isOptional }
          : { kind: 'renameIndex', name, to },
      ];
    }
    case 'COALESCE': {
      const count = numberAfter('PARTITION', cursor.rest());
      return count === undefined ? undefined : [{ kind: 'resizePartitions', by: -count }];
    }
    case 'PARTITION': {
      const policyClause = cursor.word() === 'BY' ? undefined : policyIn(cursor.rest());
      return policyClause === undefined
        ? []
        : [{ kind: 'policy', ...policyClause, partition: lowerNameOf(cursor.next()) }];
    }
    case 'CONVERT':
      return cursor.word() === 'TO' ? [] : undefined;
    default:
      return withoutEffect.test(verb) ? [] : undefined;
  }
}

function readAddition(cursor: TermReader): Clause[] | undefined {
  const isPartition = cursor.take('PARTITION');
  cursor.take('COLUMN');
  const isOptional = cursor.take('IF', 'NOT', 'EXISTS');
  const rest = cursor.rest();
  if (isPartition) {
    const [added, addedCount] = [partitionsIn(rest), numberAfter('PARTITIONS', rest)];
    if (added !== undefined) return [{ kind: 'changePartitions', dropped: [], added, isOptional }];
    return addedCount === undefined ? undefined : [{ kind: 'resizePartitions', by: addedCount }];
  }
  const list = rest[0]?.inner;
  if (list !== undefined) return splitAtCommas(list).flatMap((item) => readItem(item, isOptional));
  const end = indexOfPair('PARTITION', 'BY', rest);
  return rest.length < 2 ? undefined : readItem(end < 0 ? rest : rest.slice(0, end), isOptional);
}

function readRemoval(cursor: TermReader): Clause[] | undefined {
  if (cursor.take('PRIMARY', 'KEY')) return [{ kind: 'dropIndex', name: 'primary', isOptional: false }];
  // Dropping a foreign key does not drop its index.
  if (
    cursor.take('FOREIGN', 'KEY') ||
    cursor.take('CHECK') ||
    cursor.take('SYSTEM', 'VERSIONING') ||
    cursor.take('PERIOD', 'FOR')
  )
    return [];
  const word = cursor.takeOne('INDEX', 'KEY', 'CONSTRAINT', 'COLUMN') ?? 'COLUMN';
  const isOptional = cursor.take('IF', 'EXISTS');
  const name = lowerNameOf(cursor.next());
  const kind = word === 'COLUMN' ? 'dropColumn' : word === 'CONSTRAINT' ? 'dropConstraint' : 'dropIndex';
  return name === '' ? undefined : [{ kind, name, isOptional }];
}
