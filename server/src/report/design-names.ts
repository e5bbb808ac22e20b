/** A design in a few words, the same in the plot, on its card and in a list to choose from. */

import { formatIn, type Language, render } from '#core/base';
import { costMessage } from '#core/generate';
import type { Design } from '#core/model';
import { designNames, factsOf } from '#core/present';

export function designWords(
  design: Design,
  language: Language,
): Record<'name' | 'cost' | 'survives' | 'holds', string> {
  const { survives, holds } = factsOf(design, formatIn(language));
  return {
    name: designNames[design.name][language],
    cost: render(costMessage(design.costPerMonth, design.costUnit), language),
    survives: `${survives.label} ${survives.text}`,
    holds: `${holds.label} ${holds.text}`,
  };
}
