/**
 * Translates the errors of the `yaml` package into faults. A fault has a reason, which selects Regionwise's message,
 * and the range of the token to underline.
 */

import type { YAMLError } from 'yaml';
import type { SyntaxReason } from '../../messages/syntax';
import { lineEnd, lineStart } from './lexical';

export interface SyntaxFault {
  readonly reason: SyntaxReason | 'tab' | 'too-deep';
  /** The range of the fault in the text that the parser read. */
  readonly from: number;
  readonly to: number;
  /** True if the parsed tree is still what the user meant, so no repair is needed. */
  readonly tolerable: boolean;
}

/** Classifies an error of the `yaml` package, and moves its range to the faulty token. */
export function faultOf(error: YAMLError, text: string): SyntaxFault {
  const reason = reasonOf(error, text);
  const [from, to] = faultRange(error, reason, text);
  if (isOverindentedKeyBelow(error, reason, from, text)) {
    const nextLineToken = nextToken(text, lineEnd(text, from));
    return { reason: 'indentation', from: nextLineToken, to: wordEnd(text, nextLineToken), tolerable: false };
  }
  if (reason === 'escape') return { reason, from, to: Math.min(from + 2, text.length), tolerable: false };
  // Misaligned items of a list or map are tolerable, because the package still reads them.
  return { reason, from, to, tolerable: reason === 'indentation' && /same column/.test(error.message) };
}

/**
 * Returns whether the error comes from `key: value` with a more deeply indented `key:` below it. The package blames
 * the value, but the real fault is the indentation of the line below.
 */
function isOverindentedKeyBelow(
  error: YAMLError,
  reason: SyntaxFault['reason'],
  from: number,
  text: string,
): boolean {
  if (error.code !== 'MULTILINE_IMPLICIT_KEY' && reason !== 'nested-mapping') return false;
  const before = text.slice(lineStart(text, from), from);
  return /:[ \t]+$/.test(before) && !/:(?:\s|$)/.test(restOfLine(text, from));
}

function reasonOf(error: YAMLError, text: string): SyntaxFault['reason'] {
  const errorMessage = error.message;
  switch (error.code) {
    case 'MISSING_CHAR':
      return missingCharacterReason(errorMessage, restOfLine(text, error.pos[0]));
    case 'MULTILINE_IMPLICIT_KEY':
      return /:\S/.test(restOfLine(text, error.pos[0])) ? 'missing-space' : 'missing-colon';
    case 'BLOCK_AS_IMPLICIT_KEY':
      return 'nested-mapping';
    case 'BAD_INDENT':
      return /end with a/.test(errorMessage) ? 'unclosed-bracket' : 'indentation';
    case 'BAD_SCALAR_START':
      return 'reserved-character';
    case 'BAD_DQ_ESCAPE':
      return 'escape';
    case 'BLOCK_IN_FLOW':
      return 'block-in-flow';
    case 'TAB_AS_INDENT':
      return 'tab';
    case 'KEY_OVER_1024_CHARS':
      return 'long-key';
    case 'BAD_DIRECTIVE':
      return 'directive';
    case 'RESOURCE_EXHAUSTION':
      return 'too-deep';
    case 'ALIAS_PROPS':
    case 'BAD_ALIAS':
    case 'BAD_COLLECTION_TYPE':
    case 'BAD_PROP_ORDER':
    case 'MULTIPLE_ANCHORS':
    case 'MULTIPLE_TAGS':
    case 'TAG_RESOLVE_FAILED':
      return 'property';
    default:
      return 'unexpected';
  }
}

/** Classifies a `MISSING_CHAR` error by its message. `textAtError` is the rest of the line at the error. */
function missingCharacterReason(errorMessage: string, textAtError: string): SyntaxFault['reason'] {
  if (/closing/.test(errorMessage)) return 'unclosed-quote';
  if (/must end with/.test(errorMessage)) return 'unclosed-bracket';
  if (/followed by map values/.test(errorMessage))
    return /^[\w.-]+:\S/.test(textAtError) ? 'missing-space' : 'missing-colon';
  if (/Missing space after/.test(errorMessage)) return 'missing-space';
  if (/Missing ,/.test(errorMessage)) return 'missing-comma';
  if (/without - indicator/.test(errorMessage)) return 'missing-dash';
  if (/Comments must be separated/.test(errorMessage)) return 'comment-space';
  if (/Tags and anchors/.test(errorMessage)) return 'property';
  return 'unexpected';
}

/**
 * Returns the range of the faulty token, within one line. The parser reports layout errors at the end of the previous
 * node, so white space and comments are skipped.
 */
function faultRange(
  error: YAMLError,
  reason: SyntaxFault['reason'],
  text: string,
): readonly [number, number] {
  let from = Math.max(0, Math.min(error.pos[0], text.length));
  if (reason !== 'unclosed-quote' && reason !== 'unclosed-bracket' && reason !== 'tab')
    from = nextToken(text, from);
  const reportedEnd = error.pos[1];
  return [
    from,
    reportedEnd > from + 1 && reportedEnd <= lineEnd(text, from) ? reportedEnd : wordEnd(text, from),
  ];
}

export function wordEnd(text: string, from: number): number {
  const wordLength = /^[^\s#,\]}]+/.exec(restOfLine(text, from))?.[0].length ?? 1;
  return Math.min(from + wordLength, text.length);
}

/** Returns the start of the next token, skipping white space and comments. Returns `offset` if no token follows. */
function nextToken(text: string, offset: number): number {
  const spaceAndComments = /(?:[ \t\r\n]+|#[^\n]*(?:\n|$))*/y;
  const lineFrom = lineStart(text, offset);
  spaceAndComments.lastIndex = offset;
  const skippedLength = spaceAndComments.exec(text)?.[0].length ?? 0;
  // `#` starts a comment only after white space or at the start of a line. Any other `#` is itself the token.
  const isHashInsideWord = text[offset] === '#' && offset > lineFrom && !/\s/.test(text[offset - 1] ?? '');
  return isHashInsideWord || offset + skippedLength >= text.length ? offset : offset + skippedLength;
}

function restOfLine(text: string, at: number): string {
  return text.slice(at, lineEnd(text, at));
}
