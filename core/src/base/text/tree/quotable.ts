/**
 * Returns the part of a broken text that a message may quote. Secrets cannot be recognized in broken text, so only
 * keys, lowercase words and punctuation are quoted. Other values become `…`.
 */
export function quotable(text: string): string {
  const key = /^[A-Za-z_][\w.-]*:/.exec(text)?.[0];
  if (key !== undefined) return key;
  if (/^[a-z][a-z_.-]{0,39}$/.test(text)) return text;
  return /^\W/.test(text) ? text.slice(0, text.startsWith('\\') ? 2 : 1) : '…';
}
