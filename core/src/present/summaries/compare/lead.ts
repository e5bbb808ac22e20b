/** Words what a page says directly below the headline of a comparison. */

import type { CompareResult } from '../../../model/results/proposal/compare-result';
import { remarksOf } from '../../../model/results/statements/remark';

export function compareReason(result: CompareResult): string[] {
  return remarksOf(result).flatMap(({ part, text }) => (part === 'reason' ? text : []));
}
