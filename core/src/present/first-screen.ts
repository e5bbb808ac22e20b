/** Decides what of a summary belongs on a first screen, for the terminal and for hovers. */

import type { Summary } from './summary';

/** Returns the summary without its details. A detail neither changes what the user does next, nor can reverse the headline. */
export function withoutDetails(summary: Summary): Summary {
  const { choices, figures, notes } = summary;
  return {
    ...summary,
    choices: choices?.isDetail ? undefined : choices,
    figures: figures.filter(({ isDetail }) => !isDetail),
    notes: notes.filter(({ isDetail }) => !isDetail),
  };
}
