/** This module writes the result of the `check` command to standard output and to the files of `--output`. */

import { appendFile } from 'node:fs/promises';
import { type Message, message } from '#core/base';
import type { CheckResult } from '#core/model';
import { type FlagValues, refuse, type UsageRefusal } from '../command';
import { isJobSummary } from '../files/put';
import { writeText } from '../files/write-text';
import { splitOutput } from '../flags';
import { cliMessages } from '../messages';
import { createStyle } from '../style';
import type { Terminal } from '../terminal';
import { type CheckFormat, checkFormats, formatCheckResult, isCheckFormat } from './check';
import type { PrintOptions } from './check-text';

/** An output file and its format. The file `-` is standard output. */
export interface Destination {
  readonly format: CheckFormat;
  readonly file: string;
}

/**
 * Returns the destinations of `--format` and `--output FORMAT=FILE`. Standard output gets text, unless `--format` or
 * an output to `-` selects another format.
 */
export function readDestinations(flags: FlagValues): readonly Destination[] | UsageRefusal {
  const outputs: Destination[] = [];
  for (const value of flags.all('output')) {
    const { format, file } = splitOutput(value);
    if (!isCheckFormat(format) || file === '') {
      return refuse(message(cliMessages.wrongOutput, { value, formats: checkFormats.join(', ') }));
    }
    outputs.push({ format, file });
  }
  const stdoutFormat = flags.text('format');
  if (stdoutFormat !== undefined && isCheckFormat(stdoutFormat))
    return [{ format: stdoutFormat, file: '-' }, ...outputs];
  return outputs.some(({ file }) => file === '-') ? outputs : [{ format: 'text', file: '-' }, ...outputs];
}

/** What `deliver` needs besides the result and its destinations. */
interface Delivery {
  /** The text of each file by its path, for the source excerpts. */
  readonly texts: ReadonlyMap<string, string>;
  readonly print: PrintOptions;
  readonly terminal: Terminal;
  /** Writes to standard output. Uses standard error instead if `--fix` prints a file or a diff to standard output. */
  readonly write: (text: string) => void;
}

/** Writes the result to every destination, without colour in files. Returns the errors of the failed writes. */
export async function deliver(
  result: CheckResult,
  destinations: readonly Destination[],
  { texts, print, terminal, write: writeToTerminal }: Delivery,
): Promise<readonly Message[]> {
  const colourlessPrint = { ...print, style: createStyle('never', terminal) };
  const problems: Message[] = [];
  for (const { format, file } of destinations) {
    if (file === '-') {
      writeToTerminal(formatCheckResult(format, result, texts, print));
      continue;
    }
    const problem = await writeText(
      formatCheckResult(format, result, texts, colourlessPrint),
      file,
      terminal.cwd,
      isJobSummary(file, terminal) ? appendFile : undefined,
    );
    if (problem !== undefined) problems.push(problem);
  }
  return problems;
}
