import type { ReportAnswer } from './requests';

/** What `regionwise/report` and `regionwise/simulate` take from a client that asks again when a fold is opened. */
export interface FoldParams {
  /** The `data-fold` of each open fold. The other such folds stay empty. Without this parameter, the page is whole. */
  readonly folds?: readonly string[] | undefined;
}

/** Returns the parameter `folds`, or undefined if it is no list. */
export function readFolds(value: unknown): string[] | undefined {
  return Array.isArray(value) ? value.map(String) : undefined;
}

/** The fields that `regionwise/report` and `regionwise/simulate` add for a client that keeps the page up to date. */
export interface ReportPage extends ReportAnswer {
  /** The URIs of the files of the page's clusters. */
  readonly sources?: readonly string[];
  /** Set if one of these files has a syntax error. The page then describes only what could be read. */
  readonly broken?: BrokenFile;
}

export interface BrokenFile {
  /** A sentence that names the file, the line and the error. */
  readonly sentence: string;
  /** The file's path. The answer's `files` maps it to a URI. */
  readonly path: string;
  /** The line, counted from 0. */
  readonly line: number;
}
