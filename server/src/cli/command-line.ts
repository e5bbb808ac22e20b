import { shellWord } from '#core/answers';

/** Returns a `regionwise` command line that can be pasted into a shell. */
export function commandLine(words: readonly string[]): string {
  return ['regionwise', ...words].map(shellWord).join(' ');
}
