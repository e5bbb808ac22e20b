import type { ReportAnswer } from './requests';

/** What `regionwise/report` and `regionwise/simulate` add for a client that keeps the page up to date. */
export interface ReportPage extends ReportAnswer {
  /** The URIs of the files of its clusters. */
  readonly sources?: readonly string[];
  /** One of its files has a syntax error, so the page describes only what could be read. */
  readonly broken?: BrokenFile;
}

export interface BrokenFile {
  /** Names the file, the line and the error. */
  readonly sentence: string;
  /** One of the answer's `files`. */
  readonly path: string;
  /** From 0. */
  readonly line: number;
}
