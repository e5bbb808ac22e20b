import { withoutUrlSecrets } from '#core/base';

const namedEntities: Readonly<Record<string, string>> = {
  '&': 'amp',
  '<': 'lt',
  '>': 'gt',
  '"': 'quot',
  "'": 'apos',
};

/** Returns a server's text with the secrets masked, including their URL, JSON and HTML escapes. */
export function masked(text: string, secrets: readonly string[]): string {
  const patterns = secrets.map((secret) => new RegExp([...secret].map(spellings).join(''), 'gi'));
  return withoutUrlSecrets(patterns.reduce((rest, pattern) => rest.replace(pattern, '***'), text));
}

/** Returns a regular expression for all escaped forms of a character. Letters and digits are never escaped. */
function spellings(character: string): string {
  if (/[a-z\d]/i.test(character)) return character;
  const hex = (value: number, digits: number) => value.toString(16).padStart(digits, '0');
  const code = character.codePointAt(0) ?? 0;
  const units = character.split('').map((unit) => `\\u${hex(unit.charCodeAt(0), 4)}`);
  const entity = namedEntities[character];
  const forms = [
    // A proxy may encode the percent signs again.
    [...Buffer.from(character)].map((byte) => `%(?:25)*${hex(byte, 2)}`).join(''),
    units.map((unit) => `\\${unit}`).join(''),
    `&#0*${code};|&#x0*${hex(code, 1)};`,
    ...(entity === undefined ? [] : [`&${entity};`]),
    ...(character === ' ' ? ['\\+'] : []),
    `\\\\?${units.join('')}`,
  ];
  return `(?:${forms.join('|')})`;
}
