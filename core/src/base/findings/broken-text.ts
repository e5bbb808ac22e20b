/** Files whose text is the reason why there is no answer. What they seem to lack only follows from that. */

import { type Message, message, tr } from '../messages/message';
import { LineIndex } from '../text/tree/lines';
import type { ParsedFile } from '../text/tree/node';
import { absolute } from '../text/tree/place';
import { syntaxFinding } from './syntax';
import { withoutSecrets } from './without-secrets';

interface ReadFile {
  readonly path: string;
  readonly parsed: ParsedFile;
}

const messages = {
  syntax: tr('{path}, line {line}: {problem} Correct this first.'),
  empty: tr('{path} is empty. Write a topology into it. `regionwise new` can make one.'),
};

/** Slips of typing after which all of the text is still read. */
const respelled = ['yaml/tab', 'yaml/full-width'];

/** The first error of syntax that keeps a part of these files from being read. Lines count from 1. */
export function firstSyntaxError(files: readonly ReadFile[]) {
  for (const { path, parsed } of files) {
    const error = parsed.problems
      .filter(({ code }) => !respelled.includes(code))
      .map(syntaxFinding)
      .find(({ severity }) => severity === 'error');
    if (error === undefined) continue;
    const { line } = new LineIndex(parsed.text).position(absolute(error.at).from);
    return { path, line: line + 1, problem: withoutSecrets(error, parsed).message };
  }
  return undefined;
}

/** That error as the reason of a refusal. */
export function syntaxRefusal(files: readonly ReadFile[]): Message | undefined {
  const error = firstSyntaxError(files);
  return error && message(messages.syntax, error);
}

/** Names the first file that has nothing but comments and white space. */
export function emptyRefusal(files: readonly ReadFile[]): Message | undefined {
  const empty = files.find(({ parsed }) => !/^[ \t]*(?!---\s*$)[^#\s]/m.test(parsed.text));
  return empty && message(messages.empty, { path: empty.path });
}
