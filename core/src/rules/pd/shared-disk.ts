import { tr } from '../../base/messages/message';
import { idOf, placeOf, textOf } from '../../input/formats/tiup/effective';
import { related } from '../messages';
import type { Rule, Violation } from '../rule';
import { dataByMachine, diskOf, type UsedDir } from '../tiup/disks';
import { instancesOf } from '../tiup/instances';

/** The directories that are usually on the root file system. Data under them is there by default, not by choice. */
const noDisks = new Set(['/', '/home', '/opt', '/usr', '/var', '/root', '/tmp']);

/** The components that write enough to delay PD on a shared disk. */
const busy = new Set(['tikv', 'tiflash', 'prometheus', 'pump', 'cdc']);

export const sharedDisk: Rule = {
  code: 'pd/shared-disk',
  severity: 'information',
  title: tr('PD on the disk of a busy neighbour'),
  perPlace: ['other'],
  check: function* (cluster, context) {
    const instances = instancesOf(cluster, context);
    const user = textOf(context.topology().global, 'user');
    for (const used of dataByMachine(instances, user).values()) {
      const ofPd = used.filter((one) => componentOf(one) === 'pd');
      if (ofPd.length === 0 || new Set(used.map(({ dir }) => diskOf(dir))).size < 2) continue;
      for (const pd of ofPd) {
        if (noDisks.has(diskOf(pd.dir))) continue;
        const other = used.find((one) => diskOf(one.dir) === diskOf(pd.dir) && busy.has(componentOf(one)));
        if (other !== undefined) yield shared(pd, other);
      }
    }
  },
};

function componentOf({ instance }: UsedDir): string {
  return instance.section.component;
}

function shared(pd: UsedDir, other: UsedDir): Violation {
  const args = { pd: pd.dir, disk: diskOf(pd.dir), dir: other.dir, other: idOf(other.instance) };
  return {
    at: placeOf(pd.instance, 'data_dir'),
    template: tr(
      'PD’s data ({pd}) is on {disk} like {dir} of {other}, although this machine has other disks: PD waits for the writes of its neighbour. Give PD its own disk.',
    ),
    args,
    related: [related(placeOf(other.instance, 'data_dir'), tr('The neighbour.'))],
  };
}
