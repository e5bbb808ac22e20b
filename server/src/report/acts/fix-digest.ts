import { fnv1a } from '#core/base';
import type { FindingResult, FixResult } from '#core/model';

/**
 * Hashes a finding together with the edits of one of its fixes. A button in the report identifies its fix by this hash,
 * which is the same in every language.
 */
export function fixDigest({ fingerprint, range }: FindingResult, { edits }: FixResult): string {
  return fnv1a(JSON.stringify([fingerprint, range, edits]));
}

/** Returns a hash of the edits of a fix that has no finding. */
export function editsDigest({ edits }: FixResult): string {
  return fnv1a(JSON.stringify(edits));
}
