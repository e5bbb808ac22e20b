import type { Connection } from 'vscode-languageserver';
import type { FileRead } from '../files/read-text';
import type { Git } from '../git';
import type { FromWorker, ToWorker } from './work/messages';

/** The services that the server needs from its runtime. Node and a web worker each have an implementation. */
export interface Host {
  /** Runs `task` after the messages that have already arrived are handled. */
  readonly defer: (task: () => void) => void;
  readonly after: (delayMs: number, task: () => void) => void;
  /** Returns the time of a monotonic clock in milliseconds. */
  readonly nowMs: () => number;
  /** Returns the local date, such as `2027-06-30`. */
  readonly today: () => string;
  /**
   * Passes on the errors of timers and promises that nothing catches, so that they do not end the server. Absent in a
   * browser, where a worker survives them anyway.
   */
  readonly onUncaughtError?: (report: (error: unknown) => void) => void;
  /** Reads a file. The server uses this if the client cannot read files. Absent without a file system. */
  readonly readFile?: (uri: string, maxBytes: number) => Promise<FileRead | undefined>;
  /** Lists a folder, with a `/` after the name of each subfolder. The server uses this if the client cannot read files. */
  readonly listFolder?: (uri: string) => Promise<readonly string[] | undefined>;
  /**
   * Watches a folder until the returned function is called. The server uses this if the client cannot read files. A
   * watcher never keeps the server's process alive.
   */
  readonly watchFolder?: (uri: string, onChanged: (uri: string) => void) => (() => void) | undefined;
  /**
   * Writes a generated page, such as a report, to a temporary file that only the user can read. Absent without a file
   * system.
   */
  readonly writePage?: (name: string, text: string) => Promise<WrittenPage>;
  /**
   * Returns a git reader for the folder at a `file:` URI. `programs` are the user's own paths of git.
   * Absent if the runtime cannot start programs.
   */
  readonly gitIn?: (uri: string, programs: readonly string[]) => Git;
  /**
   * Starts a worker thread. `onEnd` receives the reason why the thread ended or failed to start, and may be called
   * more than once.
   */
  readonly startThread?: (onMessage: (message: FromWorker) => void, onEnd: (why: string) => void) => Thread;
}

export interface WrittenPage {
  readonly uri: string;
  /** The file system path, to show to the user. */
  readonly path: string;
}

/** The server's handle of a worker. */
export interface Thread {
  readonly post: (message: ToWorker) => void;
  readonly end: () => void;
}

/** The connection to the client and the host services, as one runtime provides them. */
export interface ServerRuntime {
  readonly connection: Connection;
  readonly host: Omit<Host, 'today'>;
}
