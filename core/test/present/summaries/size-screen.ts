/** Composes the screens of `size` for tests. */
import type { SizeResult } from '#core/model/results/size-result';
import { composeScreen, type Extent, type Screen, type ScreenLine } from '#core/present/screen';
import { sizeSummary } from '#core/present/summaries/size';

export function sizeScreen(result: SizeResult, extent: Extent = 'page'): Screen {
  return composeScreen(sizeSummary(result, { language: 'en' }), 'en', extent);
}

export function linesOf({ reason, figures, why, todo, also, assumed }: Screen): ScreenLine[] {
  return [...reason, ...figures, ...why, ...todo, ...also, ...assumed];
}

/** Returns all statements of a screen, one on each line. */
export function textOf(screen: Screen): string {
  return linesOf(screen)
    .map(({ label, text }) => (label ? `${label} ${text}` : text))
    .join('\n');
}
