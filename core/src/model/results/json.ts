import { escapeHiddenCharacters } from '../../base/messages/sanitize';

/**
 * Serialises a result as JSON for programs. Invisible and control characters become `\uXXXX` escapes, so the text is
 * safe to print while its values stay exact.
 */
export function toJson(result: unknown): string {
  return `${escapeHiddenCharacters(JSON.stringify(result, undefined, 2))}\n`;
}
