import { fstatSync, writeFileSync } from 'node:fs';
import { availableParallelism, totalmem } from 'node:os';
import { errorCodeOrMessage } from '../files/read-text';
import { today } from '../today';
import { Meanwhile } from './meanwhile';
import { printable } from './text/colour';
import { Ticker } from './ticker';

/** A command's view of the process: its environment, streams and clock. Tests supply their own implementation. */
export interface Terminal {
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** True if standard output is an interactive terminal. */
  readonly interactive: boolean;
  /** The width of the terminal, in characters. */
  readonly columns: number;
  /** Prints to standard output. Control characters from a user's files or names are made harmless. */
  readonly out: (text: string) => void;
  /** Prints to standard error, in the same way as `out`. */
  readonly err: (text: string) => void;
  /** Shows lines until the next output replaces them. Absent if the terminal cannot erase a line. */
  readonly showMeanwhile?: ((...lines: string[]) => void) | undefined;
  /** Shows the progress in place. Absent unless standard error is a terminal that can erase it. */
  readonly ticker?: Pick<Ticker, 'start' | 'report' | 'count' | 'setPaused'> | undefined;
  /** The number of usable cores, and the script that starts this program. Absent if the command must not share its work. */
  readonly threads?: { readonly cores: () => number; readonly script: string } | undefined;
  /** Receives the result from which an answer is printed, so that a test can check both without a second run. */
  readonly onResult?: ((result: object) => void) | undefined;
  /** Prints the text of a file. The text is unchanged unless standard output is a terminal. */
  readonly printFileText: (text: string) => void;
  /** Opens standard input. */
  readonly stdin: () => AsyncIterable<Uint8Array>;
  /** Returns the local date, such as `2027-06-30`. */
  readonly today: () => string;
  /** Returns the milliseconds since an arbitrary fixed moment. */
  readonly nowMs: () => number;
}

/** Returns the terminal of this process. `onWriteError` is called once if a write to standard output fails. */
export function processTerminal(onWriteError: (error: unknown) => void): Terminal {
  // Ignore a failed write to standard error, because there is nowhere to report it.
  const stderr = createWriter(process.stderr, () => undefined);
  const ticker = process.stderr.isTTY && process.env.TERM !== 'dumb' ? new Ticker(stderr) : undefined;
  const besideTicker = (write: (text: string) => void) =>
    ticker ? (text: string) => ticker.hiddenDuring(() => write(text)) : write;
  const writeStdout = besideTicker(createWriter(process.stdout, onWriteError));
  const writeStderr = besideTicker(stderr);
  const interactive = process.stdout.isTTY === true;
  const [, script] = process.argv;
  const meanwhile = new Meanwhile(writeStdout, () => process.stdout.rows);
  const printTo = (write: (text: string) => void) => (text: string) => {
    meanwhile.erase();
    write(printable(text));
  };
  return {
    cwd: process.cwd(),
    env: process.env,
    interactive,
    columns: process.stdout.columns || 120,
    out: printTo(writeStdout),
    err: printTo(writeStderr),
    showMeanwhile:
      interactive && process.env.TERM !== 'dumb' ? (...lines) => meanwhile.show(lines) : undefined,
    printFileText: (text) => writeStdout(interactive ? printable(text.replaceAll('\r\n', '\n')) : text),
    ticker,
    threads: script === undefined ? undefined : { cores: usableCores, script },
    async *stdin() {
      // Waiting for input is no work.
      ticker?.setPaused(true);
      yield* process.stdin;
      ticker?.setPaused(false);
    },
    today,
    nowMs: () => performance.now(),
  };
}

/** The memory that a thread needs, with a reserve. */
const bytesPerThread = 512 * 1024 ** 2;

/** Counts only the cores for whose threads there is memory, because a container may have many cores and little memory. */
function usableCores(): number {
  const bytes = Math.min(totalmem(), process.constrainedMemory() || Number.POSITIVE_INFINITY);
  return Math.min(availableParallelism(), Math.floor(bytes / bytesPerThread));
}

/** Returns whether a descriptor leads to a plain file. On Windows, `fstat` fails for some pipes and devices. */
function isRegularFile(descriptor: number): boolean {
  try {
    return fstatSync(descriptor).isFile();
  } catch {
    return false;
  }
}

/**
 * Returns a function that writes to a stream, and does nothing after the first error. A closed pipe (`| head`) is not
 * reported as an error.
 */
function createWriter(
  stream: NodeJS.WriteStream & { readonly fd: number },
  onWriteError: (error: unknown) => void,
): (text: string) => void {
  let isClosed = false;
  const close = (error: unknown) => {
    if (!isClosed && errorCodeOrMessage(error) !== 'EPIPE') onWriteError(error);
    isClosed = true;
  };
  stream.on('error', close);
  const isFile = isRegularFile(stream.fd);
  return (text) => {
    if (isClosed) return;
    try {
      // Bypass the stream for a file. On a nearly full disk, the stream would write only a part and report success.
      if (isFile) writeFileSync(stream.fd, text);
      else stream.write(text);
    } catch (error) {
      close(error);
    }
  };
}
