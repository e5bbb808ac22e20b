import type { Fix } from '../../base/findings/finding';
import { tr } from '../../base/messages/message';
import { removeBranch } from '../../base/text/edit/remove-branch';
import type { Pair } from '../../base/text/tree/node';
import { asMap, asScalar, asSequence } from '../../base/text/tree/walk';
import { setLocationLabels } from '../../edits/label-edits';
import type { Cluster } from '../../input/cluster/cluster';
import { findAll, holderOf } from '../../input/formats/keys';
import type { RuleContext } from '../context';
import { choiceFix } from '../messages';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';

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
          fixes: moveToSharedFix(cluster, context, pair),
        };
      }
    }
  },
};

/** Returns a fix that removes the setting from every PD, and writes the levels of `pair` into `server_configs.pd`. */
function moveToSharedFix(cluster: Cluster, context: RuleContext, pair: Pair): Fix[] {
  const levels = asSequence(pair.value)?.items.flatMap((item) => asScalar(item)?.text ?? []) ?? [];
  const removals = context.ofRole('pd').flatMap(({ config }) =>
    findAll(asMap(config), 'replication.location-labels').flatMap((found) => {
      const holder = holderOf(asMap(config), found.pair);
      return holder ? removeBranch(holder, found.pair) : [];
    }),
  );
  if (levels.length === 0 || removals.length === 0) return [];
  return choiceFix(tr('Move them to server_configs.pd'), {}, [
    ...removals,
    ...setLocationLabels(cluster, levels),
  ]);
}
