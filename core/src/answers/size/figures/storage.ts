/** Computes the figures that compare the storage under both profiles. None of them depends on a node count. */

import type { Language } from '../../../base/messages/message';
import { otherProfile } from '../../../engines/formula/catalogue';
import type { Sheet } from '../../../engines/formula/sheet';
import type { Description } from '../../../model/description/describe';
import type { Figure } from '../../../model/results/size-result';
import { fillSheet } from '../../../model/sizing/sheet';
import { type FigureContext, figureContextOf } from './figure';
import { figureOf, figureRows } from './rows';

/** Returns the logical, the replicated and the stored size without ranges, and the stored size by the other profile. */
export function storageFigures(described: Description, language: Language): Figure[] {
  const { subject, sheet } = described.demand;
  const context = figureContextOf(described, language);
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

/** Returns the storage figures, and the figures of `sheet` whose names match. This is far quicker than deriving all. */
export function storageFiguresWith(context: FigureContext, sheet: Sheet, names: RegExp): Figure[] {
  return [
    ...storageFigures(context.described, context.language),
    ...figureRows.flatMap((row) => (names.test(row.name) ? figureOf(context, sheet, row, '') : [])),
  ];
}
