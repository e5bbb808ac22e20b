/** This module detects the encoding of a file and decodes it. */

/** An encoding that has no byte order mark, and that the deployment tools cannot read. */
export type LegacyEncoding = 'GB18030' | 'UTF-16';

export interface Decoded {
  readonly text: string;
  /** The guessed encoding, if the bytes are not UTF-8 and have no byte order mark. */
  readonly encoding?: LegacyEncoding;
}

/**
 * Decodes bytes as YAML parsers do: as UTF-8, or as UTF-16 after a byte order mark (which PowerShell's `>` writes).
 * The mark is removed. Any other encoding is guessed from the bytes and returned in `encoding`. Undecodable bytes
 * become U+FFFD, and the core then reports the file as binary.
 */
export function decodeText(bytes: Uint8Array): Decoded {
  const utf16 = utf16Of(bytes);
  if (utf16 !== undefined) {
    const hasMark = (bytes[0] ?? 0) >= 0xfe;
    return { text: new TextDecoder(utf16).decode(bytes), ...(!hasMark && { encoding: 'UTF-16' }) };
  }
  const text = decodeIfValid('utf-8', bytes);
  if (text !== undefined) return { text };
  const chineseText = looksChinese(bytes) ? decodeIfValid('gb18030', bytes) : undefined;
  return chineseText === undefined
    ? { text: new TextDecoder('utf-8').decode(bytes) }
    : { text: chineseText, encoding: 'GB18030' };
}

/** Detects UTF-16 by its mark, or else by a first character in ASCII, which UTF-16 pairs with a zero byte. */
export function utf16Of([first, second]: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  if ((first === 0xff && second === 0xfe) || (isAsciiText(first) && second === 0)) return 'utf-16le';
  return (first === 0xfe && second === 0xff) || (first === 0 && isAsciiText(second)) ? 'utf-16be' : undefined;
}

export function decode(bytes: Uint8Array): string {
  return decodeText(bytes).text;
}

function isAsciiText(byte: number | undefined): boolean {
  return byte !== undefined && byte > 8 && byte < 127;
}

function decodeIfValid(encoding: string, bytes: Uint8Array): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/**
 * Returns true if most non-ASCII bytes form pairs that encode common Chinese characters in GB18030. This rules out
 * European code pages: there a non-ASCII byte is followed by an ASCII letter, and GB18030 would decode that pair as a
 * rare character.
 */
function looksChinese(bytes: Uint8Array): boolean {
  let commonPairs = 0;
  let rarePairs = 0;
  for (let index = 0; index < bytes.length; index++) {
    const leadByte = bytes[index] ?? 0;
    if (leadByte < 0x80) continue;
    const trailByte = bytes[++index] ?? 0;
    if (leadByte >= 0xa1 && leadByte <= 0xf7 && trailByte >= 0xa1) commonPairs++;
    else rarePairs++;
  }
  return commonPairs > rarePairs;
}
