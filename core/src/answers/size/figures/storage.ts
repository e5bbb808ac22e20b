/** Computes the figures that compare the storage under both profiles. None of them depends on a node count. */

import type { Language } from '../../../base/messages/message';
import { otherProfile } from '../../../engines/formula/catalogue';
import type { Description } from '../../../model/description/describe';
import type { Figure } from '../../../model/results/size-result';
import { fillSheet } from '../../../model/sizing/sheet';
import { figureContextOf } from './figure';
import { figureOf, figureRows } from './rows';

/** Returns the logical, the replicated and the stored size without ranges, and the stored size by the other profile. */
export function storageFigures(cluster: Description, language: Language): Figure[] {
  const { subject, sheet } = cluster.demand;
  const context = figureContextOf(cluster, language);
  const other = otherProfile(subject.profile);
  const ownSheet = sheet.withoutRanges();
  return figureRows
    .filter(({ name }) => /^storage\.(?:logical|replicated|provisioned)$/.test(name))
    .flatMap((row) => [
      ...figureOf(context, ownSheet, row, ''),
      ...(row.name === 'storage.provisioned'
        ? figureOf(context, fillSheet(subject, other).sheet.withoutRanges(), row, `@${other}`)
        : []),
    ]);
}
