import { tr } from '../../base/messages/message';
import { idOf, placeOf, textOf } from '../../input/formats/tiup/effective';
import { related } from '../messages';
import type { Rule, Violation } from '../rule';
import { dataDirsOfSharedMachines, topLevelDirOf, type UsedDir } from '../tiup/disks';
import { instancesOf } from '../tiup/instances';

/**
 * The directories that are usually on the root file system. They do not name a disk that the user chose, so they are
 * skipped.
 */
const rootFileSystemDirs = new Set(['/', '/home', '/opt', '/usr', '/var', '/root', '/tmp']);

/** The components that write enough to delay PD on a shared disk. */
const writeHeavyComponents = new Set(['tikv', 'tiflash', 'prometheus', 'pump', 'cdc']);

/**
 * Reports a PD whose data is on the same disk as that of a write-heavy component, although the machine has other
 * disks. The top-level directory of a path, such as `/data1`, is taken to be its disk.
 */
export const sharedDisk: Rule = {
  code: 'pd/shared-disk',
  severity: 'information',
  title: tr('PD shares a disk with a write-heavy component'),
  varyingArgs: ['other'],
  check: function* (cluster, context) {
    const instances = instancesOf(cluster, context);
    const user = textOf(context.topology().global, 'user');
    for (const dataDirs of dataDirsOfSharedMachines(instances, user).values()) {
      const pdDirs = dataDirs.filter((dataDir) => componentOf(dataDir) === 'pd');
      if (pdDirs.length === 0 || new Set(dataDirs.map(({ dir }) => topLevelDirOf(dir))).size < 2) continue;
      for (const pdDir of pdDirs) {
        if (rootFileSystemDirs.has(topLevelDirOf(pdDir.dir))) continue;
        const busyDir = dataDirs.find(
          (dataDir) =>
            topLevelDirOf(dataDir.dir) === topLevelDirOf(pdDir.dir) &&
            writeHeavyComponents.has(componentOf(dataDir)),
        );
        if (busyDir !== undefined) yield violation(pdDir, busyDir);
      }
    }
  },
};

function componentOf({ instance }: UsedDir): string {
  return instance.section.component;
}

function violation(pdDir: UsedDir, busyDir: UsedDir): Violation {
  const args = {
    pd: pdDir.dir,
    disk: topLevelDirOf(pdDir.dir),
    dir: busyDir.dir,
    other: idOf(busyDir.instance),
  };
  return {
    at: placeOf(pdDir.instance, 'data_dir'),
    template: tr(
      'PD’s data ({pd}) is on {disk} like {dir} of {other}, although this machine has other disks: PD waits for the writes of that component. Give PD its own disk.',
    ),
    args,
    related: [related(placeOf(busyDir.instance, 'data_dir'), tr('The component on the same disk.'))],
  };
}
