import { tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { related } from '../messages';
import type { Rule } from '../rule';

/** The relative difference that is ignored, because file systems reserve part of a disk. */
const tolerance = 0.1;

export const driftCapacity: Rule = {
  code: 'state/drift-capacity',
  severity: 'warning',
  title: tr('A store has another capacity than planned'),
  perPlace: ['id'],
  check: function* ({ instances, running }) {
    if (running === undefined) return;
    for (const [index, written] of running.written.instances.entries()) {
      const planned = written.resources.diskBytes;
      const instance = instances[index];
      const store = instance === undefined ? undefined : running.storeOf.get(instance);
      const found = store?.capacityBytes;
      if (planned === undefined || found === undefined) continue;
      const share = found.value / planned.value;
      if (Math.abs(share - 1) <= tolerance || planned.at === undefined || found.at === undefined) continue;
      yield {
        at: planned.at,
        severity: share < 1 ? 'warning' : 'information',
        template: share < 1 ? messages.less : messages.more,
        args: { id: written.id, found: printBytes(found.value), planned: printBytes(planned.value) },
        related: [related(found.at, messages.store, { id: store?.id ?? 0 })],
      };
    }
  },
};

const messages = {
  less: tr('{id} has {found} and not {planned}: it is short of space sooner than planned.'),
  more: tr('{id} has {found} and not {planned}: is the plan old, or does another store count the same disk?'),
  store: tr('Store {id} of PD.'),
};
