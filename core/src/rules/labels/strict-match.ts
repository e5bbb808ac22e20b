import { strictMismatches } from '../../engines/placement/store/label';
import { byZone, exampleTopology, grid, serverAt } from '../example';
import { listed, related } from '../messages';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';

const topology = (...fields: readonly string[]) =>
  exampleTopology({
    levels: 'zone',
    pdConfig: ['replication.strictly-match-label: true'],
    tikv: grid(byZone),
    tiflash: [serverAt('10.0.1.2', ...fields)],
  });

export const strictMatch: Rule = {
  code: 'labels/strict-match',
  severity: 'error',
  title: {
    en: 'PD refuses a store because of strictly-match-label',
    'zh-cn': '开启 strictly-match-label 后，PD 会拒绝该 store',
  },
  why: {
    en: 'With `replication.strictly-match-label`, PD accepts a store only if it has a value for each of the \
`location-labels`, and no other label. This holds for TiFlash too, whose labels stand in `learner_config`. A store \
that is refused does not start.',
    'zh-cn':
      '开启 `replication.strictly-match-label` 后，store 必须设置 `location-labels` 中的每个标签，且不能有其他标签，\
否则会被 PD 拒绝而无法启动。TiFlash 同样受此限制，其标签写在 `learner_config` 中。',
  },
  sources: [
    'https://docs.pingcap.com/tidb/stable/pd-configuration-file#strictly-match-label',
    'tikv/pd: server/cluster/cluster.go, checkStoreLabels',
  ],
  liveCheck: 'pd-ctl config show replication',
  example: { bad: topology(), good: topology('learner_config: { server.labels: { zone: z1 } }') },
  facts: ['locationLabels', 'storeLabels'],
  check: function* (cluster) {
    const { strictlyMatchLabel, locationLabels } = cluster.replication;
    if (!strictlyMatchLabel.value || !isTiUP(cluster)) return;
    const { at } = strictlyMatchLabel;
    for (const { role, id, labels, head } of cluster.instances) {
      const keys =
        role === 'tikv' || role === 'tiflash' ? strictMismatches(labels, locationLabels.value) : [];
      if (keys.length === 0) continue;
      yield {
        at: head,
        template: {
          en: 'PD refuses {store}: strictly-match-label is on, and its labels differ from location-labels in {keys}. Give it exactly the location labels.',
          'zh-cn':
            'PD 会拒绝 {store}：已开启 strictly-match-label，而其标签与 location-labels 在 {keys} 上不一致。请为其设置完全一致的标签。',
        },
        args: { store: id, keys: listed(keys) },
        related:
          at === undefined ? [] : [related(at, { en: 'It is switched on here.', 'zh-cn': '在此处开启。' })],
      };
    }
  },
};
