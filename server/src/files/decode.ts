/** Bytes to text, whatever the program that wrote them took for ordinary. */

/** An encoding that no mark names and that the deployers cannot read. */
export type Legacy = 'GB18030' | 'UTF-16';

export interface Decoded {
  readonly text: string;
  /** Where the bytes are not in UTF-8, what they were read as. */
  readonly encoding?: Legacy;
}

/**
 * Bytes to text as YAML's readers do it: UTF-8, or UTF-16 where a byte order mark says so (PowerShell's `>`
 * writes that). The mark itself is no part of the text; editors do not show it either. What is neither is read as
 * what its bytes look like, and the answer says so. Bytes that are no text become U+FFFD, and the core says that the
 * file is binary.
 */
export function decodeText(bytes: Uint8Array): Decoded {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return { text: new TextDecoder('utf-16le').decode(bytes) };
  if (first === 0xfe && second === 0xff) return { text: new TextDecoder('utf-16be').decode(bytes) };
  // A text begins with a letter or a sign of ASCII, which UTF-16 gives a byte of zero.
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
 * Whether the bytes beyond ASCII come in the pairs of common Chinese characters. Those of European code pages stand between
 * letters of ASCII, with which GB18030 would make rare characters of them.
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
