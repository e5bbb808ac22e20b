/** What to add to the files where `survive` does not know a location. */

import { formatIn, type Language, type Template } from '../../base/messages/message';
import { joinList } from '../../base/messages/punctuation';
import { kinds } from '../../model/description/failures/levels';
import { levelWord } from '../../model/results/names';
import type { NextStep } from '../../model/results/next-step';
import type { SurvivalModel } from './model';

const messages = {
  hosts: {
    en: 'Add the {level} of {nodes} to the plan, as labels of their hosts.',
    'zh-cn': '在规划文件中为 {nodes} 所在的主机添加 {level} 标签。',
  },
  sites: {
    en: 'List the zones of the Kubernetes Nodes under `sites` in the plan.',
    'zh-cn': '在规划文件的 `sites` 中列出 Kubernetes Node 所在的可用区。',
  },
  nodes: { en: '{count} {name}', 'zh-cn': '{count} 个 {name}' },
} satisfies Record<string, Template>;

const names = { stores: 'TiKV', tiflash: 'TiFlash', pd: 'PD', tidb: 'TiDB' };

/** One step for the coarsest level that lacks something; none where all locations are known. */
export function locationSteps({ cluster, levels }: SurvivalModel, language: Language): NextStep[] {
  const format = formatIn(language);
  if (cluster.isKubernetes)
    return cluster.unknownLabels.length === 0
      ? []
      : [{ title: format(messages.sites), commands: ['kubectl get nodes --show-labels'], keys: ['sites'] }];
  const steps = levels.flatMap(({ level, domains }) => {
    const nodes = kinds.flatMap((kind) => {
      const count = new Set(domains.flatMap(({ perhaps }) => perhaps[kind])).size;
      return count === 0 ? [] : format(messages.nodes, { count, name: names[kind] });
    });
    const args = { level: levelWord(level), nodes: joinList(nodes, language) };
    return nodes.length === 0 ? [] : { title: format(messages.hosts, args), commands: [], keys: ['hosts'] };
  });
  return steps.slice(0, 1);
}
