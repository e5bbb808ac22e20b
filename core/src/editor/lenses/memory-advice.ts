/** Adds to a memory lens that the memory is below what is recommended for tests. */

import { littleMemoryNotes, littleMemoryOf } from '../../answers/size/memory/little-memory';
import { render, tr } from '../../base/messages/message';
import type { Instance } from '../../input/cluster/cluster';
import type { LensContext, LensFigure } from './figure';

const messages = {
  little: tr('{title}, below the {test} recommended for tests'),
};

/** Returns the figure with that advice. Its mark stays. */
export function withMemoryAdvice(
  figure: LensFigure,
  context: LensContext,
  nodes: readonly Instance[],
): LensFigure {
  const { format, language } = context;
  const [little, [title = '']] = [littleMemoryOf(nodes), figure.titles];
  return {
    ...figure,
    ...(little && {
      titles: [format(messages.little, { title, test: little.test }), ...figure.titles],
      explain: () => [
        ...littleMemoryNotes({ instances: nodes }).map((note) => render(note, language)),
        ...(figure.explain?.() ?? []),
      ],
    }),
  };
}
