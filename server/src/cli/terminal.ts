import { fstatSync, writeFileSync } from 'node:fs';
import { reasonOf } from '../files/read-text';
import { today } from '../today';
import { readStream } from './files/bounded';
import { printable } from './text/colour';

/** All that a command may know of the world outside, so that a test can hand it another world. */
export interface Terminal {
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Standard output is a terminal that a person looks at. */
  readonly interactive: boolean;
  readonly columns: number;
  /** Print what is said. Whatever a user's file or a name puts into it, it is only shown. */
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
  /** Prints the text of a file, which a program gets as it is. */
  readonly copy: (text: string) => void;
  /** Undefined if it has more than `bytesMost`. */
  readonly readStdin: (bytesMost: number) => Promise<Uint8Array | undefined>;
  /** The day where the user is: `2027-06-30`. */
  readonly today: () => string;
  /** Milliseconds from any fixed moment. */
  readonly nowMs: () => number;
}

/** The terminal of this process. `failed` is told once if standard output cannot take what is printed. */
export function processTerminal(failed: (error: unknown) => void): Terminal {
  const print = printer(process.stdout, failed);
  // There is nobody left to tell.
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

/** Writes to a stream until it takes no more. A reader that went away (`| head`) had enough: that is no failure. */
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
      // On a disk that is nearly full, the stream would write a part and call it done.
      if (isFile) writeFileSync(stream.fd, text);
      else stream.write(text);
    } catch (error) {
      close(error);
    }
  };
}
