import type { Fix } from '../../base/findings/finding';
import { tr } from '../../base/messages/message';
import { removeBranch } from '../../base/text/edit/remove-branch';
import type { Pair } from '../../base/text/tree/node';
import { asMap } from '../../base/text/tree/walk';
import { setLocationLabels } from '../../edits/label-edits';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { findAll } from '../../input/formats/keys';
import type { RuleContext } from '../context';
import { choiceFix } from '../messages';
import type { Rule } from '../rule';
import { findSetting, isTiUP } from '../settings';

export const locationLabelsOnInstance: Rule = {
  code: 'labels/location-labels-on-instance',
  severity: 'error',
  onFragments: true,
  title: tr('location-labels in the config of a single PD'),
  check: function* (cluster, context) {
    if (!isTiUP(cluster)) return;
    for (const pd of context.ofRole('pd')) {
      for (const { pair } of findAll(asMap(pd.config), 'replication.location-labels')) {
        yield {
          at: pair.key,
          template: tr(
            'TiUP refuses location-labels in the config of a single PD. Move them to `server_configs.pd`.',
          ),
          fixes: moveToSharedFix(cluster, context, pd, pair),
        };
      }
    }
  },
};

/**
 * Returns a fix that moves the setting to `server_configs.pd`. The setting must occur only once, and be written as one
 * dotted key directly under the instance's `config`. Otherwise there is no fix.
 */
function moveToSharedFix(cluster: Cluster, context: RuleContext, pd: Instance, pair: Pair): Fix[] {
  const config = pd.config;
  const levels = cluster.replication.locationLabels.value;
  if (config?.kind !== 'map' || !config.pairs.includes(pair) || levels.length === 0) return [];
  if (findSetting(cluster, context, 'pd', 'replication.location-labels').length > 1) return [];
  const edits = [...removeBranch(config, pair), ...setLocationLabels(cluster, levels)];
  return choiceFix(tr('Move them to server_configs.pd'), {}, edits);
}
