import type { Connection } from 'vscode-languageserver';
import type { FileRead } from '../files/read-text';
import type { Git } from '../git';
import type { FromWorker, ToWorker } from './work/messages';

/** What the server needs of the place where it runs; Node and a web worker each bring their own. */
export interface Host {
  /** Runs `task` after the messages that have already arrived were taken up. */
  readonly defer: (task: () => void) => void;
  readonly after: (delayMs: number, task: () => void) => void;
  /** Milliseconds from any fixed start; never goes back. */
  readonly nowMs: () => number;
  /** The day where the user is: `2027-06-30`. */
  readonly today: () => string;
  /** Reads a file for clients that do not offer to; absent where there is no file system. */
  readonly readFile?: (uri: string, bytesMost: number) => Promise<FileRead | undefined>;
  /** The names of the files in a folder, for the same clients. */
  readonly listFolder?: (uri: string) => Promise<readonly string[] | undefined>;
  /** Tells of files in a folder that change, until the answer is called; for the same clients. Never keeps the server alive. */
  readonly watchFolder?: (uri: string, changed: (uri: string) => void) => (() => void) | undefined;
  /** Writes a page to a temporary file that only the user can read; absent where there is no file system. */
  readonly writePage?: (name: string, text: string) => Promise<WrittenPage>;
  /** Git in the folder at a `file:` URI; absent where no program can be run. */
  readonly gitIn?: (uri: string) => Git;
  /** Starts a worker. `onEnd` is told why it ended, or why it never ran; more than once where the reason has several signs. */
  readonly startThread?: (hear: (message: FromWorker) => void, onEnd: (why: string) => void) => Thread;
}

export interface WrittenPage {
  readonly uri: string;
  /** As the user types it. */
  readonly path: string;
}

/** A worker as the server sees it. */
export interface Thread {
  readonly post: (message: ToWorker) => void;
  readonly end: () => void;
}

/** What opens one kind of host: how its client is reached, and the place itself. */
export interface Door {
  readonly connection: Connection;
  readonly host: Omit<Host, 'today'>;
}
