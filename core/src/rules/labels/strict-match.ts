import { tr } from '../../base/messages/message';
import { setReplication } from '../../edits/set-replication';
import { engineKey, engineRoleKey } from '../../engines/placement/store/label';
import { refusedLabelKeys } from '../../model/description/stores';
import { labelOf } from '../locations';
import { choiceFix, listed, related } from '../messages';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';
import { likelyLabelFixes, unknownPlaceOf } from './likely-labels';

const messages = {
  differ: tr(
    'PD refuses {store}: strictly-match-label is on, and its labels differ from location-labels in {keys}. Give it exactly the location labels.',
  ),
  automaticLabels: tr(
    'PD refuses {store}: its labels differ from location-labels in {keys}, and this version also counts those that TiFlash gives itself. Switch strictly-match-label off.',
  ),
  switchOff: tr('Switch strictly-match-label off'),
};

export const strictMatch: Rule = {
  code: 'labels/strict-match',
  severity: 'error',
  title: tr('PD refuses a store because of strictly-match-label'),
  facts: ['locationLabels', 'storeLabels'],
  varyingArgs: ['store'],
  check: function* (cluster, context) {
    const { strictlyMatchLabel, locationLabels } = cluster.replication;
    if (!strictlyMatchLabel.value || !isTiUP(cluster)) return;
    for (const instance of cluster.instances) {
      const { role, id, labels, head } = instance;
      if (role !== 'tikv' && role !== 'tiflash') continue;
      const refusedKeys = refusedLabelKeys(instance, labels, locationLabels.value, cluster.version.value);
      if (refusedKeys.length === 0) continue;
      // TiFlash gives itself the engine labels, so the user cannot remove them.
      const hasAutomaticLabel =
        role === 'tiflash' && refusedKeys.some((key) => key === engineKey || key === engineRoleKey);
      const missing = context.locations.levels.filter(({ name }) => !labelOf(instance, name));
      // Labels end the finding only if they are all that is wrong.
      const lacksOnly = missing.length === refusedKeys.length;
      yield {
        at: head,
        template: hasAutomaticLabel ? messages.automaticLabels : messages.differ,
        args: { store: id, keys: listed(refusedKeys) },
        related: [related(strictlyMatchLabel.at, tr('It is switched on here.'))],
        fixes: [
          ...(lacksOnly ? likelyLabelFixes(instance, missing, [...context.tikv, instance]) : []),
          ...choiceFix(messages.switchOff, {}, setReplication(cluster, 'strictly-match-label', false)),
        ],
        unknownPlace: lacksOnly ? unknownPlaceOf(instance, missing) : undefined,
      };
    }
  },
};
