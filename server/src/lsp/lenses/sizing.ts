import type { Language } from '#core/base';
import type { Analysis } from '#core/check';
import { type SizeLens, sizeLenses } from '#core/editor';
import { type Cluster, isIn } from '#core/input';
import { unanswerable } from '#core/workspace';

/**
 * What the sections of a cluster that stand in a file hold and need; nothing of a template. It takes some milliseconds for a thousand instances, so that
 * it can be made with the lenses.
 */
export function sizeSections(
  analysis: Analysis,
  cluster: Cluster,
  path: string,
  language: Language,
): SizeLens[] {
  if (cluster.fragment || unanswerable(cluster, analysis) !== undefined) return [];
  return sizeLenses(cluster, analysis.plans.get(cluster), language).filter(({ section }) =>
    isIn(section.key, path),
  );
}
