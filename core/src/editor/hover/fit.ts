/** Chooses what a hover shows, so that it needs no scrolling. */

import { sum } from '../../base/collections/sum';
import { width } from '../../model/results/width';

/** What a passage is for. Those that come first here get their room first. */
const purposes = ['answer', 'reason', 'detail', 'background'] as const;

/** A part of a hover that can be shortened. */
export interface Passage {
  /** Alternative Markdown texts, from the shortest to the longest. If the first is empty, the passage may be left out. */
  readonly forms: readonly string[];
  readonly purpose: (typeof purposes)[number];
}

/** The height at which VS Code begins to scroll a hover on a laptop. The other sizes are those of its default font. */
export const hoverHeightPx = 250;
const linePx = 19;
const paragraphGapPx = 8;
const tableRowGapPx = 4;
const columns = 100;

/** The height of four short paragraphs. Five lines in two paragraphs are higher. */
export const fourLinesPx = 4 * (linePx + paragraphGapPx);

export function passage(purpose: Passage['purpose'], ...forms: string[]): Passage {
  return { purpose, forms };
}

/** Returns the first text, the first two texts, and so on. */
export function growing(texts: readonly string[], separator = '\n\n'): string[] {
  return texts.map((_, index) => texts.slice(0, index + 1).join(separator));
}

/**
 * Returns one form of each passage, in the given order. Each answer and reason grows as far as it fits, and then the
 * other passages grow in turn.
 */
export function fitted(passages: readonly Passage[], roomPx = hoverHeightPx): string {
  const slots = passages.map(({ purpose, forms: [text = '', ...longer] }) => ({ purpose, text, longer }));
  const queue = purposes.flatMap((purpose) => slots.filter((slot) => slot.purpose === purpose));
  let freePx = roomPx - sum(slots.map(({ text }) => heightPxOf(text)));
  for (let slot = queue.shift(); slot !== undefined; slot = queue.shift()) {
    const next = slot.longer.shift();
    if (next === undefined) continue;
    const addedPx = heightPxOf(next) - heightPxOf(slot.text);
    if (addedPx > freePx) continue;
    freePx -= addedPx;
    slot.text = next;
    if (slot.purpose === 'answer' || slot.purpose === 'reason') queue.unshift(slot);
    else queue.push(slot);
  }
  return slots.flatMap(({ text }) => text || []).join('\n\n');
}

/** Estimates the height of Markdown in a hover. */
export function heightPxOf(markdown: string): number {
  if (markdown === '') return 0;
  const lines = markdown.replace(/\]\([^)]*\)|&emsp;|[*`\\[]|\n\| [-:| ]+\|$/gm, '').split('\n');
  const heightOf = (line: string) =>
    line === ''
      ? paragraphGapPx
      : Math.ceil(width(line) / columns) * linePx + (line.startsWith('|') ? tableRowGapPx : 0);
  return paragraphGapPx + sum(lines.map(heightOf));
}
