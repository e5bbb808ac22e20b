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
  const longestRun = (line.match(/`+/g) ?? []).reduce((max, run) => Math.max(max, run.length), 0);
  const delimiter = '`'.repeat(longestRun + 1);
  // The padding separates the delimiters from backticks in the text, and Markdown strips it again. An empty text
  // needs padding too, or its two delimiters would read as one opening delimiter.
  const padding = longestRun > 0 || line === '' ? ' ' : '';
  return `${delimiter}${padding}${line}${padding}${delimiter}`;
}
