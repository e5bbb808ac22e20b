/** Recognises the findings that only follow from a line's wrong indentation. */

import type { Finding } from '../base/findings/finding';
import type { ParsedFile } from '../base/text/tree/node';
import { absolute } from '../base/text/tree/place';
import { lineEnd } from '../base/text/yaml/lexical';

/** Returns a predicate for the other findings on a misaligned line. They rest on the parser's guess of the line's parent. */
export function followsFromIndentation({ problems, text }: ParsedFile): (finding: Finding) => boolean {
  const lines = problems
    .filter(({ args, repair }) => args.reason === 'indentation' && repair !== undefined)
    .map(({ at }) => ({ from: absolute(at).from, to: lineEnd(text, absolute(at).from) }));
  return ({ code, at }) =>
    code !== 'yaml/syntax' &&
    lines.some(({ from, to }) => from <= absolute(at).from && absolute(at).from < to);
}
