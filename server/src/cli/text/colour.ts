import { sanitize } from '#core/base';

/** Stands in every colour code of ours until it is printed; no file can hold it, as it is drawn anew for each run. */
const mark = String(Math.floor((1 + 9 * Math.random()) * 10 ** 10));

const ours = new RegExp(`\\u001b\\[${mark}(\\d\\d)m`);

/** Paints a text with two codes of SGR, one that begins and one that ends it. */
export function painter(begin: number, end: number): (text: string) => string {
  const [first, last] = [begin, end].map((code) => `\u001b[${mark}${String(code).padStart(2, '0')}m`);
  // What is painted within ends for itself alone.
  return (text) => `${first}${text.replaceAll(`${last}`, `${last}${first}`)}${last}`;
}

/** A text as it may be printed: in our colours, and with nothing else that commands a terminal or deceives a reader. */
export function printable(text: string): string {
  const parts = text.split(ours);
  return parts.map((part, at) => (at % 2 === 0 ? sanitize(part) : `\u001b[${Number(part)}m`)).join('');
}
