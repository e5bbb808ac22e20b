/** The number of characters at the start of a file that are examined. */
const headLength = 1000;

/**
 * The fraction of unprintable characters above which a file is binary. Random bytes have at least twice this fraction.
 */
const maxUnprintableShare = 0.05;

/** Matches control and unassigned characters, and U+FFFD, which replaces undecodable bytes. ESC is allowed, for colours. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what it looks for
const unprintable = /(?![\t\n\r\u001b])[\p{Cc}\p{Cn}\p{Co}\p{Cs}\ufffd]/gu;

/** Returns whether a text was decoded from binary data. No part of such a text should be shown. */
export function isBinary(text: string): boolean {
  const head = text.slice(0, headLength);
  return head.includes('\0') || (head.match(unprintable)?.length ?? 0) > head.length * maxUnprintableShare;
}
