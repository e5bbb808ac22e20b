import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';

export const driftStoreMissing: Rule = {
  code: 'state/drift-store-missing',
  severity: 'warning',
  title: tr('A store of the file that PD does not know'),
  varyingArgs: ['id'],
  check: function* (cluster) {
    const { running } = cluster;
    if (running?.state.stores === undefined) return;
    // `running` has the facts from the dumps. `absent` has the file's stores that PD does not list or has removed.
    for (const instance of running.absent) {
      // An absent store that the dump still lists is a Tombstone, which `state/store-not-up` reports.
      if (running.storeOf.has(instance)) continue;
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
