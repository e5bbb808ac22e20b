import { fnv1a } from '#core/base';
import type { FindingResult, FixResult } from '#core/model';

/** Names a fix by its finding and its exact edits. It is the same in every language. */
export function fixDigest({ fingerprint, range }: FindingResult, { edits }: FixResult): string {
  return fnv1a(JSON.stringify([fingerprint, range, edits]));
}

/** Names a fix that belongs to no finding. */
export function editsDigest({ edits }: FixResult): string {
  return fnv1a(JSON.stringify(edits));
}
