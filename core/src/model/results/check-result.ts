/** Defines the JSON of the `check` command. */

import type { Severity } from '../../base/findings/finding';
import type { TextRange } from '../../base/text/tree/lines';
import type { DocumentKind } from '../../input/cluster/cluster';
import type { FigureDays } from './size/figure-days';

export interface CheckResult {
  readonly schema: 'regionwise/check/1';
  readonly files: readonly CheckedFile[];
  readonly summary: CheckSummary;
  /** Warnings about facts that are missing from pasted command output. Absent if there are none. */
  readonly warnings?: readonly string[];
  /** The files of no known kind that are on the command line, or are named after a server. They were not checked. */
  readonly notUnderstood?: readonly string[];
  /** The files that describe only a part of a cluster. The rules that need the whole cluster did not run on them. */
  readonly fragments?: readonly string[];
  /** The plan files that have `asOf`, each with the day whose figures were judged. Absent if there are none. */
  readonly datedPlans?: readonly ({ readonly path: string } & FigureDays)[];
  /** With `--fix`: the findings that were fixed. `files` has the remaining ones. */
  readonly fixed?: readonly FixedResult[];
  /**
   * Present with `--baseline`, a file of findings that the project has accepted. `known` counts the accepted findings,
   * and `stale` lists the entries that no longer occur.
   */
  readonly baseline?: { readonly known: number; readonly stale: readonly BaselineEntry[] };
}

/** An accepted finding. `fingerprint` and `anchor` are the hashes that identify it. */
export interface BaselineEntry {
  /** The path relative to the baseline's folder, with `/` as the separator. */
  readonly path: string;
  readonly code: string;
  readonly fingerprint: string;
  /** Absent in older baselines. */
  readonly anchor?: string;
  /** The number of such findings in the file, at least 1. */
  readonly count: number;
}

export interface FixedResult {
  readonly path: string;
  readonly code: string;
  readonly title: string;
  /** The range of the finding before the fix. */
  readonly range: TextRange;
}

export interface CheckSummary {
  readonly files: number;
  readonly errors: number;
  readonly warnings: number;
  readonly information: number;
  readonly hints: number;
  /** The number of findings that comments, settings or the baseline suppress. */
  readonly silenced: number;
  /** The total time. The caller fills it in, because the core has no clock. */
  readonly ms: number;
}

export interface CheckedFile {
  readonly path: string;
  readonly kind: DocumentKind;
  readonly findings: readonly FindingResult[];
  /** The milliseconds spent on reading this file and running the rules on its clusters. 0 if the caller has no clock. */
  readonly ms: number;
}

export interface FindingResult {
  readonly code: string;
  readonly severity: Severity;
  readonly message: string;
  readonly range: TextRange;
  readonly related: readonly RelatedResult[];
  readonly fixes: readonly FixResult[];
  /** A hash that is equal for the same fault on any line. See `findings/fingerprint.ts`. */
  readonly fingerprint: string;
  /** In `check`: a hash of the text that the finding points at, independent of its message. */
  readonly anchor?: string;
  /** The path of the value as TiDB Operator or the Kubernetes API server spells it. */
  readonly upstreamPath?: string;
}

export interface FixResult {
  readonly title: string;
  readonly safe: boolean;
  /** Empty in the result of `check` if the new text has a secret. */
  readonly edits: readonly { readonly path: string; readonly range: TextRange; readonly newText: string }[];
}

/** A further place in a file that a finding refers to, besides its main range. */
export interface RelatedResult {
  readonly path: string;
  readonly range: TextRange;
  readonly message: string;
  /**
   * Present if the same finding also applies at this place. The two hashes identify this occurrence in a baseline (the
   * file of findings that a project has accepted).
   */
  readonly repeat?: { readonly fingerprint: string; readonly anchor?: string };
}
