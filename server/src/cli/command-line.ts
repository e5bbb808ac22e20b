/** Returns a `regionwise` command line that can be pasted into a shell. */
export function commandLine(words: readonly string[]): string {
  return ['regionwise', ...words].map(quoteForShell).join(' ');
}

/** Quotes a word for a POSIX shell if it has special characters. */
export function quoteForShell(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
