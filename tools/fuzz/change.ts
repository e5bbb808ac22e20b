import type { RandomStream } from '#core/base/random';
import { pick } from './grammar';

/** What people and programs leave in texts: line ends, blanks, look-alikes, characters beyond ASCII. */
const traces = [
  ...['\n', '\r\n', '\r', ' ', '  ', '\t', '\u00a0', '\u3000', '\ufeff', '\u200b', '\u2028', '\u0085'],
  ...['：', '，', '“', '”', '＃', '－', '端口', 'é', '𠮷', '\ud800', '\u0007', '\u007f', '\ufffd'],
];

/**
 * A text with a few changes as typing, pasting and other programs make them: characters added, deleted and doubled,
 * lines deleted, doubled, moved and indented. `signs` are those that mean something in the language.
 */
export function change(text: string, signs: readonly string[], random: RandomStream): string {
  let changed = text;
  for (let left = random.below(3); left > 0; left--) changed = changeOnce(changed, signs, random);
  return changed;
}

function changeOnce(text: string, signs: readonly string[], random: RandomStream): string {
  const at = random.below(text.length + 1);
  const kind = random.below(10);
  if (kind < 4) return text.slice(0, at) + (pick(signs, random) ?? '') + text.slice(at);
  if (kind === 4) return text.slice(0, at) + (pick(traces, random) ?? '') + text.slice(at);
  const to = at + 1 + random.below(4);
  if (kind === 5) return text.slice(0, at) + text.slice(to);
  if (kind === 6) return text.slice(0, to) + text.slice(at);
  return changeLines(text, kind, random);
}

function changeLines(text: string, kind: number, random: RandomStream): string {
  const lines = text.split('\n');
  const index = random.below(lines.length);
  const line = lines[index] ?? '';
  if (kind === 7) lines.splice(index, 1);
  else if (kind === 8) lines.splice(random.below(lines.length), 0, line);
  else lines[index] = random.below(2) === 0 ? ` ${line}` : line.replace(/^ {1,2}/, '');
  return lines.join('\n');
}

/** Some lines of a text of the corpus: enough to hold what is odd in it, and soon read. */
export function excerpt(corpus: readonly string[], random: RandomStream): string {
  const lines = (pick(corpus, random) ?? '').split('\n');
  const from = random.below(2) === 0 ? 0 : random.below(lines.length);
  return lines.slice(from, from + 1 + random.below(12)).join('\n');
}
