/** Reports a store whose capacity in PD's dump differs from the disk size in the plan or the file. */

import { isFileSystemOf } from '../../base/facts/hardware';
import { tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { related } from '../messages';
import type { Rule } from '../rule';

export const driftCapacity: Rule = {
  code: 'state/drift-capacity',
  severity: 'warning',
  title: tr('A store has another capacity than planned'),
  varyingArgs: ['id'],
  check: function* ({ instances, running }) {
    if (running === undefined) return;
    // `running.written` is the cluster without the dumps. Its instances have the same indexes as `instances`.
    for (const [index, instanceInFile] of running.written.instances.entries()) {
      const planned = instanceInFile.resources.diskBytes;
      const instance = instances[index];
      const store = instance === undefined ? undefined : running.storeOf.get(instance);
      const actual = store?.capacityBytes;
      if (planned === undefined || actual === undefined) continue;
      const actualToPlanned = actual.value / planned.value;
      if (isFileSystemOf(actual.value, planned.value) || planned.at === undefined || actual.at === undefined)
        continue;
      yield {
        at: planned.at,
        severity: actualToPlanned < 1 ? 'warning' : 'information',
        template: actualToPlanned < 1 ? messages.less : messages.more,
        args: { id: instanceInFile.id, found: printBytes(actual.value), planned: printBytes(planned.value) },
        related: [related(actual.at, messages.store, { id: store?.id ?? 0 })],
      };
    }
  },
};

const messages = {
  less: tr('{id} has {found} and not {planned}: it is short of space sooner than planned.'),
  more: tr(
    '{id} has {found} and not {planned}: is the plan file out of date, or does another store count the same disk?',
  ),
  store: tr('Store {id} of PD.'),
};
