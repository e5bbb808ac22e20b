import { sanitize } from '#core/base';

/** A random marker in each colour code of this program. It is new for every run, so an input file cannot forge it. */
const mark = String(Math.floor((1 + 9 * Math.random()) * 10 ** 10));

const ours = new RegExp(`\\u001b\\[${mark}(\\d\\d)m`);

/** Returns a function that wraps a text in two SGR (terminal colour) codes: `begin` and `end`. */
export function painter(begin: number, end: number): (text: string) => string {
  const [first, last] = [begin, end].map((code) => `\u001b[${mark}${String(code).padStart(2, '0')}m`);
  // Restart this style after each nested style that ends with the same code.
  return (text) => `${first}${text.replaceAll(`${last}`, `${last}${first}`)}${last}`;
}

/**
 * Returns a text that is safe to print. Keeps this program's colours, and sanitises other control or deceptive
 * characters.
 */
export function printable(text: string): string {
  const parts = text.split(ours);
  return parts.map((part, at) => (at % 2 === 0 ? sanitize(part) : `\u001b[${Number(part)}m`)).join('');
}
