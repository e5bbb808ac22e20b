import { sanitizeLine } from './sanitize';

/** Text that stays on its line and is no markup: Markdown's and HTML's own characters are escaped. */
export function escapeMarkdown(text: string): string {
  return sanitizeLine(text.replace(/[\r\n]+/g, ' '))
    .replace(/[\\`*_{}[\]()#+!|~]/g, '\\$&')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;');
}
