import type { Range } from '../../base/text/tree/lines';

/** Another place that a finding names. */
export interface RelatedResult {
  readonly path: string;
  readonly range: Range;
  readonly message: string;
  /** Present if the same finding holds here too. It has the hashes by which a baseline knows this place. */
  readonly repeat?: { readonly fingerprint: string; readonly anchor?: string };
}
