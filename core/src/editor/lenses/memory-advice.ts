/** Adds to a memory lens that the memory is below what is recommended for tests. */

import { littleMemoryNotes, littleMemoryOf } from '../../answers/size/memory/little-memory';
import { render, tr } from '../../base/messages/message';
import type { Instance } from '../../input/cluster/cluster';
import type { LensContext, LensFigure } from './figure';

const advice = tr('At least {test} advised');

/** Returns the figure, and then that advice if it applies. The advice has no mark, and needs room on the line. */
export function withMemoryAdvice(
  figure: LensFigure,
  { format, language }: LensContext,
  nodes: readonly Instance[],
): LensFigure[] {
  const [little, memory] = [littleMemoryOf(nodes), { ...figure, topic: 'memory' } as const];
  if (little === undefined) return [memory];
  const notes = littleMemoryNotes({ instances: nodes }).map((note) => render(note, language));
  return [
    { ...memory, explain: () => [...notes, ...(figure.explain?.() ?? [])] },
    { topic: 'memory', titles: [format(advice, little), ''], tooltip: notes[0] },
  ];
}
