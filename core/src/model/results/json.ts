import { spellOut } from '../../base/messages/sanitize';

/** Serialises a result as JSON for programs. Names stay exact, and the text is safe to print. */
export function toJson(result: unknown): string {
  return `${spellOut(JSON.stringify(result, undefined, 2))}\n`;
}
