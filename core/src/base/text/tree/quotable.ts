/**
 * Returns what a message may safely quote from text that failed to parse. Secrets cannot be recognized in such text, so
 * only a leading key, a lowercase word, or a leading punctuation mark or escape is quoted. Anything else becomes `…`.
 */
export function quotable(text: string): string {
  const key = /^[A-Za-z_][\w.-]*:/.exec(text)?.[0];
  if (key !== undefined) return key;
  if (/^[a-z][a-z_.-]{0,39}$/.test(text)) return text;
  return /^\W/.test(text) ? text.slice(0, text.startsWith('\\') ? 2 : 1) : '…';
}
