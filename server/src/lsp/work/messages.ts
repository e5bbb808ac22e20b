import type { InputFile } from '#core/workspace';
import type { AskedOf, Work } from './works';

/**
 * The server's own bundle runs as its worker where it is started with this: as an argument in Node, behind the address in a
 * browser. There the worker's name would not do, since the bundle has variables of its own in the global scope.
 */
export const workerName = 'regionwise-worker';

/** A file of a question; without its text where that is what the worker was last sent for the path. */
export type SentFile = Omit<InputFile, 'text' | 'whole'> & { readonly text?: string };

/** A question to the worker. The files come with it: the worker reads nothing. */
export interface Question {
  /** Chosen by the asker, given back with all that is said of it. */
  readonly id: number;
  readonly work: Work;
  readonly asked: AskedOf<Work>;
  readonly files: readonly SentFile[];
  /** `2027-06-30`. */
  readonly today: string;
}

export type ToWorker = Question | { readonly id: number; readonly isGivenUp: true };

export type FromWorker =
  /** It runs, and hears what it is asked. */
  | { readonly isReady: true }
  /** From 0 to 1: so much of it is done. */
  | { readonly id: number; readonly share: number; readonly headline?: string | undefined }
  | { readonly id: number; readonly partial: unknown }
  | { readonly id: number; readonly answer: unknown }
  | { readonly id: number; readonly fault: string };
