import { sanitizeLine } from './sanitize';

/** Text that stays on its line and is no markup: Markdown's and HTML's own characters are escaped. */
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
  // Markdown takes one space off each end. Two backticks alone are no span, and would pair with later ones.
  const space = longest > 0 || line === '' ? ' ' : '';
  return `${ticks}${space}${line}${space}${ticks}`;
}
