/**
 * Builds the menu of *Simulate Failure…*. A *part* is something that can fail, such as a zone, a machine or a process.
 */

import { type Language, sanitizeLine, type Template, tr, translate } from '#core/base';
import type { Analysis } from '#core/check';
import { type Cluster, clusterId } from '#core/input';
import type { FailureMenu, MenuAnswer, MenuParams, MenuWord } from '../../protocol/failure-menu';
import type { FailureChoice, Run } from '../../protocol/requests';
import { failureKinds } from '../../report/course/failure-kinds';
import { languageOf, type Session } from '../session';
import { downParts } from '../work/down-parts';
import { matchesIdOrName } from '../work/failure';
import { fragmentOnlyProblem } from '../work/part-only';
import { domainsIn, failureParts, roleCounts } from './failure-parts';

const messages: Readonly<Record<MenuWord, Template>> = {
  whichCluster: tr('Which cluster?'),
  whatFails: tr('What fails?'),
  whatElse: tr('What else fails?'),
  down: tr('Down in the simulation'),
  bringBack: tr('choose it to bring it back'),
  several: tr('Several parts…'),
  severalOrKind: tr('Several parts, or another kind of failure…'),
  otherKinds: tr('Other kinds of failure'),
  whichParts: tr('Which parts fail together?'),
  tickOne: tr('Select at least one part, then press Enter.'),
  nothingElse: tr('Nothing else'),
  how: tr('What kind of failure?'),
  asTyped: tr('as typed'),
  scenarios: tr('Scenarios…'),
  scenariosDetail: tr('also a year of growth, a bulk load, peak load'),
};

/** Answers `regionwise/domains` with the failure domains of a document's clusters, coarse to fine, and their menu. */
export function failureChoices(session: Session, { uri, shown: displayedRun }: MenuParams): MenuAnswer {
  const document = session.documents.get(uri);
  if (document === undefined) return { domains: [] };
  const { clusters, analysis } = session.documents.read(document);
  const language = languageOf(session, uri);
  const domains = domainsOf(clusters);
  const problem = fragmentOnlyProblem(clusters, language);
  if (problem !== undefined) return { domains, problem };
  if (domains.length === 0) return { domains };
  const down = displayedRun === undefined ? [] : partsDown(clusters, analysis, displayedRun);
  return { domains, menu: { ...menuOf(clusters, analysis, language), down } };
}

/**
 * Returns the parts that are down in the displayed simulation. If several clusters have such parts, only the first
 * counts. Parts that are no longer in the files are dropped.
 */
function partsDown(
  clusters: readonly Cluster[],
  { plans }: Analysis,
  displayedRun: Run,
): FailureMenu['down'] {
  for (const cluster of clusters.filter(
    (one) => !one.fragment && matchesIdOrName(one, displayedRun.cluster),
  )) {
    const parts = downParts(cluster, plans.get(cluster), displayedRun).filter(({ ids }) => ids.length > 0);
    const clusterField = clusters.filter(({ fragment }) => !fragment).length > 1 && {
      cluster: clusterId(cluster),
    };
    if (parts.length > 0)
      return parts.map(({ path, name, ids }) => ({
        path,
        label: sanitizeLine(name),
        nodes: ids,
        ...clusterField,
      }));
  }
  return [];
}

function domainsOf(clusters: readonly Cluster[]): FailureChoice[] {
  const domains = clusters.flatMap((cluster) =>
    domainsIn(cluster).map(({ path, level, nodes }) => ({
      path,
      level,
      detail: roleCounts(nodes).join(' · '),
      ...(clusters.length > 1 && { cluster: clusterId(cluster) }),
    })),
  );
  return domains.filter(({ detail }) => detail !== '');
}

function menuOf(
  clusters: readonly Cluster[],
  { plans }: Analysis,
  language: Language,
): Omit<FailureMenu, 'down'> {
  const wholeClusters = clusters.filter(({ fragment }) => !fragment);
  const words = Object.entries(messages).map(([word, template]) => [word, translate(template, language)]);
  return {
    parts: failureParts(wholeClusters, language, plans),
    kinds: failureKinds(language),
    words: Object.fromEntries(words),
  };
}
