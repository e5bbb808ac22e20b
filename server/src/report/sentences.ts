/** Takes a text apart into sentences, in English and in Chinese. */

/** Returns the sentences. Each keeps the space behind it, so that they can be joined again. */
export function sentencesOf(text: string): string[] {
  return text.split(/(?<=[.?] )(?![a-z])|(?<=[。？\n])/);
}
