import { limits } from '../tree/limits';
import type { Block, SyntaxProblem } from '../tree/node';
import { codePoint } from '../tree/visible';

/** Matches the control characters that YAML forbids. */
const forbiddenCharacter = /(?![\t\n\r\u0085])\p{Cc}/gu;

/** Returns a problem for each forbidden character in a range. Deployment tools reject them even in comments. */
export function controlCharacters(block: Block, from = 0, to = block.text.length): readonly SyntaxProblem[] {
  const problems: SyntaxProblem[] = [];
  for (const match of block.text.slice(from, to).matchAll(forbiddenCharacter)) {
    if (problems.length >= limits.repairs) break;
    const start = from + match.index;
    const at = { block, from: start, to: start + 1 };
    problems.push({ code: 'yaml/binary', at, args: { reason: 'control', found: codePoint(match[0]) } });
  }
  return problems;
}
