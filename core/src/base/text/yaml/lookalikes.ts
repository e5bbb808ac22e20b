import { classify, Lexical, lineEnd } from './lexical';
import type { Repair } from './repair';

/**
 * Matches characters that look like YAML's ASCII syntax but are ordinary letters to YAML. They come from Chinese
 * input methods, word processors and web pages.
 */
const lookalike = /[：，、“”‘’＂＇｛｝［］【】＃－–—\u3000\u00a0\u200b\ufeff]/;

const ascii: Readonly<Record<string, string>> = {
  '：': ':',
  '，': ',',
  '、': ',',
  '“': '"',
  '”': '"',
  '＂': '"',
  '‘': "'",
  '’': "'",
  '＇': "'",
  '｛': '{',
  '｝': '}',
  '［': '[',
  '］': ']',
  '【': '[',
  '】': ']',
  '＃': '#',
  '－': '-',
  '–': '-',
  '—': '-',
  '\u3000': ' ',
  '\u00a0': ' ',
  '\u200b': '',
  '\ufeff': '',
};

/** Longer lines are skipped. They are not written by hand, and each candidate costs a scan of its line. */
const longestLine = 2000;

/**
 * Returns a repair for each look-alike character in the position of a YAML indicator, a quote or white space.
 * Characters in quotes, comments, block scalars or running text are ignored. The caller parses the repaired text to
 * decide whether the characters are errors.
 */
export function findLookalikes(text: string): readonly Repair[] {
  if (!lookalike.test(text)) return [];
  const marks = classify(text);
  const found: Repair[] = [];
  for (let from = 0; from < text.length; ) {
    const to = lineEnd(text, from);
    if (to - from <= longestLine && lookalike.test(text.slice(from, to)))
      found.push(...inLine(text, marks, from, to));
    from = to + 1;
  }
  return found;
}

function inLine(text: string, marks: Uint8Array, from: number, to: number): readonly Repair[] {
  const found: Repair[] = [];
  /** The line so far, with the repairs applied. */
  let read = '';
  let brackets = 0;
  for (let at = from; at < to; at++) {
    const c = text[at] ?? '';
    const meant = marks[at] === Lexical.structure ? ascii[c] : undefined;
    const rest = text.slice(at + 1, to);
    if (meant === undefined || !isStructural(meant, c, read, rest, brackets)) {
      if (marks[at] === Lexical.comment) break;
      if ('[{'.includes(c) && (brackets > 0 || startsToken(read))) brackets++;
      else if (']}'.includes(c) && brackets > 0) brackets--;
      read += c;
      continue;
    }
    if (meant === '[' || meant === '{') brackets++;
    if (meant === ']' || meant === '}') brackets--;
    const spaced = (meant === ':' || meant === ',' || meant === '-') && /^[^\s\u3000\u00a0]/.test(rest);
    const newText = spaced ? `${meant} ` : meant;
    found.push({ from: at, to: at + 1, text: newText });
    if (meant === '#') break;
    read += newText;
  }
  return found;
}

/** Returns whether the ASCII character `meant` would be YAML syntax here. `read` is the part of the line before it. */
function isStructural(meant: string, c: string, read: string, rest: string, brackets: number): boolean {
  switch (meant) {
    case ':':
      return /(?:^\s*(?:- +)*|[{,]\s*)(?:"[\w.-]+"|'[\w.-]+'|[A-Za-z_][\w.-]*) *$/.test(read);
    case ',':
      return brackets > 0;
    case ']':
    case '}':
      return brackets > 0;
    case '[':
    case '{':
      return startsToken(read) && /[\]}］｝】]/.test(rest);
    case '"':
    case "'":
      return opensQuote(c, read, rest) || closesQuote(meant, read, rest);
    case '#':
      return read.trim() === '' || /\s$/.test(read);
    case '-':
      return /^\s*(?:- +)*$/.test(read) && /^[\s\u3000]/.test(rest);
    case ' ':
      return /^\s*$/.test(read) || /(?:^|\s)[\w."'-]*[:-]\s*$/.test(read) || /^[\s\u3000\u00a0]*$/.test(rest);
    default:
      return true;
  }
}

function startsToken(read: string): boolean {
  return /(?:^|[:?-]\s|[[{,])\s*$/.test(read);
}

function opensQuote(c: string, read: string, rest: string): boolean {
  const closing = '"“”＂'.includes(c)
    ? /[“”＂"]\s*(?:$|[,，、:：\]}］｝】#＃])/
    : /[‘’＇']\s*(?:$|[,，、:：\]}］｝】#＃])/;
  return startsToken(read) && closing.test(rest);
}

/** Returns whether a quote closes a value: a quote of the same kind is open in `read`, and a value may end here. */
function closesQuote(meant: string, read: string, rest: string): boolean {
  const open = read.split(meant).length % 2 === 0;
  return open && /^\s*(?:$|[,，、:：\]}］｝】#＃])/.test(rest);
}
