import type { Language, Template } from '#core/base';
import { type Cluster, clusterId } from '#core/input';
import type { FailureMenu, MenuAnswer, MenuWord } from '../../protocol/failure-menu';
import type { DomainsParams, FailureChoice } from '../../protocol/requests';
import { languageOf, type Session } from '../session';
import { partOnly } from '../work/part-only';
import { failureKinds } from './failure-kinds';
import { domainsIn, failureParts, roleCounts } from './failure-parts';

const messages: Readonly<Record<MenuWord, Template>> = {
  whichCluster: { en: 'Which cluster?', 'zh-cn': '选择哪个集群？' },
  whatFails: { en: 'What fails?', 'zh-cn': '哪个部分发生故障？' },
  several: { en: 'Several parts, or another kind of failure…', 'zh-cn': '多个部分同时故障，或其他故障类型…' },
  whichParts: { en: 'Which parts fail together?', 'zh-cn': '哪些部分同时发生故障？' },
  tickOne: { en: 'Tick at least one part, then press Enter.', 'zh-cn': '请至少勾选一项，再按 Enter。' },
  nothingElse: { en: 'Nothing else', 'zh-cn': '不再添加' },
  how: { en: 'What kind of failure?', 'zh-cn': '发生哪种故障？' },
  asTyped: { en: 'as --fail takes it', 'zh-cn': '按 --fail 的写法' },
  scenarios: { en: 'Scenarios…', 'zh-cn': '场景…' },
  scenariosDetail: {
    en: 'also a year of growth, a bulk load, peak load',
    'zh-cn': '另有一年的数据增长、批量导入、峰值负载',
  },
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
  const words = Object.entries(messages).map(([word, template]) => [word, template[language]]);
  return {
    parts: failureParts(whole, language),
    kinds: failureKinds(language),
    words: Object.fromEntries(words),
  };
}
