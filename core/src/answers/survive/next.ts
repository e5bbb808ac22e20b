/** What to add to the files where `survive` does not know a location. */

import { formatIn, type Language, type Template } from '../../base/messages/message';
import { joinList } from '../../base/messages/punctuation';
import { takesSites, unnamedZoneSpread } from '../../input/formats/operator/domains';
import type { Description } from '../../model/description/describe';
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
  spread: {
    en: 'Spread the TiKV Pods evenly over the zones with `{key}` in the manifest, or save the output of `pd-ctl store` as state/store.json.',
    'zh-cn':
      '在清单中用 `{key}` 将 TiKV Pod 均匀分布到各可用区，或将 `pd-ctl store` 的输出保存为 state/store.json。',
  },
  dump: {
    en: 'Save the output of `pd-ctl store` as state/store.json beside the manifest. It has the labels of the stores.',
    'zh-cn': '将 `pd-ctl store` 的输出保存为清单旁的 state/store.json，其中包含各 store 的标签。',
  },
  pd: {
    en: 'Add the PD members to the topology, as `pd_servers`.',
    'zh-cn': '在拓扑文件的 `pd_servers` 中添加 PD 成员。',
  },
  nodes: { en: '{count} {name}', 'zh-cn': '{count} 个 {name}' },
} satisfies Record<string, Template>;

const names = { stores: 'TiKV', tiflash: 'TiFlash', pd: 'PD', tidb: 'TiDB' };

/** One step for the coarsest level that lacks something; none where all locations are known. */
export function locationSteps({ cluster, levels }: SurvivalModel, language: Language): NextStep[] {
  const format = formatIn(language);
  if (cluster.isKubernetes) return cluster.unknownLabels.length === 0 ? [] : [podStep(cluster, language)];
  const steps = levels.flatMap(({ level, domains }) => {
    const nodes = kinds.flatMap((kind) => {
      const count = new Set(domains.flatMap(({ perhaps }) => perhaps[kind])).size;
      return count === 0 ? [] : format(messages.nodes, { count, name: names[kind] });
    });
    const args = { level: levelWord(level), nodes: joinList(nodes, language) };
    return nodes.length === 0 ? [] : { title: format(messages.hosts, args), commands: [], keys: ['hosts'] };
  });
  const lacksPd =
    cluster.standings.memberStates !== 'unknown' && !cluster.nodes.some(({ role }) => role === 'pd');
  return [...steps, ...(lacksPd ? [{ title: format(messages.pd), commands: [] }] : [])].slice(0, 1);
}

/** The names of the zones place only those Pods that the manifest spreads evenly. */
function podStep({ kind, demand }: Description, language: Language): NextStep {
  const format = formatIn(language);
  const commands = ['kubectl get nodes --show-labels'];
  const { cluster } = demand.subject;
  if (takesSites(cluster)) return { title: format(messages.sites), commands, keys: ['sites'] };
  const isSpread = cluster.kubernetes?.podSets.every(
    (set) => set.role !== 'tikv' || set.scheduling.zones?.even || unnamedZoneSpread(set),
  );
  if (isSpread) return { title: format(messages.dump), commands: [] };
  const key = kind === 'operator-v2' ? 'schedulePolicies' : 'topologySpreadConstraints';
  return { title: format(messages.spread, { key }), commands };
}
