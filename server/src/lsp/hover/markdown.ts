import { sanitizeLine } from '#core/base';

/** Escapes a text for Markdown, so that names from a user's file are shown literally. */
export function asLiteralMarkdown(text: string): string {
  return sanitizeLine(text)
    .replace(/[\\`*_[\]<>|#]/g, '\\$&')
    .replace(/\s+/g, ' ');
}
