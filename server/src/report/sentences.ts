/** This module splits English and Chinese text into sentences, and finds the sentences that only help in a terminal. */

/**
 * Matches a `regionwise` command or one of its flags. Flags that TiUP, `pd-ctl` or other tools also have are left out.
 */
const regionwiseCommandPattern =
  /\bregionwise (?:change|check|collect|design|explain|import|new|simulate|size|survive|why)\b|--(?:catalogue|choose|cluster-name|cluster-version|environment|explain|innodb-size|machines|pd-leader|qps|zones)\b/;

/**
 * Splits a text into sentences. Each keeps its trailing space, so joining restores the text. A line break is its own
 * item.
 */
export function sentencesOf(text: string): string[] {
  return text.split(/(?<=[.?] )(?![a-z])|(?<=[。？\n])|(?=\n)/);
}

/**
 * Returns true if a text names a command or a flag of Regionwise's CLI. Such a text is of no use in an editor, because
 * the extension does not install the CLI.
 */
export function mentionsCommandLine(text: string): boolean {
  return regionwiseCommandPattern.test(text);
}

/** Returns a message without the sentences that refer to the command line. The first sentence is always kept. */
export function withoutCommandLineAdvice(text: string): string {
  return mentionsCommandLine(text) ? withoutLaterSentences(text, mentionsCommandLine) : text;
}

/** Returns a message without the unwanted sentences. The first sentence is always kept. */
export function withoutLaterSentences(text: string, isUnwanted: (sentence: string) => boolean): string {
  const [first = '', ...others] = sentencesOf(text);
  return (first + others.filter((sentence) => !isUnwanted(sentence)).join('')).trimEnd();
}

/** Removes the brackets in which an assumption names the keys or the commands that would settle it. */
export function withoutKeyRemarks(text: string): string {
  return text.replace(/ ?[(（]`[^()（）]*`[)）]/g, '');
}

/** Leaves out the keys and the later sentences that say what to type, for a reader who edits no file by hand. */
export function withoutAdvice(text: string): string {
  return withoutLaterSentences(withoutKeyRemarks(text), (sentence) => sentence.includes('`'));
}
