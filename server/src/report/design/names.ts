/** This module describes a design in a few words, for the plot, the design's card and the list of choices. */

import { formatIn, type Language, render, sum, tr } from '#core/base';
import { costMessage } from '#core/generate';
import type { Design, DesignResult } from '#core/model';
import { designTitle, factsOf } from '#core/present';

const machines = tr('{count} machines');

/** Returns the texts for a design. Without prices, `cost` is the number of machines, which is clearer than relative cost. */
export function designWords(
  design: Design,
  result: DesignResult,
  language: Language,
): Record<'name' | 'cost' | 'survives' | 'holds', string> {
  const format = formatIn(language);
  const { survives, holds } = factsOf(design, format, result.horizon);
  return {
    name: designTitle(design, result, format),
    cost:
      design.costUnit === 'USD'
        ? render(costMessage(design.costPerMonth, design.costUnit), language)
        : format(machines, { count: sum(design.nodes.map((one) => one.machines ?? one.count)) }),
    survives: `${survives.label} ${survives.text}`,
    holds: `${holds.label} ${holds.text}`,
  };
}
