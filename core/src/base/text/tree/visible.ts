/** Returns the code point of a character, such as `U+00A0`. */
export function codePoint(character: string): string {
  return `U+${character.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`;
}

/** Returns a character for a message. An invisible character becomes its code point, and '' becomes `U+0020`. */
export function visible(character: string): string {
  if (character === '') return 'U+0020';
  return /[\s\u200b\ufeff]/.test(character) ? codePoint(character) : character;
}
