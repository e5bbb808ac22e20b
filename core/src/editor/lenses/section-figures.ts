/** The figures behind the lens of a section, each with the way to it. */

import { usualHorizon } from '../../answers/size/count-nodes';
import { countedSheet } from '../../answers/size/counted-sheet';
import { figureContextOf } from '../../answers/size/figures/figure';
import { figuresOf } from '../../answers/size/size';
import type { SizedRole } from '../../base/facts/hardware';
import type { Language } from '../../base/messages/message';
import type { Cluster } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import { describeCluster } from '../../model/description/describe';
import type { Figure } from '../../model/results/size-result';

/** By name; those that the lens sums up first. */
const figuresByRole: Readonly<Record<SizedRole, readonly string[]>> = {
  tikv: ['storage.usable', 'storage.perStore', 'storage.disk', 'tikv.count', 'tikv.diskUse', 'tikv.cpuUse'],
  tidb: ['tidb.count', 'tidb.use'],
  pd: ['regions.count', 'pd.timestamps', 'pd.timestampUse'],
  tiflash: ['tiflash.count', 'tiflash.disk'],
};

/** What is known of one component in the plan's profile. Nothing of single instances, to be there at once. */
export function sectionFigures(
  cluster: Cluster,
  plan: Plan | undefined,
  role: SizedRole,
  language: Language,
): Figure[] {
  const described = describeCluster(cluster, plan);
  const { sheet } = countedSheet(described, described.demand, usualHorizon);
  const figures = figuresOf(figureContextOf(described, language), sheet, '');
  return figuresByRole[role].flatMap((name) => figures.find((figure) => figure.name === name) ?? []);
}
