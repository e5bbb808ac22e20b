/** The beginning of a file is enough to tell. */
const headLength = 1000;

/** Random bytes give at least twice this share in every encoding that we read. */
const unprintableShare = 0.05;

/** Control characters, unassigned ones, and the mark for bytes that could not be decoded. ESC only colours a text. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what it looks for
const unprintable = /(?![\t\n\r\u001b])[\p{Cc}\p{Cn}\p{Co}\p{Cs}\ufffd]/gu;

/** Tells whether a text was decoded from bytes that are no text. No part of such a text should be shown. */
export function isBinary(text: string): boolean {
  const head = text.slice(0, headLength);
  return head.includes('\0') || (head.match(unprintable)?.length ?? 0) > head.length * unprintableShare;
}
