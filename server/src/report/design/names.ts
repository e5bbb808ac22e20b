/** This module describes a design in a few words, for the plot, the design's card and the list of choices. */

import { formatIn, type Language, render, tr } from '#core/base';
import { costMessage } from '#core/generate';
import type { Design, DesignResult } from '#core/model';
import { designComparisonFigures, designTitle, machineCountOf } from '#core/present';

const machineCountMessage = tr('{count} machines');

/**
 * Returns the texts for a design. `survives` names the largest failure that the design survives. `holds` gives the
 * chance that its nodes are enough until the horizon. Without prices, `cost` is the number of machines, which is
 * clearer than a relative cost.
 */
export function designWords(
  design: Design,
  result: DesignResult,
  language: Language,
): Record<'name' | 'cost' | 'survives' | 'holds', string> {
  const format = formatIn(language);
  const { survives, holds } = designComparisonFigures(design, format, result);
  return {
    name: designTitle(design, result, format),
    cost:
      design.costUnit === 'USD'
        ? render(costMessage(design.costPerMonth, design.costUnit), language)
        : format(machineCountMessage, {
            count: machineCountOf(design),
          }),
    survives: `${survives.label} ${survives.text}`,
    holds: `${holds.label} ${holds.text}`,
  };
}
