import { fnv1a } from '#core/base';
import type { FindingResult, FixResult } from '#core/model';

/**
 * Returns a hash of a fix's finding and its exact edits, by which a button in the report identifies the fix. The hash
 * is the same in every language.
 */
export function fixDigest({ fingerprint, range }: FindingResult, { edits }: FixResult): string {
  return fnv1a(JSON.stringify([fingerprint, range, edits]));
}

/** Returns a hash of the edits of a fix that has no finding. */
export function editsDigest({ edits }: FixResult): string {
  return fnv1a(JSON.stringify(edits));
}
