/** Tables from `mysqldump --no-data`, Dumpling's schema files and `SHOW CREATE TABLE`. */

import { message, type Template } from '../../../base/messages/message';
import type { Read } from '../inventory';
import { alter, type Definition, readDefinition, tableOf } from './definition';
import { nameOf, readStatement, type Statement, type Term } from './statement';
import { isSystemSchema } from './system-schemas';

const messages = {
  notClosed: {
    en: 'The statement `{start}` is never closed. Copy or dump the schema again, to its end.',
    'zh-cn': '语句 `{start}` 不完整。请重新复制或导出完整的表结构。',
  },
  noEnd: {
    en: 'The dump lacks its last line, “Dump completed”, so tables may be missing. Dump the schema again.',
    'zh-cn': '导出文件缺少末行“Dump completed”，可能遗漏了部分表。请重新导出表结构。',
  },
} satisfies Record<string, Template>;

/**
 * What a client prints around a statement is not SQL, and may have a lone quote. So statements are found by how they start,
 * and only they are split into tokens.
 */
const starts = new RegExp(
  [
    '^-- Host: .{0,300}?Database: (?<header>.*)',
    // The bodies of triggers and routines, comments, and rows of data.
    String.raw`^DELIMITER +(?!;\s*$)\S[^]*?(?:^DELIMITER +;\s*$|$(?![^]))`,
    String.raw`^/\*(?!T?!|M!)[^]*?(?:\*/|$(?![^]))|^(?:--|#|INSERT |REPLACE |\().*`,
    String.raw`\bVIEW (?<view>\x60[^\n]{1,200}?\x60) AS\b`,
    String.raw`(?<=(?:^|[|\t;>"]|Table:|/\*!\d{5,6}) {0,16})(?<statement>USE +(?=[\x60"\w])|ALTER +TABLE\b|CREATE +(?:OR +REPLACE +)?(?:TABLE|(?:UNIQUE +)?INDEX|DATABASE)\b(?! *[:|]))`,
  ].join('|'),
  'gim',
);

interface Schema {
  database?: string | undefined;
  /** A table whose columns are not known has no definition. */
  readonly tables: Map<string, Definition | undefined>;
}

/** Leaves out views, routines, temporary tables and system schemas. Undefined if the text defines nothing. */
export function readDdl(source: string): Read {
  if (!/\b(?:CREATE|dump)\b/i.test(source)) return undefined;
  // The client's prompt for the next line of a statement.
  const text = source.replace(/^\ufeff|^ +-> /gm, '');
  const isDump = /^-- (?:MySQL|MariaDB) dump /m.test(text);
  const lacksEnd = isDump && !/^-- Dump completed/m.test(text);
  const schema: Schema = { tables: new Map() };
  let isSchema = isDump;
  const pattern = new RegExp(starts);
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
    const { header, view, statement: start } = match.groups ?? {};
    if (header !== undefined) schema.database = header.trim() || undefined;
    if (view !== undefined) {
      // mysqldump first writes a table in the place of a view.
      schema.tables.delete(qualifiedName(schema, readStatement(view)?.terms ?? []).name);
      isSchema = true;
    }
    if (start === undefined) continue;
    const rest = text.slice(match.index);
    const [line = ''] = rest.split('\n', 1);
    // The heading of a column, or a sentence.
    if (/^Create (?:Table|Database)(?:\s*$|["\t])|^Create [a-z]+ [\w ]+\./.test(line) && !line.includes('('))
      continue;
    if (/^USE/i.test(start)) {
      const [, name, ...more] = readStatement(line)?.terms ?? [];
      if (name !== undefined && more.length === 0) schema.database = nameOf(name);
      continue;
    }
    // `mysql -B` prints a statement in one line, with its line breaks escaped.
    const isEscaped = /^[^(']*\(\\n/.test(line);
    const statement = readStatement(isEscaped ? unescaped(line) : rest);
    const isCut =
      lacksEnd && statement?.hasSemicolon === false && /^\s*\S*$/.test(rest.slice(statement.length));
    if (statement === undefined || isCut || !apply(schema, statement)) {
      const problem = message(messages.notClosed, {
        start: line
          .replace(/\(.*|`/g, '')
          .slice(0, 80)
          .trim(),
      });
      return { ok: false, problem, line: text.slice(0, match.index).split('\n').length };
    }
    isSchema ||= /^CREATE/i.test(start);
    pattern.lastIndex = match.index + (isEscaped ? line.length : statement.length);
  }
  if (!isSchema) return undefined;
  const tables = [...schema.tables].map(([name, one]) => (one === undefined ? { name } : tableOf(name, one)));
  const warnings = lacksEnd ? [message(messages.noEnd)] : [];
  return { ok: true, result: [{ tables, warnings }] };
}

function unescaped(line: string): string {
  return line.replace(/\\([nt\\])/g, (_, letter: string) => ({ n: '\n', t: '\t' })[letter] ?? letter);
}

/** False if the statement ends before its columns. */
function apply(schema: Schema, { terms }: Statement): boolean {
  const words = terms.map(({ word }) => word);
  const at = words.findIndex((word) => word === 'TABLE' || word === 'INDEX' || word === 'DATABASE');
  if (words[at] === 'DATABASE') return true;
  const nameAt =
    words[at] === 'INDEX'
      ? words.indexOf('ON') + 1
      : words[at + 1] === 'IF'
        ? words.indexOf('EXISTS') + 1
        : at + 1;
  const { name, isSystem, rest } = qualifiedName(schema, terms.slice(nameAt));
  const known = schema.tables.get(name);
  if (words[at] === 'INDEX' || words[0] === 'ALTER') {
    if (known !== undefined && words[0] === 'ALTER') alter(known, rest);
    else if (known !== undefined) known.indexes++;
    return true;
  }
  const [body, ...options] = rest;
  if (body === undefined) return false;
  if (isSystem) return true;
  if (body.inner !== undefined && body.inner[0]?.word !== 'LIKE') {
    if (!isDumplingView(body.inner, options)) schema.tables.set(name, readDefinition(body.inner, options));
    return true;
  }
  const [like, ...other] = body.inner ?? rest;
  const model = like?.word === 'LIKE' ? schema.tables.get(qualifiedName(schema, other).name) : undefined;
  schema.tables.set(name, model && { ...model, patterns: new Map(model.patterns) });
  return true;
}

/** Dumpling writes a table in the place of a view, in a file of its own: bare `int` columns, MyISAM, and no charset. */
function isDumplingView(body: readonly Term[], options: readonly Term[]): boolean {
  return (
    options.map(({ word }) => word).join('') === 'ENGINE=MYISAM' &&
    body.every(({ word }) => word === '' || word === 'INT' || word === ',')
  );
}

function qualifiedName(schema: Schema, terms: readonly Term[]) {
  const hasDatabase = terms[1]?.word === '.';
  const database = hasDatabase ? nameOf(terms[0]) : schema.database;
  const table = nameOf(terms[hasDatabase ? 2 : 0]);
  return {
    name: database === undefined ? table : `${database}.${table}`,
    isSystem: isSystemSchema(database),
    rest: terms.slice(hasDatabase ? 3 : 1),
  };
}
