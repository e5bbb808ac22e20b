import type { Language } from '#core/base/messages/message';
import type { SimulateResult } from '#core/model/results/results';
import { composeScreen, type Extent, type Screen } from '#core/present/screen';
import { simulateSummary } from '#core/present/summaries/simulate';

/** Returns what `simulate` shows of a result. */
export function screenOf(
  result: SimulateResult,
  extent: Extent = 'first',
  language: Language = 'en',
): Screen {
  return composeScreen(simulateSummary(result, { language }), language, extent);
}
