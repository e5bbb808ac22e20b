import { fstatSync, writeFileSync } from 'node:fs';
import { reasonOf } from '../files/read-text';
import { today } from '../today';
import { readStream } from './files/bounded';
import { printable } from './text/colour';

/** A command's view of the process: its environment, streams and clock. Tests supply their own implementation. */
export interface Terminal {
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** True if standard output is an interactive terminal. */
  readonly interactive: boolean;
  readonly columns: number;
  /** Print to standard output and standard error. Control characters from a user's files or names are made harmless. */
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
  /** Prints the text of a file. The text is unchanged unless standard output is a terminal. */
  readonly copy: (text: string) => void;
  /** Reads standard input. Returns undefined if it has more than `bytesMost` bytes. */
  readonly readStdin: (bytesMost: number) => Promise<Uint8Array | undefined>;
  /** Returns the local date, such as `2027-06-30`. */
  readonly today: () => string;
  /** Returns the milliseconds since an arbitrary fixed moment. */
  readonly nowMs: () => number;
}

/** Returns the terminal of this process. `failed` is called once if a write to standard output fails. */
export function processTerminal(failed: (error: unknown) => void): Terminal {
  const print = printer(process.stdout, failed);
  // An error on standard error cannot be reported anywhere.
  const complain = printer(process.stderr, () => undefined);
  const interactive = process.stdout.isTTY === true;
  return {
    cwd: process.cwd(),
    env: process.env,
    interactive,
    columns: process.stdout.columns ?? 120,
    out: (text) => print(printable(text)),
    err: (text) => complain(printable(text)),
    copy: (text) => print(interactive ? printable(text.replaceAll('\r\n', '\n')) : text),
    readStdin: (bytesMost) => readStream(process.stdin, bytesMost),
    today,
    nowMs: () => performance.now(),
  };
}

/** Returns whether a descriptor leads to a plain file. On Windows, `fstat` fails for some pipes and devices. */
function isOpenFile(descriptor: number): boolean {
  try {
    return fstatSync(descriptor).isFile();
  } catch {
    return false;
  }
}

/** Returns a function that writes to a stream until a write fails. A closed pipe (`| head`) is not a failure. */
function printer(
  stream: NodeJS.WriteStream & { readonly fd: number },
  failed: (error: unknown) => void,
): (text: string) => void {
  let isClosed = false;
  const close = (error: unknown) => {
    if (!isClosed && reasonOf(error) !== 'EPIPE') failed(error);
    isClosed = true;
  };
  stream.on('error', close);
  const isFile = isOpenFile(stream.fd);
  return (text) => {
    if (isClosed) return;
    try {
      // On a nearly full disk, the stream would write only a part and report success.
      if (isFile) writeFileSync(stream.fd, text);
      else stream.write(text);
    } catch (error) {
      close(error);
    }
  };
}
