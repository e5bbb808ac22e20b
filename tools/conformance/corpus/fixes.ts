/** Quick fixes on real files: none may do harm. */
import { eachFix } from '../../../core/test/check/harm';
import type { CaseFile, CaseResult } from '../suite';

/** A case for each fix that is offered for a file, and one for all safe ones together. */
export function* judgeFixes({ path, text }: CaseFile): Iterable<CaseResult> {
  for (const { name, harms } of eachFix([{ path, text }])) {
    const id = `${path}, ${name}`;
    if (harms.length === 0) yield { id, part: 'fixes', ok: true };
    else yield { id, part: 'fixes', ok: false, expected: 'no harm', got: harms.join('; ') };
  }
}
