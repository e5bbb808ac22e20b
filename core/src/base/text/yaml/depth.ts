/** Finds nesting that is too deep, before a recursive parser sees the text. */

import { indentOf, Lexical, lexicalClassesOf, lineEnd } from './lexical';

/**
 * Returns the offset at which the nesting exceeds `limit`, or undefined. Brackets, list dashes and indentation all
 * count. The depth is never underestimated, so that the parser cannot overflow the stack.
 */
export function tooDeepAt(text: string, limit: number): number | undefined {
  return tooDeepInBrackets(text, limit) ?? tooDeepInIndentation(text, limit);
}

const [openBracket, closeBracket, openBrace, closeBrace] = [91, 93, 123, 125];

/** Returns the offset at which brackets are nested deeper than `limit`. */
function tooDeepInBrackets(text: string, limit: number): number | undefined {
  if (firstBracketBeyond(text, limit) === undefined) return undefined;
  // The first count included brackets in quotes and comments. Count again without them, which is slower.
  const characterClasses = lexicalClassesOf(text);
  return firstBracketBeyond(text, limit, (at) => characterClasses[at] === Lexical.structure);
}

/** Returns the offset of the first bracket beyond `limit`. `isCounted` selects the brackets; by default all count. */
function firstBracketBeyond(
  text: string,
  limit: number,
  isCounted?: (at: number) => boolean,
): number | undefined {
  let depth = 0;
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (code !== openBracket && code !== openBrace && code !== closeBracket && code !== closeBrace) continue;
    if (isCounted !== undefined && !isCounted(i)) continue;
    depth = code === openBracket || code === openBrace ? depth + 1 : Math.max(0, depth - 1);
    if (depth > limit) return i;
  }
  return undefined;
}

/** Returns the offset of the first line whose indentation and dashes nest it deeper than `limit`. */
function tooDeepInIndentation(text: string, limit: number): number | undefined {
  const openColumns: number[] = [];
  let lineOffset = 0;
  while (lineOffset < text.length) {
    const end = lineEnd(text, lineOffset);
    const indent = indentOf(text, lineOffset, end);
    if (lineOffset + indent < end) {
      while (openColumns.length > 0 && (openColumns[openColumns.length - 1] ?? 0) >= indent)
        openColumns.pop();
      openColumns.push(indent);
      let offset = lineOffset + indent;
      // Each `- `, `? ` or `: ` at the start of the line opens one more collection.
      while (opensCollection(text, offset, end)) {
        offset += 2 + indentOf(text, offset + 2, end);
        openColumns.push(offset - lineOffset);
      }
      if (openColumns.length > limit) return lineOffset + indent;
    }
    lineOffset = end + 1;
  }
  return undefined;
}

function opensCollection(text: string, at: number, end: number): boolean {
  const first = text[at];
  const next = text[at + 1];
  return at + 1 < end && (first === '-' || first === '?' || first === ':') && (next === ' ' || next === '\t');
}
