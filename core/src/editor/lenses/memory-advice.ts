/** Adds two things to a memory lens: that the memory is below what is recommended for tests, and what more of it buys. */

import { sizingForLenses } from '../../answers/size/listed';
import { littleMemoryNotes, littleMemoryOf } from '../../answers/size/memory/little-memory';
import { memoryBasisOf, memorySizesOf } from '../../answers/size/memory/sizes';
import { plannedMonths } from '../../answers/size/schedule/period';
import { render, tr } from '../../base/messages/message';
import type { Instance } from '../../input/cluster/cluster';
import { hitRateKey, memorySizesSections } from '../../present/summaries/memory-sizes';
import type { LensContext, LensFigure } from './figure';

const messages = {
  little: tr('{title}, below the {test} recommended for tests'),
  enterHitRate: tr('Enter the hit rate from Grafana'),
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
    ...(nodes[0]?.role === 'tikv' && sizesOfTikv(context)),
  };
}

/** Returns the table of the sizes for the hover, and its link to the measurement that would replace the estimate. */
function sizesOfTikv({ described, format, language }: LensContext): Pick<LensFigure, 'reasons' | 'measures'> {
  const { plan, workload } = described.demand.subject;
  const reasons = () => {
    const { orders } = sizingForLenses(described);
    const memoryBasis = memoryBasisOf(described, orders);
    const memorySizes = memorySizesOf(described, orders, plannedMonths(described));
    return memoryBasis ? memorySizesSections({ memoryBasis, memorySizes }, language) : [];
  };
  const isEstimated = workload.knowsData && workload.knowsQueries && !plan?.observed.cacheHitRate;
  return {
    reasons,
    ...(isEstimated && { measures: [{ key: hitRateKey, title: format(messages.enterHitRate) }] }),
  };
}
