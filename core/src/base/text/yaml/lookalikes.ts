/**
 * Finds look-alikes: characters that look like YAML's ASCII syntax but are ordinary letters to YAML. They come from
 * Chinese input methods, word processors and web pages. A repair replaces one with the character that was meant.
 */

import { Lexical, lexicalClassesOf, lineEnd } from './lexical';
import type { SyntaxRepair } from './repair';

/** Matches any look-alike. */
const lookalike = /[：，、“”‘’＂＇｛｝［］【】＃－–—\u3000\u00a0\u200b\ufeff]/;

const asciiByLookalike: Readonly<Record<string, string>> = {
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

/**
 * Longer lines are skipped. They are not written by hand, and would be slow: each look-alike costs a scan of its line.
 */
const maxLineLength = 2000;

/**
 * Returns a repair for each look-alike that stands where YAML would expect punctuation, a quote or white space.
 * Look-alikes in quotes, comments, block scalars or prose are ignored. The caller parses the repaired text to decide
 * whether the repairs were needed.
 */
export function findLookalikes(text: string): readonly SyntaxRepair[] {
  if (!lookalike.test(text)) return [];
  const classes = lexicalClassesOf(text);
  const repairs: SyntaxRepair[] = [];
  for (let from = 0; from < text.length; ) {
    const to = lineEnd(text, from);
    if (to - from <= maxLineLength && lookalike.test(text.slice(from, to)))
      repairs.push(...repairsInLine(text, classes, from, to));
    from = to + 1;
  }
  return repairs;
}

function repairsInLine(text: string, classes: Uint8Array, from: number, to: number): readonly SyntaxRepair[] {
  const repairs: SyntaxRepair[] = [];
  /** The line so far, with the repairs applied. */
  let lineSoFar = '';
  let bracketDepth = 0;
  for (let at = from; at < to; at++) {
    const character = text[at] ?? '';
    // `Lexical.structure` marks the text outside quotes, comments and block scalars.
    const meant = classes[at] === Lexical.structure ? asciiByLookalike[character] : undefined;
    const restOfLine = text.slice(at + 1, to);
    if (meant === undefined || !isStructural(meant, character, lineSoFar, restOfLine, bracketDepth)) {
      if (classes[at] === Lexical.comment) break;
      if ('[{'.includes(character) && (bracketDepth > 0 || startsToken(lineSoFar))) bracketDepth++;
      else if (']}'.includes(character) && bracketDepth > 0) bracketDepth--;
      lineSoFar += character;
      continue;
    }
    if (meant === '[' || meant === '{') bracketDepth++;
    if (meant === ']' || meant === '}') bracketDepth--;
    // Full-width punctuation is typed without a following space, but YAML needs one.
    const needsSpace =
      (meant === ':' || meant === ',' || meant === '-') && /^[^\s\u3000\u00a0]/.test(restOfLine);
    const newText = needsSpace ? `${meant} ` : meant;
    repairs.push({ from: at, to: at + 1, text: newText });
    if (meant === '#') break;
    lineSoFar += newText;
  }
  return repairs;
}

/** Returns whether the ASCII character `meant` would be YAML syntax in place of `character`. */
function isStructural(
  meant: string,
  character: string,
  lineSoFar: string,
  restOfLine: string,
  bracketDepth: number,
): boolean {
  switch (meant) {
    // A colon must follow a key.
    case ':':
      return /(?:^\s*(?:- +)*|[{,]\s*)(?:"[\w.-]+"|'[\w.-]+'|[A-Za-z_][\w.-]*) *$/.test(lineSoFar);
    case ',':
      return bracketDepth > 0;
    case ']':
    case '}':
      return bracketDepth > 0;
    case '[':
    case '{':
      return startsToken(lineSoFar) && /[\]}］｝】]/.test(restOfLine);
    case '"':
    case "'":
      return opensQuote(character, lineSoFar, restOfLine) || closesQuote(meant, lineSoFar, restOfLine);
    case '#':
      return lineSoFar.trim() === '' || /\s$/.test(lineSoFar);
    case '-':
      return /^\s*(?:- +)*$/.test(lineSoFar) && /^[\s\u3000]/.test(restOfLine);
    // A space must be indentation, follow a colon or a dash, or end the line.
    case ' ':
      return (
        /^\s*$/.test(lineSoFar) ||
        /(?:^|\s)[\w."'-]*[:-]\s*$/.test(lineSoFar) ||
        /^[\s\u3000\u00a0]*$/.test(restOfLine)
      );
    // A zero-width character is always removed.
    default:
      return true;
  }
}

/** Returns whether a key or a value may start after this beginning of a line. */
function startsToken(lineSoFar: string): boolean {
  return /(?:^|[:?-]\s|[[{,])\s*$/.test(lineSoFar);
}

function opensQuote(character: string, lineSoFar: string, restOfLine: string): boolean {
  const closingQuotePattern = '"“”＂'.includes(character)
    ? /[“”＂"]\s*(?:$|[,，、:：\]}］｝】#＃])/
    : /[‘’＇']\s*(?:$|[,，、:：\]}］｝】#＃])/;
  return startsToken(lineSoFar) && closingQuotePattern.test(restOfLine);
}

/**
 * Returns whether a quote closes a value: a quote of the same kind is open earlier in the line, and the value may end
 * here.
 */
function closesQuote(meant: string, lineSoFar: string, restOfLine: string): boolean {
  const isQuoteOpen = lineSoFar.split(meant).length % 2 === 0;
  return isQuoteOpen && /^\s*(?:$|[,，、:：\]}］｝】#＃])/.test(restOfLine);
}
