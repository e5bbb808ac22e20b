import { sanitizeLine } from './sanitize';

/** Returns the text on one line, with the special characters of Markdown and HTML escaped. */
export function escapeMarkdown(text: string): string {
  return sanitizeLine(text.replace(/[\r\n]+/g, ' '))
    .replace(/[\\`*_{}[\]()#+!|~]/g, '\\$&')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;');
}

/** Returns the text as a code span on one line. Its delimiters are longer than any run of backticks in it. */
export function codeSpan(text: string): string {
  const line = sanitizeLine(text);
  const longest = (line.match(/`+/g) ?? []).reduce((most, run) => Math.max(most, run.length), 0);
  const ticks = '`'.repeat(longest + 1);
  // Markdown strips one space from each end. An empty span needs the spaces, or its backticks pair with later ones.
  const space = longest > 0 || line === '' ? ' ' : '';
  return `${ticks}${space}${line}${space}${ticks}`;
}
