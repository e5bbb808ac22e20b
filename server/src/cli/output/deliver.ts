import { type Message, message } from '#core/base';
import type { CheckResult } from '#core/model';
import { type FlagValues, type Refusal, refuse } from '../command';
import { writeText } from '../files/write-text';
import { words } from '../messages';
import { style } from '../style';
import type { Terminal } from '../terminal';
import { type CheckFormat, checkFormats, isCheckFormat, printCheck } from './check';
import type { Print } from './check-text';

/** An output file and its format. The file `-` is standard output. */
export interface Destination {
  readonly format: CheckFormat;
  readonly file: string;
}

/**
 * Returns the destinations of `--format` and `--output FORMAT=FILE`. Standard output gets text, unless `--format` or
 * an output to `-` selects another format.
 */
export function destinations(flags: FlagValues): readonly Destination[] | Refusal {
  const outputs: Destination[] = [];
  for (const value of flags.all('output')) {
    const [format = '', ...rest] = value.split('=');
    const file = rest.join('=');
    if (!isCheckFormat(format) || file === '') {
      return refuse(message(words.wrongOutput, { value, formats: checkFormats.join(', ') }));
    }
    outputs.push({ format, file });
  }
  const printed = flags.text('format');
  if (printed !== undefined && isCheckFormat(printed)) return [{ format: printed, file: '-' }, ...outputs];
  return outputs.some(({ file }) => file === '-') ? outputs : [{ format: 'text', file: '-' }, ...outputs];
}

interface Delivery {
  /** The text of each file by its path, for the source excerpts. */
  readonly texts: ReadonlyMap<string, string>;
  readonly print: Print;
  readonly terminal: Terminal;
  /** Writes to standard output, or to standard error if standard output carries a fixed file or a diff. */
  readonly write: (text: string) => void;
}

/** Writes the result to every destination, without colour in files. Returns the errors of the failed writes. */
export async function deliver(
  result: CheckResult,
  targets: readonly Destination[],
  { texts, print, terminal, write: say }: Delivery,
): Promise<readonly Message[]> {
  if (texts.size === 0) return [];
  const plain = { ...print, style: style('never', terminal) };
  const problems: Message[] = [];
  for (const { format, file } of targets) {
    if (file === '-') {
      say(printCheck(format, result, texts, print));
      continue;
    }
    const problem = await writeText(printCheck(format, result, texts, plain), file, terminal.cwd);
    if (problem !== undefined) problems.push(problem);
  }
  return problems;
}
