/** The columns, keys and options of a table, as far as they decide where TiDB puts its rows. */

import type { ImportedTable } from '../inventory';
import { nameOf, splitAtCommas, type Term } from './statement';

export interface Definition {
  /** For columns whose values follow a pattern, the plan's word for it. Names are in lower case. */
  readonly patterns: Map<string, string>;
  /** The first column of the primary key. */
  keyColumn?: string;
  clustered?: boolean;
  indexes: number;
  shardBits?: number;
  partitions?: number;
}

const indexWords = new Set(['KEY', 'INDEX', 'UNIQUE', 'FULLTEXT', 'SPATIAL']);
const constraintWords = new Set(['PRIMARY', 'UNIQUE', 'FOREIGN', 'CHECK']);
const timeTypes = new Set(['DATE', 'DATETIME', 'TIMESTAMP']);

/** Of `CREATE TABLE name (body) options`. */
export function readDefinition(body: readonly Term[], options: readonly Term[]): Definition {
  const definition: Definition = { patterns: new Map(), indexes: 0 };
  for (const item of splitAtCommas(body)) addItem(definition, item);
  addOptions(definition, options);
  return definition;
}

/** Applies what follows `ALTER TABLE name`. Some tools, such as phpMyAdmin, add all keys in this way. */
export function alter(definition: Definition, terms: readonly Term[]): void {
  for (const [verb, ...rest] of splitAtCommas(terms)) {
    const item = rest[0]?.word === 'COLUMN' ? rest.slice(1) : rest;
    if (verb?.word === 'ADD' || verb?.word === 'MODIFY') addItem(definition, item);
    else if (verb?.word === 'CHANGE') addItem(definition, item.slice(1));
  }
  addOptions(definition, terms);
}

function addItem(definition: Definition, item: readonly Term[]): void {
  const words = item.map(({ word }) => word);
  const [first = '', second = ''] = words;
  const kind = first === 'CONSTRAINT' ? (words.find((word) => constraintWords.has(word)) ?? '') : first;
  if (kind === 'PRIMARY') setKey(definition, item.find(({ inner }) => inner)?.inner?.[0], words);
  else if (indexWords.has(kind) || (kind === 'VECTOR' && indexWords.has(second))) definition.indexes++;
  else if (!constraintWords.has(kind) && kind !== 'PARTITION') addColumn(definition, item, words.slice(1));
}

function addColumn(definition: Definition, item: readonly Term[], words: readonly string[]): void {
  const pattern = patternOf(words, item);
  if (pattern !== undefined) definition.patterns.set(nameOf(item[0]).toLowerCase(), pattern);
  // In a column, KEY alone means PRIMARY KEY.
  if (words.some((word, at) => word === 'KEY' && words[at - 1] !== 'UNIQUE'))
    setKey(definition, item[0], words);
  else if (words.includes('UNIQUE')) definition.indexes++;
}

function patternOf(words: readonly string[], item: readonly Term[]): string | undefined {
  if (words.includes('AUTO_RANDOM')) return 'auto_random';
  if (words.includes('AUTO_INCREMENT') || words[0] === 'SERIAL') return 'auto_increment';
  const isSequence = ({ word, inner }: Term) => word === 'NEXTVAL' || inner?.[0]?.word === 'NEXTVAL';
  return timeTypes.has(words[0] ?? '') || item.slice(1).some(isSequence) ? 'sequential' : undefined;
}

function setKey(definition: Definition, column: Term | undefined, words: readonly string[]): void {
  definition.keyColumn = nameOf(column).toLowerCase();
  if (words.includes('CLUSTERED')) definition.clustered = true;
  if (words.includes('NONCLUSTERED')) definition.clustered = false;
}

function addOptions(definition: Definition, terms: readonly Term[]): void {
  const numberAfter = (option: string) => {
    const at = terms.findIndex(({ word }) => word === option);
    const value = at < 0 ? '' : (terms[at + (terms[at + 1]?.word === '=' ? 2 : 1)]?.word ?? '');
    return /^\d+$/.test(value) ? Number(value) : undefined;
  };
  const shardBits = numberAfter('SHARD_ROW_ID_BITS');
  if (shardBits !== undefined) definition.shardBits = shardBits;
  if (!terms.some(({ word }, at) => word === 'PARTITION' && terms[at + 1]?.word === 'BY')) return;
  // TiDB has no subpartitions, so they are not counted.
  const list = terms.find(({ inner }) => inner?.[0]?.word === 'PARTITION')?.inner;
  const partitions = list === undefined ? numberAfter('PARTITIONS') : splitAtCommas(list).length;
  if (partitions !== undefined) definition.partitions = partitions;
}

/**
 * Only the first column of a key decides where a row goes. Without a primary key, TiDB stores rows by a hidden ID.
 * Source: TiDB documentation, clustered-indexes and shard-row-id-bits.
 */
export function tableOf(name: string, definition: Definition): ImportedTable {
  const { patterns, keyColumn, indexes, shardBits = 0, partitions } = definition;
  const isSharded = shardBits > 0 && definition.clustered !== true;
  const primary = isSharded ? 'shard_row_id' : keyColumn && patterns.get(keyColumn);
  const clustered =
    isSharded || keyColumn === undefined ? false : primary === 'auto_random' || definition.clustered;
  return {
    name,
    indexes,
    ...(primary ? { primary } : {}),
    ...(clustered === undefined ? {} : { clustered }),
    ...(partitions === undefined ? {} : { partitions }),
  };
}
