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
  const [from, to] = place(error, reason, text);
  if (isBelowValue(error, reason, from, text)) {
    const below = nextToken(text, lineEnd(text, from));
    return { reason: 'indentation', from: below, to: wordEnd(text, below), tolerable: false };
  }
  if (reason === 'escape') return { reason, from, to: Math.min(from + 2, text.length), tolerable: false };
  return { reason, from, to, tolerable: reason === 'indentation' && /same column/.test(error.message) };
}

/** Returns whether `key: value` is followed by a deeper `key:`. The deeper line is then the faulty line. */
function isBelowValue(error: YAMLError, reason: SyntaxFault['reason'], from: number, text: string): boolean {
  if (error.code !== 'MULTILINE_IMPLICIT_KEY' && reason !== 'nested-mapping') return false;
  const before = text.slice(lineStart(text, from), from);
  return /:[ \t]+$/.test(before) && !/:(?:\s|$)/.test(firstLine(text, from));
}

function reasonOf(error: YAMLError, text: string): SyntaxFault['reason'] {
  const sentence = error.message;
  switch (error.code) {
    case 'MISSING_CHAR':
      return missing(sentence, firstLine(text, error.pos[0]));
    case 'MULTILINE_IMPLICIT_KEY':
      return /:\S/.test(firstLine(text, error.pos[0])) ? 'missing-space' : 'missing-colon';
    case 'BLOCK_AS_IMPLICIT_KEY':
      return 'nested-mapping';
    case 'BAD_INDENT':
      return /end with a/.test(sentence) ? 'unclosed-bracket' : 'indentation';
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

function missing(text: string, found: string): SyntaxFault['reason'] {
  if (/closing/.test(text)) return 'unclosed-quote';
  if (/must end with/.test(text)) return 'unclosed-bracket';
  if (/followed by map values/.test(text))
    return /^[\w.-]+:\S/.test(found) ? 'missing-space' : 'missing-colon';
  if (/Missing space after/.test(text)) return 'missing-space';
  if (/Missing ,/.test(text)) return 'missing-comma';
  if (/without - indicator/.test(text)) return 'missing-dash';
  if (/Comments must be separated/.test(text)) return 'comment-space';
  if (/Tags and anchors/.test(text)) return 'property';
  return 'unexpected';
}

/**
 * Returns the range of the faulty token, within one line. The parser reports layout errors at the end of the previous
 * node, so white space and comments are skipped.
 */
function place(error: YAMLError, reason: SyntaxFault['reason'], text: string): readonly [number, number] {
  let from = Math.max(0, Math.min(error.pos[0], text.length));
  if (reason !== 'unclosed-quote' && reason !== 'unclosed-bracket' && reason !== 'tab')
    from = nextToken(text, from);
  const given = error.pos[1];
  return [from, given > from + 1 && given <= lineEnd(text, from) ? given : wordEnd(text, from)];
}

function wordEnd(text: string, from: number): number {
  const word = /^[^\s#,\]}]+/.exec(firstLine(text, from))?.[0].length ?? 1;
  return Math.min(from + word, text.length);
}

function nextToken(text: string, at: number): number {
  const blank = /(?:[ \t\r\n]+|#[^\n]*(?:\n|$))*/y;
  const lineFrom = lineStart(text, at);
  // `#` starts a comment only after white space or at the start of a line.
  blank.lastIndex = at;
  const skipped = blank.exec(text)?.[0].length ?? 0;
  const inComment = text[at] === '#' && at > lineFrom && !/\s/.test(text[at - 1] ?? '');
  return inComment || at + skipped >= text.length ? at : at + skipped;
}

function firstLine(text: string, at: number): string {
  return text.slice(at, lineEnd(text, at));
}
