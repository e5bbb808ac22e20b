import type { InputFile } from '#core/workspace';
import type { AskedOf, Work } from './works';

/**
 * The marker that makes the server's bundle run as the worker. It is an argument in Node, and the URL's fragment in a
 * browser. A web worker's `name` cannot be used, because the bundle defines global variables of its own.
 */
export const workerName = 'regionwise-worker';

/** A file of a question. `text` is omitted if it equals the text last sent for this path. */
export type SentFile = Omit<InputFile, 'text' | 'whole'> & { readonly text?: string };

/** A question to the worker. It includes the files, because the worker has no file access. */
export interface Question {
  /** The id that the server chooses. Every reply to the question repeats it. */
  readonly id: number;
  readonly work: Work;
  readonly asked: AskedOf<Work>;
  readonly files: readonly SentFile[];
  /** The current date, such as `2027-06-30`. */
  readonly today: string;
}

export type ToWorker = Question | { readonly id: number; readonly isGivenUp: true };

export type FromWorker =
  /** The worker has started and accepts questions. */
  | { readonly isReady: true }
  /** A progress report. `share` is the completed fraction, from 0 to 1. */
  | { readonly id: number; readonly share: number; readonly headline?: string | undefined }
  | { readonly id: number; readonly partial: unknown }
  | { readonly id: number; readonly answer: unknown }
  | { readonly id: number; readonly fault: string };
