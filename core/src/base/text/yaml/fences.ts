import type { Block, SyntaxProblem } from '../tree/node';

/** Matches a line of three backticks with an optional language name. */
const fence = /^```[\w-]*[ \t]*(?=\r?$)/gm;

export interface Unfenced {
  /** The text with spaces in place of the fences, so that positions do not shift. */
  readonly text: string;
  readonly problems: readonly SyntaxProblem[];
}

/** Blanks out Markdown code fences, and reports each one. Text copied from a web page or a chat often has them. */
export function withoutFences(block: Block): Unfenced {
  const { text } = block;
  if (!/^\ufeff?\s*```/.test(text)) return { text, problems: [] };
  const problems: SyntaxProblem[] = [];
  const textWithoutFences = text.replace(fence, (fenceLine: string, from: number) => {
    const at = { block, from, to: from + fenceLine.length };
    problems.push({ code: 'yaml/syntax', at, args: { reason: 'fence' }, repair: [{ at, newText: '' }] });
    return ' '.repeat(fenceLine.length);
  });
  return { text: textWithoutFences, problems };
}
