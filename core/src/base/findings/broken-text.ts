/**
 * Builds the error messages for a file that has a syntax error or is empty. Commands check for these cases first,
 * because a complaint about missing content would hide the real cause.
 */

import { type Message, message, tr } from '../messages/message';
import { LineIndex } from '../text/tree/lines';
import type { ParsedFile } from '../text/tree/node';
import { absolute } from '../text/tree/place';
import { syntaxFinding } from './syntax';
import { withoutSecrets } from './without-secrets';

interface InputFile {
  readonly path: string;
  readonly parsed: ParsedFile;
}

const messages = {
  syntax: tr('{path}, line {line}: {problem} Correct this first.'),
  empty: tr('{path} is empty. Write a topology into it.<cli> `regionwise new` can make one.</cli>'),
  comments: tr(
    '{path} has only comments. Write a topology into it.<cli> `regionwise new` can make one.</cli>',
  ),
  emptyInput: tr('Standard input is empty. Check that the command before the pipe prints something.'),
};

/** The codes of typing mistakes that the parser corrects, so that the whole text is still read. */
const toleratedCodes = ['yaml/tab', 'yaml/full-width'];

/** Returns the first syntax error that prevents a part of these files from being read. Lines count from 1. */
export function firstSyntaxError(files: readonly InputFile[], tolerated: readonly string[] = toleratedCodes) {
  for (const { path, parsed } of files) {
    const error = parsed.problems
      .filter(({ code }) => !tolerated.includes(code))
      .map(syntaxFinding)
      .find(({ severity }) => severity === 'error');
    if (error === undefined) continue;
    const { line } = new LineIndex(parsed.text).position(absolute(error.at).from);
    return { path, line: line + 1, problem: withoutSecrets(error, parsed).message };
  }
  return undefined;
}

/** Returns a message about the first syntax error in these files, or undefined if there is none. */
export function syntaxRefusal(
  files: readonly InputFile[],
  tolerated?: readonly string[],
): Message | undefined {
  const error = firstSyntaxError(files, tolerated);
  return error && message(messages.syntax, error);
}

/** Returns false if a file is binary or has a bad byte. That is then the reason why it is not understood. */
export const isText = ({ problems }: ParsedFile) => problems[0]?.code !== 'yaml/binary';

/** Returns whether a text has only blank lines, comments and document markers. */
export function isEmptyYaml(text: string): boolean {
  return !/^[ \t\uFEFF]*(?!#|(?:---|\.\.\.)\s*$)[^\s\uFEFF]/m.test(text);
}

/** Returns a message that names the first file with only comments and white space, or undefined if there is none. */
export function emptyRefusal(files: readonly InputFile[]): Message | undefined {
  const empty = files.find(({ parsed }) => isEmptyYaml(parsed.text));
  if (empty === undefined) return undefined;
  const { path, parsed } = empty;
  if (parsed.text.includes('#')) return message(messages.comments, { path });
  return message(path.endsWith('<stdin>') ? messages.emptyInput : messages.empty, { path });
}
