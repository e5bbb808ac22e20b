import { sanitizeLine } from '#core/base';

/** Names out of the file must not be taken for Markdown. */
export function plain(text: string): string {
  return sanitizeLine(text)
    .replace(/[\\`*_[\]<>|#]/g, '\\$&')
    .replace(/\s+/g, ' ');
}
