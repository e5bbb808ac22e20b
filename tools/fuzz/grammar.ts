import type { RandomStream } from '#core/base/random';

/** For each name what it may stand for; `<name>` within a text is replaced by one of that name's. */
export type Grammar = Readonly<Record<string, readonly string[]>>;

/** Deeper than this, the first alternative of a name is taken: it must come to an end. */
const deepest = 12;

/**
 * A text by a grammar. What stands for a name keeps its column: its further lines are indented as far as the name
 * stands from the start of its line, so that `- <map>` is an item with all of its keys.
 */
export function expand(grammar: Grammar, name: string, random: RandomStream, depth = 0): string {
  const alternatives = grammar[name] ?? [];
  const chosen = alternatives[depth > deepest ? 0 : random.below(alternatives.length)] ?? '';
  let text = '';
  let at = 0;
  for (const { 0: whole, 1: inner = '', index } of chosen.matchAll(/<([a-z]+)>/g)) {
    text += chosen.slice(at, index);
    const column = text.length - (text.lastIndexOf('\n') + 1);
    const added = expand(grammar, inner, random, depth + 1);
    text += column === 0 ? added : added.replaceAll('\n', `\n${' '.repeat(column)}`);
    at = index + whole.length;
  }
  return text + chosen.slice(at);
}

/** One of a list. */
export function pick<Item>(items: readonly Item[], random: RandomStream): Item | undefined {
  return items[random.below(Math.max(1, items.length))];
}
