/** This module detects the encoding of a file and decodes it. */

/** An encoding that has no byte order mark, and that the deployment tools cannot read. */
export type Legacy = 'GB18030' | 'UTF-16';

export interface Decoded {
  readonly text: string;
  /** The guessed encoding, if the bytes are not UTF-8 and have no byte order mark. */
  readonly encoding?: Legacy;
}

/**
 * Decodes bytes as YAML parsers do: as UTF-8, or as UTF-16 after a byte order mark (which PowerShell's `>` writes).
 * The mark is removed. Any other encoding is guessed from the bytes and returned in `encoding`. Undecodable bytes
 * become U+FFFD, and the core then reports the file as binary.
 */
export function decodeText(bytes: Uint8Array): Decoded {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return { text: new TextDecoder('utf-16le').decode(bytes) };
  if (first === 0xfe && second === 0xff) return { text: new TextDecoder('utf-16be').decode(bytes) };
  // A text file begins with an ASCII character, and UTF-16 pairs that character with a zero byte.
  const utf16 = (order: string): Decoded => ({
    text: new TextDecoder(order).decode(bytes),
    encoding: 'UTF-16',
  });
  if (first === 0 && isLetter(second)) return utf16('utf-16be');
  if (isLetter(first) && second === 0) return utf16('utf-16le');
  const text = strictly('utf-8', bytes);
  if (text !== undefined) return { text };
  const chinese = looksChinese(bytes) ? strictly('gb18030', bytes) : undefined;
  return chinese === undefined
    ? { text: new TextDecoder('utf-8').decode(bytes) }
    : { text: chinese, encoding: 'GB18030' };
}

export function decode(bytes: Uint8Array): string {
  return decodeText(bytes).text;
}

function isLetter(byte: number | undefined): boolean {
  return byte !== undefined && byte > 8 && byte < 127;
}

function strictly(encoding: string, bytes: Uint8Array): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/**
 * Returns true if most non-ASCII bytes form pairs that encode common Chinese characters. In a European code page,
 * such a byte is followed by an ASCII letter, and GB18030 would decode that pair as a rare character.
 */
function looksChinese(bytes: Uint8Array): boolean {
  let common = 0;
  let rare = 0;
  for (let at = 0; at < bytes.length; at++) {
    const lead = bytes[at] ?? 0;
    if (lead < 0x80) continue;
    const trail = bytes[++at] ?? 0;
    if (lead >= 0xa1 && lead <= 0xf7 && trail >= 0xa1) common++;
    else rare++;
  }
  return common > rare;
}
