/** This module splits English and Chinese text into sentences, and finds the sentences that only help in a terminal. */

/** Matches a `regionwise` command, or a flag that none of the cluster's own tools has. */
const ownCommand =
  /\bregionwise (?:change|check|collect|design|explain|import|new|simulate|size|survive|why)\b|--(?:catalogue|choose|cluster-name|cluster-version|environment|explain|innodb-size|machines|qps|zones)\b/;

/**
 * Splits a text into sentences. Each keeps its trailing space, so joining restores the text. A line break is its own
 * item.
 */
export function sentencesOf(text: string): string[] {
  return text.split(/(?<=[.?] )(?![a-z])|(?<=[。？\n])|(?=\n)/);
}

/** Returns true if a text names a command or a flag of the command line, which the extension does not install. */
export function namesOwnCommand(text: string): boolean {
  return ownCommand.test(text);
}

/** Returns a message without the sentences that refer to the command line. The first sentence is always kept. */
export function forEditor(text: string): string {
  if (!namesOwnCommand(text)) return text;
  const [first = '', ...others] = sentencesOf(text);
  return (first + others.filter((sentence) => !namesOwnCommand(sentence)).join('')).trimEnd();
}
