import { Readable } from 'node:stream';
import { run } from '#server/cli/run';
import type { Terminal } from '#server/cli/terminal';
import { printable } from '#server/cli/text/colour';
import { testDay } from '../test-day';

export interface Invocation {
  readonly args: readonly string[];
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly stdin?: Uint8Array;
  /** Gives the date, by default `testDay`. */
  readonly today?: () => string;
  /** Told of each write to standard output. */
  readonly onOut?: (text: string) => void;
  /** Receives the result from which the answer is printed. */
  readonly onResult?: (result: object) => void;
  /** Lets the command share its work among threads. */
  readonly threads?: Terminal['threads'];
  /** Makes the terminal one that can show an early answer. */
  readonly showMeanwhile?: (...lines: string[]) => void;
}

export interface Outcome {
  /** Null where the command crashed or did not end. */
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

/** Runs the command in this thread, so that many runs share the time that V8 takes to load and compile it. */
export async function runInProcess({
  args,
  cwd,
  env,
  stdin = new Uint8Array(),
  today = () => testDay,
  onOut,
  onResult,
  showMeanwhile,
  threads,
}: Invocation): Promise<Outcome> {
  const out: string[] = [];
  const err: string[] = [];
  const code = await run(args, {
    cwd,
    env,
    interactive: false,
    columns: 120,
    showMeanwhile,
    threads,
    onResult,
    out: (text) => {
      out.push(printable(text));
      onOut?.(text);
    },
    err: (text) => void err.push(printable(text)),
    printFileText: (text) => void out.push(text),
    stdin: () => Readable.from([stdin]),
    today,
    // No time passes, so that a busy machine adds no line of progress to the output.
    nowMs: () => 0,
  }).catch((error: unknown) => {
    err.push(`crashed: ${error instanceof Error ? error.stack : String(error)}`);
    return null;
  });
  return { code, out: out.join(''), err: err.join('') };
}
