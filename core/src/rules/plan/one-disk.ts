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
    const entry = (...path: string[]) => path.reduce((map, key) => mapAt(map, key), plan?.root);
    const machines = [...byMachine(tikv)].flatMap((stores) => {
      const [{ host, resources }] = stores;
      // The first entry that has a disk applies. A size from a dump overrides it.
      const map = [
        entry('hosts', host?.value ?? ''),
        entry('hardware', 'tikv'),
        entry('hardware', 'default'),
      ].find((one) => find(one, 'disk') ?? find(one, 'disks'));
      const isPlanned = resources.diskBytes?.at?.block.path === plan?.path;
      return map && isPlanned && stores.length > 1 ? { map, mounts: likelyMounts(stores) } : [];
    });
    for (const [map, own] of groupBy(machines, (machine) => machine.map)) {
      const mounts = [...new Set(own.flatMap((machine) => machine.mounts))];
      const pair = find(map, 'disk');
      const size = asScalar(pair?.value)?.text;
      if (pair === undefined || size === undefined || mounts.length === 0 || find(map, 'disks')) continue;
      const args = { paths: listed(mounts), size };
      const sizes = mounts.map((path) => ({ path, size }));
      const disks = setValue(map, pair, sizes);
      const edits = disks.length === 0 ? [] : [...replaceScalar(pair.key, 'disks'), ...disks];
      const fixes = choiceFix(messages.fix, args, edits);
      yield { at: pair.key, template: messages.shared, args, fixes };
    }
  },
};
