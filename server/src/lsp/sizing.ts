import { type SizeLens, sizeLenses } from '#core/answers/size/lens';
import type { Language } from '#core/base/messages/message';
import type { Cluster } from '#core/input/cluster/cluster';
import { isIn } from '#core/input/cluster/described-in';
import type { Analysis } from '#core/service/analysis/analyse';
import { unanswerable } from '#core/service/analysis/unanswerable';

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
