import { sanitize } from '#core/base';

/**
 * A random number that this program puts into each of its colour codes, so that `printable` can tell them from codes
 * in a user's file. It is new for every run, so an input file cannot forge it.
 */
const marker = String(Math.floor((1 + 9 * Math.random()) * 10 ** 10));

/** Matches a colour code with the marker, and captures the real code. */
const markedCodePattern = new RegExp(`\\u001b\\[${marker}(\\d\\d)m`);

/** Returns a function that wraps a text in two SGR (terminal colour) codes: `begin` and `end`. */
export function painter(begin: number, end: number): (text: string) => string {
  const [beginSequence, endSequence] = [begin, end].map(
    (code) => `\u001b[${marker}${String(code).padStart(2, '0')}m`,
  );
  // Restart this style after each nested style that ends with the same code.
  return (text) =>
    `${beginSequence}${text.replaceAll(`${endSequence}`, `${endSequence}${beginSequence}`)}${endSequence}`;
}

/**
 * Returns a text that is safe to print. Turns this program's marked colour codes into real ones, and sanitises all
 * other control or deceptive characters.
 */
export function printable(text: string): string {
  // The captured codes are at the odd indexes.
  const parts = text.split(markedCodePattern);
  return parts.map((part, index) => (index % 2 === 0 ? sanitize(part) : `\u001b[${Number(part)}m`)).join('');
}
