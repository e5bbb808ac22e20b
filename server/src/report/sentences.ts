/** Takes a text apart into sentences, in English and in Chinese, and finds those that only help in a terminal. */

/** A command of ours, or a flag that no other program of a cluster has. */
const ownCommand =
  /\bregionwise (?:change|check|collect|design|explain|import|new|simulate|size|survive|why)\b|--(?:catalogue|choose|cluster-name|cluster-version|environment|explain|innodb-size|machines|qps|zones)\b/;

/** Returns the sentences. Each keeps the space behind it, so that they can be joined again. A line break stands alone. */
export function sentencesOf(text: string): string[] {
  return text.split(/(?<=[.?] )(?![a-z])|(?<=[。？\n])|(?=\n)/);
}

/** Tells whether a text names a command or a flag of Regionwise. The extension does not install that program. */
export function namesOwnCommand(text: string): boolean {
  return ownCommand.test(text);
}

/** Returns a message without the sentences that send the reader to our command line. Its first sentence always stays. */
export function forEditor(text: string): string {
  if (!namesOwnCommand(text)) return text;
  const [first = '', ...others] = sentencesOf(text);
  return (first + others.filter((sentence) => !namesOwnCommand(sentence)).join('')).trimEnd();
}
