import { tr } from '../../base/messages/message';
import { engineKey, engineRoleKey } from '../../engines/placement/store/label';
import { refusedLabelKeys } from '../../model/description/stores';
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

const messages = {
  differ: tr(
    'PD refuses {store}: strictly-match-label is on, and its labels differ from location-labels in {keys}. Give it exactly the location labels.',
  ),
  own: tr(
    'PD refuses {store}: its labels differ from location-labels in {keys}, and this version also counts those that TiFlash gives itself. Switch strictly-match-label off.',
  ),
};

export const strictMatch: Rule = {
  code: 'labels/strict-match',
  severity: 'error',
  title: tr('PD refuses a store because of strictly-match-label'),
  why: tr(
    'With `replication.strictly-match-label`, PD accepts a store only if it has a value for each of the `location-labels`, and no other label. This holds for TiFlash too, whose labels stand in `learner_config`. A store that is refused does not start.\n\nTiFlash adds the label `engine`, which PD overlooks only since v6.5.11, v7.1.6, v7.5.4, v8.1.2 and v8.3.0. A Write Node also adds `engine_role`, which no release before v9.0 overlooks.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb/stable/pd-configuration-file#strictly-match-label',
    'tikv/pd: server/cluster/cluster.go, checkStoreLabels',
  ],
  liveCheck: 'pd-ctl config show replication',
  example: { bad: topology(), good: topology('learner_config: { server.labels: { zone: z1 } }') },
  facts: ['locationLabels', 'storeLabels'],
  perPlace: ['store'],
  check: function* (cluster) {
    const { strictlyMatchLabel, locationLabels } = cluster.replication;
    if (!strictlyMatchLabel.value || !isTiUP(cluster)) return;
    const { at } = strictlyMatchLabel;
    for (const instance of cluster.instances) {
      const { role, id, labels, head } = instance;
      if (role !== 'tikv' && role !== 'tiflash') continue;
      const keys = refusedLabelKeys(instance, labels, locationLabels.value, cluster.version.value);
      if (keys.length === 0) continue;
      const isOwn = role === 'tiflash' && keys.some((key) => key === engineKey || key === engineRoleKey);
      yield {
        at: head,
        template: isOwn ? messages.own : messages.differ,
        args: { store: id, keys: listed(keys) },
        related: at === undefined ? [] : [related(at, tr('It is switched on here.'))],
      };
    }
  },
};
