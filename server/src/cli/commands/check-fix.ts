/** This module implements `check --fix`. It writes the safe fixes to the files, shows a diff, or prints the fixed text. */

import { type Message, message } from '#core/base';
import { type AnalysisOptions, type FixedFiles, fixAll } from '#core/check';
import type { FixedResult } from '#core/model';
import { type Call, type Refusal, refuse } from '../command';
import type { InputSet } from '../files/read';
import { replaceFile } from '../files/replace';
import { words } from '../messages';
import { unifiedDiff } from '../output/diff';

export interface Fixing {
  /** The files after the fixes. */
  readonly input: InputSet;
  readonly fixed: readonly FixedResult[];
  /** True if standard output carries the diff or the fixed text. All other output then goes to standard error. */
  readonly printed: boolean;
}

/** Returns a refusal if `--dry-run` lacks `--fix`, or if `--fix` gets both standard input and files. */
export function refuseFix({ flags, paths }: Call): Refusal | undefined {
  if (flags.has('dry-run') && !flags.has('fix')) return refuse(message(words.dryRunAlone));
  const mixes = paths.includes('-') && paths.length > 1;
  return flags.has('fix') && mixes ? refuse(message(words.fixMixes)) : undefined;
}

/** Applies the safe fixes. Fixed standard input is printed. A file that cannot be written is added to the refusals. */
export async function fix(input: InputSet, options: AnalysisOptions, call: Call): Promise<Fixing> {
  const made = fixAll(input.files, options);
  const files = { ...input, files: made.files };
  if (call.flags.has('dry-run')) {
    for (const [at, file] of input.files.entries()) {
      call.terminal.copy(unifiedDiff(file.path, file.text, (made.files[at] ?? file).text));
    }
    return { input: files, fixed: made.fixed, printed: true };
  }
  if (call.paths.includes('-')) {
    for (const file of made.files) if (file.path === input.stdin) call.terminal.copy(file.text);
    return { input: files, fixed: made.fixed, printed: true };
  }
  return write(input, made);
}

async function write(input: InputSet, made: FixedFiles): Promise<Fixing> {
  const refused = new Map<string, Message>();
  const files = [];
  for (const [at, file] of input.files.entries()) {
    const fixed = made.files[at] ?? file;
    const absolute = input.locations.get(file.path);
    const problem =
      fixed.text === file.text || absolute === undefined
        ? undefined
        : await replaceFile({ path: file.path, absolute, oldText: file.text, newText: fixed.text });
    if (problem !== undefined) refused.set(file.path, problem);
    files.push(problem === undefined ? fixed : file);
  }
  return {
    input: { ...input, files, refusals: [...input.refusals, ...refused.values()] },
    fixed: made.fixed.filter(({ path }) => !refused.has(path)),
    printed: false,
  };
}
