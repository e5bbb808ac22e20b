/**
 * Decides what happens to a *bad byte*: one that is not valid in the file's encoding, such as GBK in UTF-8. The decoder
 * has replaced it with U+FFFD. It passes in a comment. Anywhere else it may change a name or a value, so it is an error.
 */

import { type Message, message } from '../messages/message';
import { textMessages } from '../messages/syntax';
import { LineIndex } from './tree/lines';

/** Matches a text in quotes, which holds no comment. The limits keep the search linear. */
const quoted = String.raw`(?<!\w)(?:"(?:\\.|[^"\\\n]){0,4096}"|'(?:''|\\.|[^'\\\n]){0,4096}')`;
const afterHash = String.raw`(?<![^\s\ufeff])#.*`;
/** The second byte of a character in GBK may be a backslash, which would hide the closing quote. */
const commentClause = String.raw`\bCOMMENT[ =]{0,9}'(?:''|(?<!\ufffd)\\.|[^'\\\n]){0,4096}'`;

/** Each pattern captures a comment. `hash` is for YAML and TOML. In SQL, `/*!` and `/*T!` begin code. */
const comments = {
  hash: new RegExp(`${quoted}|(${afterHash})`, 'g'),
  sql: new RegExp(
    String.raw`${quoted}|\x60[^\x60\n]{0,200}\x60|(${afterHash}|--[ \t].*|/\*(?!T?!)[^]{0,16384}?\*/|${commentClause})`,
    'gi',
  ),
};

export interface BadByte {
  readonly offset: number;
  /** Lines count from 1. */
  readonly line: number;
  /** Says how to convert the file. */
  readonly problem: Message;
}

/** Returns the first bad byte outside the comments of `syntax`. Without a syntax, the text has no comments. */
export function firstBadByte(text: string, syntax?: keyof typeof comments): BadByte | undefined {
  if (!text.includes('\ufffd')) return undefined;
  const blanked = (all: string, comment?: string) => (comment ? ' '.repeat(all.length) : all);
  const offset = (syntax ? text.replace(comments[syntax], blanked) : text).indexOf('\ufffd');
  if (offset < 0) return undefined;
  const line = new LineIndex(text.slice(0, offset)).position(offset).line + 1;
  return { offset, line, problem: message(textMessages.encoding) };
}

/** Returns why no reader may have recognised a text: it is binary, in UTF-16 without a mark, or has a bad byte. */
export function whyNotText(text: string): Omit<BadByte, 'offset'> | undefined {
  return text.includes('\0') ? { line: 1, problem: message(textMessages.binaryFile) } : firstBadByte(text);
}
