/** A manifest that must survive the loss of a zone, and names none. */
import type { Cluster } from '../../input/cluster/cluster';
import { isRegionKey, unnamedZoneSpread } from '../../input/formats/operator/domains';
import { isZoneKey } from '../../input/formats/operator/scheduling';
import { setPlanKey } from '../../input/formats/plan/edit';
import type { Plan } from '../../input/formats/plan/plan';
import { podSetsOf } from '../k8s/pod-sets';
import { choiceFix } from '../messages';
import type { Violation } from '../rule';

const messages = {
  unnamed: {
    en: 'The plan asks to survive the loss of a zone, but no file names the zones. List them under `sites` in the plan.',
    'zh-cn': '规划要求容忍一个可用区故障，但没有文件给出可用区。请在规划文件的 `sites` 中列出。',
  },
  fix: {
    en: 'The Nodes are in three zones: list them in the plan',
    'zh-cn': 'Node 分布在三个可用区：写入规划文件',
  },
};

/** The finding, where `sites` would place the stores. */
export function unnamedZones(cluster: Cluster, plan: Plan | undefined): Violation[] {
  const levels = cluster.replication.locationLabels.value;
  if (!isZoneKey(cluster.survive?.value ?? '') || !levels.some(isZoneKey)) return [];
  const [spread] = podSetsOf(cluster, 'tikv').flatMap((set) => unnamedZoneSpread(set) ?? []);
  if (spread === undefined) return [];
  const region = levels.some(isRegionKey) ? { region: 'region-1' } : {};
  const sites = ['zone-a', 'zone-b', 'zone-c'].map((zone) => ({ zone, ...region }));
  const edits = setPlanKey(cluster.path, plan, 'sites', sites);
  return [
    {
      at: spread.at,
      template: messages.unnamed,
      fixes: edits.length === 0 ? [] : [choiceFix(messages.fix, {}, edits)],
    },
  ];
}
