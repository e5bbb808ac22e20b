import { withoutUrlSecrets } from '#core/base';

const namedEntities: Readonly<Record<string, string>> = {
  '&': 'amp',
  '<': 'lt',
  '>': 'gt',
  '"': 'quot',
  "'": 'apos',
};

/** Returns a server's text with the secrets replaced by `***`, even where they are escaped as in a URL, JSON or HTML. */
export function maskSecrets(text: string, secrets: readonly string[]): string {
  const patterns = secrets.map((secret) => new RegExp([...secret].map(patternOfAllSpellings).join(''), 'gi'));
  return withoutUrlSecrets(patterns.reduce((rest, pattern) => rest.replace(pattern, '***'), text));
}

/** Returns a regular expression for all escaped forms of a character. Letters and digits are never escaped. */
function patternOfAllSpellings(character: string): string {
  if (/[a-z\d]/i.test(character)) return character;
  const hex = (value: number, digits: number) => value.toString(16).padStart(digits, '0');
  const codePoint = character.codePointAt(0) ?? 0;
  // Each UTF-16 unit as `\uXXXX`. In a pattern, such an escape matches the unit itself.
  const unicodeEscapes = character.split('').map((unit) => `\\u${hex(unit.charCodeAt(0), 4)}`);
  const entity = namedEntities[character];
  const forms = [
    // Percent encoding. A proxy may encode the percent signs again, as `%25`.
    [...Buffer.from(character)].map((byte) => `%(?:25)*${hex(byte, 2)}`).join(''),
    // The JSON escape `\uXXXX`.
    unicodeEscapes.map((unit) => `\\${unit}`).join(''),
    // The numeric and named entities of HTML.
    `&#0*${codePoint};|&#x0*${hex(codePoint, 1)};`,
    ...(entity === undefined ? [] : [`&${entity};`]),
    ...(character === ' ' ? ['\\+'] : []),
    // The character itself, with or without a backslash before it.
    `\\\\?${unicodeEscapes.join('')}`,
  ];
  return `(?:${forms.join('|')})`;
}
