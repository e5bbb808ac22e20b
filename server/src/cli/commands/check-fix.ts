/** Implements `check --fix`, which writes the safe fixes to the files, shows a diff, or prints the fixed text. */

import { groupBy, type Message, message, tr } from '#core/base';
import { type AnalysisOptions, type FixedFiles, fixAll } from '#core/check';
import type { FixedResult } from '#core/model';
import { type Call, refuse, type UsageRefusal } from '../command';
import { realPath } from '../files/location';
import type { InputSet } from '../files/read';
import { type Replacement, replaceFile } from '../files/replace';
import { cliMessages } from '../messages';
import { unifiedDiff } from '../output/diff';

const rivalFixes = tr(
  '{path} and {other} are one file, but they need different fixes, so it was not changed. Fix it under one of these names.',
);

export interface FixOutcome {
  /** The files after the fixes. */
  readonly input: InputSet;
  /** The fixes that were made. */
  readonly fixed: readonly FixedResult[];
  /** True if standard output carries the diff or the fixed text. All other output then goes to standard error. */
  readonly usesStandardOutput: boolean;
  /** True if a file with safe fixes could not be written. */
  readonly hasUnwrittenFixes?: boolean;
}

/** Returns a refusal if `--dry-run` lacks `--fix`, or if `--fix` gets both standard input and files. */
export function refuseMisusedFixFlags({ flags, paths }: Call): UsageRefusal | undefined {
  if (flags.has('dry-run') && !flags.has('fix')) return refuse(message(cliMessages.dryRunAlone));
  const mixesStdinAndFiles = paths.includes('-') && paths.length > 1;
  return flags.has('fix') && mixesStdinAndFiles
    ? refuse(message(cliMessages.fixWithStdinAndFiles))
    : undefined;
}

/**
 * Applies the safe fixes. If the input came from standard input, prints its fixed text. If a file cannot be written,
 * adds the error to `refusals` of the returned input.
 */
export async function applySafeFixes(
  input: InputSet,
  options: AnalysisOptions,
  call: Call,
): Promise<FixOutcome> {
  const fixedFiles = fixAll(input.files, options);
  const fixedInput = { ...input, files: fixedFiles.files };
  if (call.flags.has('dry-run')) {
    for (const [index, file] of input.files.entries()) {
      call.terminal.printFileText(unifiedDiff(file.path, file.text, (fixedFiles.files[index] ?? file).text));
    }
    return { input: fixedInput, fixed: fixedFiles.fixed, usesStandardOutput: true };
  }
  if (call.paths.includes('-')) {
    const file = fixedFiles.files.find(({ path }) => path === input.stdinPath);
    // The output is meant to replace the file, and U+FFFD would replace its bytes.
    if (file?.text.includes('\ufffd')) {
      const refusals = [...input.refusals, message(cliMessages.notUtf8, { path: file.path })];
      return { input: { ...input, refusals }, fixed: [], usesStandardOutput: true, hasUnwrittenFixes: true };
    }
    if (file) call.terminal.printFileText(file.text);
    return { input: fixedInput, fixed: fixedFiles.fixed, usesStandardOutput: true };
  }
  return writeFixedFiles(input, fixedFiles);
}

/**
 * Writes the changed files to the disk. A file that cannot be written keeps its old text, and its fixes are not
 * reported.
 */
async function writeFixedFiles(input: InputSet, fixedFiles: FixedFiles): Promise<FixOutcome> {
  const replacements = input.files.flatMap(({ path, text: oldText }, index): Replacement[] => {
    const [absolute, newText] = [input.absolutePaths.get(path), fixedFiles.files[index]?.text ?? oldText];
    return absolute === undefined || newText === oldText ? [] : [{ path, absolute, oldText, newText }];
  });
  const problemsByPath = new Map<string, Message>();
  // Links may give one file several names, each with its own plan and settings. It is written once, if they agree.
  for (const [first, ...others] of groupBy(replacements, ({ absolute }) => realPath(absolute)).values()) {
    if (first === undefined) continue;
    const rival = others.find(({ newText }) => newText !== first.newText);
    const problem = rival
      ? message(rivalFixes, { path: first.path, other: rival.path })
      : await replaceFile(first);
    if (problem !== undefined) for (const { path } of [first, ...others]) problemsByPath.set(path, problem);
  }
  const files = input.files.map((file, index) =>
    problemsByPath.has(file.path) ? file : (fixedFiles.files[index] ?? file),
  );
  return {
    input: { ...input, files, refusals: [...input.refusals, ...new Set(problemsByPath.values())] },
    fixed: fixedFiles.fixed.filter(({ path }) => !problemsByPath.has(path)),
    usesStandardOutput: false,
    hasUnwrittenFixes: problemsByPath.size > 0,
  };
}
