import { tr } from '../../base/messages/message';
import { absentStores } from '../../input/cluster/as-running';
import type { Rule } from '../rule';

export const driftStoreMissing: Rule = {
  code: 'state/drift-store-missing',
  severity: 'warning',
  title: tr('A store of the file that PD does not know'),
  varyingArgs: ['id'],
  check: function* (cluster) {
    for (const instance of absentStores(cluster)) {
      // `state/store-not-up` reports a store that is listed as a Tombstone.
      if (
        cluster.running?.storeOf.has(instance) ||
        cluster.shown?.states.get(instance.id)?.state === 'Tombstone'
      )
        continue;
      yield {
        at: instance.head,
        template: tr(
          'PD does not know a store {id}: it holds no Regions. If it was scaled in, remove it from the file (`tiup cluster prune`): plain `pd-ctl store` hides Tombstones. Otherwise start it.',
        ),
        args: { id: instance.id },
      };
    }
  },
};
