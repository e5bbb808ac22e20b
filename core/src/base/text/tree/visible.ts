/** A character by its number: `U+00A0`. */
export function codePoint(character: string): string {
  return `U+${character.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`;
}

/** A character as a message shows it: one that nobody sees by its number, and nothing at all as a space. */
export function visible(character: string): string {
  if (character === '') return 'U+0020';
  return /[\s\u200b\ufeff]/.test(character) ? codePoint(character) : character;
}
