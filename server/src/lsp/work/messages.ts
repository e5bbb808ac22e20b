/** This module defines the messages between the language server and its *worker*, the thread that runs slow jobs. */

import type { InputFile } from '#core/workspace';
import type { JobName, JobParamsOf } from './jobs';

/**
 * The marker that makes the server's bundle run as the worker. It is an argument in Node, and the URL's fragment in a
 * browser. A web worker's global `name` cannot carry it, because the bundle's own globals may overwrite that.
 */
export const workerName = 'regionwise-worker';

/** A file that a job needs. `text` is omitted if it equals the text last sent for this path. */
export type SentFile = Omit<InputFile, 'text' | 'whole'> & { readonly text?: string };

/** A request to run a job. It includes the files, because the worker has no file access. */
export interface JobMessage {
  /** The id that the server chooses. Every reply to the request repeats it. */
  readonly id: number;
  readonly job: JobName;
  readonly params: JobParamsOf<JobName>;
  readonly files: readonly SentFile[];
  /** The current date, such as `2027-06-30`. */
  readonly today: string;
}

/** A request to run a job, or the cancellation (`isGivenUp`) of an earlier request. */
export type ToWorker = JobMessage | { readonly id: number; readonly isGivenUp: true };

/**
 * A message from the worker. `partial` is a job's incomplete answer, `answer` its final one, and `fault` the error
 * that it threw.
 */
export type FromWorker =
  /** The worker has started and accepts jobs. */
  | { readonly isReady: true }
  /** A progress report. `share` is the completed fraction, from 0 to 1. */
  | { readonly id: number; readonly share: number; readonly headline?: string | undefined }
  | { readonly id: number; readonly partial: unknown }
  | { readonly id: number; readonly answer: unknown }
  | { readonly id: number; readonly fault: string };
