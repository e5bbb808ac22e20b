/** Reads the items of CREATE TABLE and the clauses of ALTER TABLE. Source: the manuals of MySQL 8.4, MariaDB and TiDB. */

import type { Pattern } from './columns';
import type { Clause, Index, Partition, TiflashReplicas } from './script';
import { Cursor, nameOf, splitAtCommas, type Term } from './terms';

const timeTypes = new Set(['DATE', 'DATETIME', 'TIMESTAMP']);
const constraintWords = ['PRIMARY', 'UNIQUE', 'FOREIGN', 'CHECK'];
const keyStarts = new Set([...constraintWords, 'CONSTRAINT', 'KEY', 'INDEX', 'FULLTEXT', 'SPATIAL']);
/** Matches the clauses and options that change no key, index or partition. */
const withoutEffect =
  /^(?:\w+_\w+|ALGORITHM|LOCK|ALTER|ENGINE|DEFAULT|CHARACTER|CHARSET|COLLATE|COMMENT|COMPRESSION|CONNECTION|CHECKSUM|DATA|INDEX|ENCRYPTION|ENCRYPTED|PASSWORD|TABLESPACE|STORAGE|UNION|TRANSACTIONAL|DISABLE|ENABLE|DISCARD|IMPORT|FORCE|WITH|WITHOUT|SET|TTL|REMOVE|CACHE|NOCACHE|COMPACT|ATTRIBUTES|PLACEMENT|PARTITION|AFFINITY)$/;
/** Matches the clauses that end in a comma-separated list. */
const listClause =
  /^(?:(?:DROP|REORGANIZE|TRUNCATE|ANALYZE|CHECK|OPTIMIZE|REBUILD|REPAIR|EXCHANGE|COMPACT) PARTITION|ORDER BY)$/;
/** The most partitions that MySQL and TiDB allow. */
const partitionsMost = 8192;

const lower = (term: Term | undefined) => nameOf(term).toLowerCase();

/** Reads a column, an index or a constraint, as in CREATE TABLE and after ADD. */
export function readItem(item: readonly Term[], isOptional = false): Clause[] {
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
  const { name, pattern, keys } = readColumn(item, isOptional);
  return [{ kind: 'addColumn', name, pattern, isOptional }, ...keys];
}

function readColumn(item: readonly Term[], isOptional: boolean) {
  const name = lower(item[0]);
  const type = item[1]?.word ?? '';
  let pattern: Pattern = timeTypes.has(type) ? 'sequential' : undefined;
  let isPrimary = false;
  let isUnique = false;
  for (let at = 1; at < item.length; at++) {
    const word = item[at]?.inner?.[0]?.word === 'NEXTVAL' ? 'NEXTVAL' : item[at]?.word;
    // MySQL 8 and TiDB ignore REFERENCES in a column.
    if (word === 'AFTER' || word === 'REFERENCES') at++;
    else if (word === 'AUTO_RANDOM') pattern = 'auto_random';
    else if (word === 'AUTO_INCREMENT') pattern = 'auto_increment';
    else if (word === 'SERIAL') [pattern, isUnique] = ['auto_increment', true];
    else if (word === 'NEXTVAL' || (word === 'NEXT' && item[at + 1]?.word === 'VALUE'))
      pattern ??= 'sequential';
    else if (word === 'UNIQUE') isUnique = true;
    // In a column, KEY alone means PRIMARY KEY.
    else if (word === 'KEY' && item[at - 1]?.word !== 'UNIQUE') isPrimary = true;
  }
  const keys: Clause[] = [];
  const add = (index: Omit<Index, 'parts'>) =>
    keys.push({
      kind: 'addIndex',
      index: { ...index, parts: [{ column: name, isPrefix: false }] },
      isOptional,
    });
  if (isPrimary) add({ name: 'primary', kind: 'primary', ...clusteringOf(item) });
  if (isUnique) add({ name: '', kind: 'unique' });
  return { name, pattern, keys };
}

function readKey(item: readonly Term[]): Clause[] {
  const cursor = new Cursor(item);
  const isConstraint = cursor.take('CONSTRAINT');
  let isOptional = cursor.take('IF', 'NOT', 'EXISTS');
  const constraint = isConstraint && !constraintWords.includes(cursor.word()) ? lower(cursor.next()) : '';
  const word = cursor.next()?.word ?? '';
  if (word === 'CHECK') return [];
  cursor.takeOne('KEY', 'INDEX');
  isOptional = cursor.take('IF', 'NOT', 'EXISTS') || isOptional;
  const own = cursor.word() === '(' || cursor.word() === 'USING' ? '' : lower(cursor.next());
  // MySQL names the index of a foreign key after its constraint.
  const name = word === 'PRIMARY' ? 'primary' : word === 'FOREIGN' ? constraint || own : own || constraint;
  return [indexClause(word, name, cursor.rest(), isOptional)];
}

