/** Reports a plan that gives a machine a single `disk`, although the paths of its stores suggest a disk for each. */

import { groupBy } from '../../base/collections/maps';
import { tr } from '../../base/messages/message';
import { replaceScalar, setValue } from '../../base/text/edit/edit';
import { asScalar, find, mapAt } from '../../base/text/tree/walk';
import { likelyMounts } from '../../input/cluster/data-dir';
import { byMachine } from '../locations';
import { choiceFix, listed } from '../messages';
import type { Rule } from '../rule';

const messages = {
  shared: tr(
    '`disk` is the one disk of a machine, so the TiKV in {paths} share these {size}. If each has a disk of its own, list them under `disks`.',
  ),
  fix: tr('Give each of {paths} a disk of {size}'),
};

export const oneDisk: Rule = {
  code: 'plan/one-disk',
  severity: 'warning',
  title: tr('One disk for stores in different folders'),
  check: function* (_, { plan, tikv }) {
    const planMapAt = (...path: string[]) => path.reduce((map, key) => mapAt(map, key), plan?.root);
    const machines = [...byMachine(tikv)].flatMap((stores) => {
      const [{ host, resources }] = stores;
      // The machine takes its disks from the first section that sets `disk` or `disks`.
      const map = [
        planMapAt('hosts', host?.value ?? ''),
        planMapAt('hardware', 'tikv'),
        planMapAt('hardware', 'default'),
      ].find((one) => find(one, 'disk') ?? find(one, 'disks'));
      // Skip the machine if its disk size does not come from the plan, as when a dump overrides it.
      const isSizeFromPlan = resources.diskBytes?.at?.block.path === plan?.path;
      // The likely mounts are the parents of the stores' data directories. There are none if all have the same
      // parent.
      return map && isSizeFromPlan && stores.length > 1 ? { map, mounts: likelyMounts(stores) } : [];
    });
    for (const [map, machinesOfMap] of groupBy(machines, (machine) => machine.map)) {
      const mounts = [...new Set(machinesOfMap.flatMap((machine) => machine.mounts))];
      const diskPair = find(map, 'disk');
      const size = asScalar(diskPair?.value)?.text;
      if (diskPair === undefined || size === undefined || mounts.length === 0 || find(map, 'disks')) continue;
      const args = { paths: listed(mounts), size };
      const diskEntries = mounts.map((path) => ({ path, size }));
      const valueEdits = setValue(map, diskPair, diskEntries);
      const edits = valueEdits.length === 0 ? [] : [...replaceScalar(diskPair.key, 'disks'), ...valueEdits];
      const fixes = choiceFix(messages.fix, args, edits);
      yield { at: diskPair.key, template: messages.shared, args, fixes };
    }
  },
};
