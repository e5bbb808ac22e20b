import { type Language, type Template, tr, translate } from '#core/base';
import { type Cluster, clusterId } from '#core/input';
import type { FailureMenu, MenuAnswer, MenuWord } from '../../protocol/failure-menu';
import type { DomainsParams, FailureChoice } from '../../protocol/requests';
import { languageOf, type Session } from '../session';
import { partOnly } from '../work/part-only';
import { failureKinds } from './failure-kinds';
import { domainsIn, failureParts, roleCounts } from './failure-parts';

const messages: Readonly<Record<MenuWord, Template>> = {
  whichCluster: tr('Which cluster?'),
  whatFails: tr('What fails?'),
  several: tr('Several parts, or another kind of failure…'),
  whichParts: tr('Which parts fail together?'),
  tickOne: tr('Tick at least one part, then press Enter.'),
  nothingElse: tr('Nothing else'),
  how: tr('What kind of failure?'),
  asTyped: tr('as --fail takes it'),
  scenarios: tr('Scenarios…'),
  scenariosDetail: tr('also a year of growth, a bulk load, peak load'),
};

/** `regionwise/domains`: what can fail in a document's clusters, coarse to fine, and the questions that choose from it. */
export function failureChoices(session: Session, { uri }: DomainsParams): MenuAnswer {
  const document = session.documents.get(uri);
  if (document === undefined) return { domains: [] };
  const { clusters } = session.documents.read(document);
  const language = languageOf(session, uri);
  const domains = domainsOf(clusters);
  const problem = partOnly(clusters, language);
  if (problem !== undefined) return { domains, problem };
  return { domains, ...(domains.length > 0 && { menu: menuOf(clusters, language) }) };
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

function menuOf(clusters: readonly Cluster[], language: Language): FailureMenu {
  const whole = clusters.filter(({ fragment }) => !fragment);
  const words = Object.entries(messages).map(([word, template]) => [word, translate(template, language)]);
  return {
    parts: failureParts(whole, language),
    kinds: failureKinds(language),
    words: Object.fromEntries(words),
  };
}
