import type { Range } from '../../base/text/tree/lines';

/** A further place in a file that a finding refers to, besides its main range. */
export interface RelatedResult {
  readonly path: string;
  readonly range: Range;
  readonly message: string;
  /**
   * Present if the same finding also applies at this place. The two hashes identify this occurrence in a baseline (the
   * file of findings that a project has accepted).
   */
  readonly repeat?: { readonly fingerprint: string; readonly anchor?: string };
}
