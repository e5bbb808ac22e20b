/** Parses the rows of an excerpt: CSV, TSV or the lists of values of INSERT. */

import { type Bytes, textOf } from './bytes';
import { lineBreaksIn, type RowExcerpt, unquoted } from './excerpts';

export interface RowRecord {
  readonly line: number;
  /** The names of the columns in lower case. Undefined for an INSERT without them. */
  readonly columns: readonly string[] | undefined;
  /** The values, with null for NULL. Undefined if the row cannot be parsed. */
  readonly values: readonly (Bytes | null)[] | undefined;
}

const escapes: Readonly<Record<string, string>> = { 0: '\0', b: '\b', n: '\n', r: '\r', t: '\t', Z: '\x1a' };

/** Resolves MySQL's backslashes, and doubled quotes of the kind `quote`. */
function unescaped(text: Bytes, quote: string): Bytes {
  return text.replace(/\\(.)|''|""/gs, (all, char?: string) =>
    char === undefined ? (all[0] === quote ? quote : all) : (escapes[char] ?? char),
  );
}

function namesIn(list: Bytes, separator: string): string[] {
  return textOf(list)
    .split(separator)
    .map((name) => unquoted(name.trim()).toLowerCase());
}

/** Reads the first line of a CSV or TSV. The lines of `body` end in a line feed. */
export function headerOf({ runs }: RowExcerpt) {
  const text = runs[0]?.text ?? '';
  const [all = '', line = '', lineEnd = '\n'] = /^([^\r\n]*)(\r\n?|\n)?/.exec(text) ?? [];
  const separator = /[,;\t|]/.exec(line)?.[0] ?? '\t';
  return {
    separator,
    columns: namesIn(line, separator),
    body: text.slice(all.length).replaceAll(lineEnd, '\n'),
  };
}

/**
 * Returns the possible readings of an excerpt, the likeliest first. A file does not say whether its quotes and
 * backslashes are special: Dumpling uses both, `mysql -B` only backslashes, and a spreadsheet only quotes.
 */
export function readingsOf(excerpt: RowExcerpt): Iterable<RowRecord>[] {
  if (excerpt.name !== undefined) return [insertedRows(excerpt)];
  const header = headerOf(excerpt);
  const mayEscape = !/\\./.test(header.body.replace(/\\[0bnrtZN\\"',;|\t]/g, ''));
  return (header.separator === '\t' ? [true, false] : [true]).flatMap((hasQuotes) =>
    (mayEscape ? [true, false] : [false]).map((hasEscapes) =>
      delimitedRows(header, excerpt.isCut, hasQuotes, hasEscapes),
    ),
  );
}

function* delimitedRows(
  { separator, columns, body }: ReturnType<typeof headerOf>,
  isCut: boolean,
  hasQuotes: boolean,
  hasEscapes: boolean,
): Generator<RowRecord> {
  const [backslash, pair] = hasEscapes ? ['\\\\', '\\\\.?'] : ['', '(?!)'];
  const [inQuotes, bare] = [`[^"${backslash}]*`, `[^${separator}\\n${backslash}]*`];
  const quoted = `"(${inQuotes}(?:(?:""|${pair.replace('.?', '.')})${inQuotes})*)("?)`;
  const field = new RegExp(`${hasQuotes ? '' : '(?!)'}${quoted}|${bare}(?:${pair}${bare})*`, 'sy');
  for (let [at, line] = [0, 2]; at < body.length; ) {
    const from = at;
    const values: (Bytes | null)[] = [];
    let isClosed = true;
    do {
      field.lastIndex = at;
      const [all = '', inner, closer] = field.exec(body) ?? [];
      isClosed = closer !== '';
      if (inner !== undefined)
        values.push(
          inner === '\\N' ? null : hasEscapes ? unescaped(inner, '"') : inner.replaceAll('""', '"'),
        );
      else
        values.push(
          all === '\\N' || all === 'NULL'
            ? null
            : hasEscapes && all.includes('\\')
              ? unescaped(all, '')
              : all,
        );
      at += all.length;
    } while (body[at++] === separator);
    if (isCut && at >= body.length) return;
    if (at > from + 1)
      yield { line, columns, values: isClosed && (body[at - 1] ?? '\n') === '\n' ? values : undefined };
    line += lineBreaksIn(body.slice(from, at));
  }
}

const rowStart = /(?:[\s,]|(?:--|#).*\n)*\(/y;
/** Matches a literal and the comma or parenthesis after it. Dumpling wraps JSON in CONVERT. */
const literal =
  /\s*(?:CONVERT\()?(?:(_\w+ ?|[xbn])?('[^'\\]*(?:(?:\\.|'')[^'\\]*)*'|"[^"\\]*(?:(?:\\.|"")[^"\\]*)*")|(?:_binary )?([\w.+-]+))(?: USING \w+\))?\s*([,)])/isy;
const keywords = new Map([
  ['NULL', null],
  ['DEFAULT', null],
  ['TRUE', '1'],
  ['FALSE', '0'],
]);

function* insertedRows({ runs, isCut }: RowExcerpt): Generator<RowRecord> {
  let list: Bytes | undefined;
  let columns: string[] | undefined;
  for (const run of runs) {
    if (run.columns !== list) columns = run.columns ? namesIn(run.columns, ',') : undefined;
    list = run.columns;
    const { text } = run;
    for (let [from, at, line] = [0, 0, run.line]; ; ) {
      rowStart.lastIndex = at;
      if (!rowStart.test(text)) break;
      line += lineBreaksIn(text.slice(from, rowStart.lastIndex));
      from = rowStart.lastIndex;
      literal.lastIndex = from;
      const values: (Bytes | null)[] = [];
      let match: RegExpExecArray | null;
      do {
        match = literal.exec(text);
        if (match) values.push(literalValue(match));
      } while (match?.[4] === ',');
      at = literal.lastIndex;
      if (match || !isCut || run !== runs.at(-1)) yield { line, columns, values: match ? values : undefined };
      if (!match) return;
    }
  }
}

function literalValue([, prefix, string, word = '']: RegExpExecArray): Bytes | null {
  if (string === undefined) {
    const keyword = keywords.get(word.toUpperCase());
    return keyword === undefined ? word : keyword;
  }
  const inner = string.slice(1, -1);
  if (prefix?.toLowerCase() === 'x') return `0x${inner}`;
  return prefix?.toLowerCase() === 'b' ? `${Number.parseInt(inner, 2)}` : unescaped(inner, string.charAt(0));
}
