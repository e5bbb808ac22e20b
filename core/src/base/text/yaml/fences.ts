import type { Block, SyntaxProblem } from '../tree/node';

/** A line of three backticks, with the name of a language or without. */
const fence = /^```[\w-]*[ \t]*(?=\r?$)/gm;

export interface Unfenced {
  /** The text with blanks in place of the fences, so that all places stay. */
  readonly text: string;
  readonly problems: readonly SyntaxProblem[];
}

/** A text that was copied out of a page or a chat together with the fences that Markdown has around it. */
export function withoutFences(block: Block): Unfenced {
  const { text } = block;
  if (!/^\ufeff?\s*```/.test(text)) return { text, problems: [] };
  const problems: SyntaxProblem[] = [];
  const blank = text.replace(fence, (found: string, from: number) => {
    const at = { block, from, to: from + found.length };
    problems.push({ code: 'yaml/syntax', at, args: { reason: 'fence' }, repair: [{ at, newText: '' }] });
    return ' '.repeat(found.length);
  });
  return { text: blank, problems };
}
