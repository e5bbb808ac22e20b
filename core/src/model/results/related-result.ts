import type { Range } from '../../base/text/tree/lines';

/** Another place that a finding names. */
export interface RelatedResult {
  readonly path: string;
  readonly range: Range;
  readonly message: string;
  /** Present if the same finding also applies at this place. Has the hashes that identify the place in a baseline. */
  readonly repeat?: { readonly fingerprint: string; readonly anchor?: string };
}
