import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';
import { stateSources, storeDump, threeStores, topologyOf } from './example';

export const driftStoreMissing: Rule = {
  code: 'state/drift-store-missing',
  severity: 'warning',
  title: tr('A store of the file that PD does not know'),
  why: tr(
    'The file lists a TiKV or TiFlash that is not among the stores of `pd-ctl store`: it was never started, joined another cluster, was removed behind the deployer’s back, or advertises another address. It holds no Regions, and what the cluster survives is worked out without it.',
  ),
  sources: stateSources,
  liveCheck: 'pd-ctl store --state Up,Offline,Tombstone',
  example: {
    bad: topologyOf(['z1', 'z2', 'z3', 'z4']),
    good: topologyOf(),
    beside: { 'state/store.json': storeDump(threeStores) },
  },
  perPlace: ['id'],
  check: function* (cluster) {
    const { running } = cluster;
    if (running?.state.stores === undefined) return;
    for (const instance of running.absent) {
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
