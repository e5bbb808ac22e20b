import { spellOut } from '../../base/messages/sanitize';

/** A result as every program gets it: the names in it exact, and safe to be printed. */
export function toJson(result: unknown): string {
  return `${spellOut(JSON.stringify(result, undefined, 2))}\n`;
}