/**
 * Returns the clause that adds an index. `word` precedes KEY or INDEX. The first parentheses in `terms` list the
 * columns.
 */
export function indexClause(word: string, name: string, terms: readonly Term[], isOptional: boolean): Clause {
  const columns = terms.find(({ inner }) => inner)?.inner;
  if (columns === undefined) return { kind: 'unknown', text: `${word} ${name}` };
  const parts = splitAtCommas(columns).map(([first, second]) => ({
    column: first?.inner === undefined ? lower(first) : undefined,
    isPrefix: second?.inner !== undefined,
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
    index: { name, kind: kinds[word] ?? 'search', parts, ...clusteringOf(terms) },
    isOptional,
  };
}

function clusteringOf(terms: readonly Term[]): Pick<Index, 'clustered'> {
  const word = terms.find((term) => term.word === 'CLUSTERED' || term.word === 'NONCLUSTERED')?.word;
  return word === undefined ? {} : { clustered: word === 'CLUSTERED' };
}

/** Reads the options and the partitions of a table. */
export function readOptions(terms: readonly Term[]): Clause[] {
  const clauses: Clause[] = [];
  const bits = numberAfter('SHARD_ROW_ID_BITS', terms);
  if (bits !== undefined) clauses.push({ kind: 'shardBits', bits });
  const placed = policyIn(terms);
  if (placed !== undefined) clauses.push({ kind: 'policy', ...placed });
  if (indexOfPair('REMOVE', 'PARTITIONING', terms) >= 0)
    clauses.push({ kind: 'setPartitions', partitions: undefined });
  const at = indexOfPair('PARTITION', 'BY', terms);
  if (at < 0) return clauses;
  // TiDB has no subpartitions, so they are not counted.
  const isHashed = /^(?:HASH|KEY|LINEAR)$/.test(terms[at + 2]?.word ?? '');
  const count = numberAfter('PARTITIONS', terms) ?? (isHashed ? 1 : undefined);
  const partitions = partitionsIn(terms) ?? (count === undefined ? undefined : numbered(0, count));
  return [...clauses, { kind: 'setPartitions', partitions }];
}

/** Returns the partitions from `from` up to, but not including, `to`, with the server's default names. */
export function numbered(from: number, to: number): Partition[] {
  return Array.from({ length: Math.min(to, partitionsMost) - from }, (_, at) => ({ name: `p${from + at}` }));
}

function partitionsIn(terms: readonly Term[]): Partition[] | undefined {
  const list = terms.find(({ inner }) => inner?.[0]?.word === 'PARTITION')?.inner;
  return list && splitAtCommas(list).map((item) => ({ name: lower(item[1]), ...policyIn(item) }));
}

/** Returns the policy of a `PLACEMENT POLICY = name` clause among the terms, or undefined if there is no such clause. */
export function policyIn(terms: readonly Term[]): { readonly policy: string | undefined } | undefined {
  const at = indexOfPair('PLACEMENT', 'POLICY', terms);
  if (at < 0) return undefined;
  const policy = nameOf(terms[at + (/^(?:=|SET)$/.test(terms[at + 2]?.word ?? '') ? 3 : 2)]);
  return { policy: /^(?:default|)$/i.test(policy) ? undefined : policy };
}

/** Returns the setting of a `SET TIFLASH REPLICA` clause among the terms, or undefined if it is missing or invalid. */
export function tiflashIn(terms: readonly Term[]): TiflashReplicas | undefined {
  const at = indexOfPair('SET', 'TIFLASH', terms);
  const count = at < 0 ? undefined : numberAfter('REPLICA', terms.slice(at));
  if (count === undefined) return undefined;
  const rest = terms.slice(at + 4);
  if (rest[0]?.word !== 'LOCATION') return { count, labels: [] };
  const end = rest.findIndex(({ word, text }, index) => index > 1 && word !== ',' && !/^["']/.test(text));
  const labels = rest.slice(2, end < 0 ? undefined : end).filter(({ word }) => word !== ',');
  return rest[1]?.word === 'LABELS' && labels.length > 0 ? { count, labels: labels.map(nameOf) } : undefined;
}

function indexOfPair(first: string, second: string, terms: readonly Term[]): number {
  return terms.findIndex(({ word }, at) => word === first && terms[at + 1]?.word === second);
}

function numberAfter(option: string, terms: readonly Term[]): number | undefined {
  const at = terms.findIndex(({ word }) => word === option);
  const value = at < 0 ? '' : (terms[at + (terms[at + 1]?.word === '=' ? 2 : 1)]?.word ?? '');
  return /^\d+$/.test(value) ? Number(value) : undefined;
}

/** Reads the clauses after `ALTER TABLE name`. `renamed` points at the new name of a `RENAME TO` clause. */
export function readAlterations(terms: readonly Term[]): { clauses: Clause[]; renamed: Cursor | undefined } {
  const clauses: Clause[][] = [];
  let renamed: Cursor | undefined;
  const items = splitAtCommas(terms);
  for (const [at, item] of items.entries()) {
    const cursor = new Cursor(item);
    if (listClause.test(`${cursor.word()} ${cursor.word(1)}`)) {
      clauses.push(readListClause(new Cursor(items.slice(at).flat())));
      break;
    }
    if (cursor.word() === 'SET' && cursor.word(1) === 'TIFLASH' && cursor.word(2) === 'REPLICA') {
      const replicas = tiflashIn(items.slice(at).flat());
      clauses.push([
        replicas ? { kind: 'tiflash', replicas } : { kind: 'unknown', text: 'SET TIFLASH REPLICA' },
      ]);
      // The rest is its comma-separated list of labels. TiDB allows no other change in the same statement.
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
    // PARTITION BY follows the last clause without a comma.
    if (item[0]?.word !== 'PARTITION' || item[1]?.word === 'BY') clauses.push(readOptions(item));
  }
  return { clauses: clauses.flat(), renamed };
}

function readListClause(cursor: Cursor): Clause[] {
  if (!cursor.take('DROP', 'PARTITION') && !cursor.take('REORGANIZE', 'PARTITION')) return [];
  const isOptional = cursor.take('IF', 'EXISTS');
  const rest = cursor.rest();
  const dropped = rest.filter(({ word }) => word !== 'INTO' && word !== '(').map(lower);
  return [{ kind: 'changePartitions', dropped, added: partitionsIn(rest) ?? [], isOptional }];
}

/** Reads one clause of ALTER TABLE. Returns undefined if the clause is not understood. */
function readAlteration(cursor: Cursor): Clause[] | undefined {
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
      const old = verb === 'CHANGE' ? lower(cursor.next()) : undefined;
      const { name, pattern, keys } = readColumn(cursor.rest(), false);
      return [{ kind: 'changeColumn', name: old ?? name, to: name, pattern, isOptional }, ...keys];
    }
    case 'RENAME': {
      const isColumn = cursor.next()?.word === 'COLUMN';
      const isOptional = cursor.take('IF', 'EXISTS');
      const [name = '', , to] = cursor.rest().map(lower);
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
      const placed = cursor.word() === 'BY' ? undefined : policyIn(cursor.rest());
      return placed === undefined ? [] : [{ kind: 'policy', ...placed, partition: lower(cursor.next()) }];
    }
    case 'CONVERT':
      return cursor.word() === 'TO' ? [] : undefined;
    default:
      return withoutEffect.test(verb) ? [] : undefined;
  }
}

function readAddition(cursor: Cursor): Clause[] | undefined {
  const isPartition = cursor.take('PARTITION');
  cursor.take('COLUMN');
  const isOptional = cursor.take('IF', 'NOT', 'EXISTS');
  const rest = cursor.rest();
  if (isPartition) {
    const [added, by] = [partitionsIn(rest), numberAfter('PARTITIONS', rest)];
    if (added !== undefined) return [{ kind: 'changePartitions', dropped: [], added, isOptional }];
    return by === undefined ? undefined : [{ kind: 'resizePartitions', by }];
  }
  const list = rest[0]?.inner;
  if (list !== undefined) return splitAtCommas(list).flatMap((item) => readItem(item, isOptional));
  const end = indexOfPair('PARTITION', 'BY', rest);
  return rest.length < 2 ? undefined : readItem(end < 0 ? rest : rest.slice(0, end), isOptional);
}

function readRemoval(cursor: Cursor): Clause[] | undefined {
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
  const name = lower(cursor.next());
  const kind = word === 'COLUMN' ? 'dropColumn' : word === 'CONSTRAINT' ? 'dropConstraint' : 'dropIndex';
  return name === '' ? undefined : [{ kind, name, isOptional }];
}
