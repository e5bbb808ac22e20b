/** Builds the commands that show what no saved output shows of a TiKV's disk. */

import type { ClusterAccess } from '../action';
import { kubectl } from '../kubectl';
import { accessForPod, podWord } from '../pods';
import { wordOrVariable } from '../shell';

/** pd-ctl's command that lists the GC safe point, and each service that holds it back. */
export const gcSafePoints = 'service-gc-safepoint';

/**
 * Returns the command that lists the largest folders on the disk of a store. With TiUP it runs on the store's machine, and
 * starts at the mount point of `dataDir`. TiDB Operator mounts the volume at /var/lib/tikv.
 */
export function largestFolders(access: ClusterAccess, id: string, dataDir: string | undefined): string {
  const du = (folder: string) => `du -xh -d 2 ${folder} | sort -h | tail`;
  if (access.platform !== 'kubernetes')
    return `sudo ${du(`"$(stat -c %m ${wordOrVariable('DATA_DIR', dataDir?.startsWith('/') ? dataDir : '')})"`)}`;
  return inTikvPod(access, id, du('/var/lib/tikv'));
}

/** Returns the command that shows how full the file system finds the disk of a store. With TiUP it runs on the store's machine. */
export function diskUsage(access: ClusterAccess, id: string): string {
  return access.platform === 'kubernetes' ? inTikvPod(access, id, 'df -h /var/lib/tikv') : 'df -h';
}

function inTikvPod(access: ClusterAccess, id: string, command: string): string {
  // TiDB Operator v2 generates the suffix of a Pod's name.
  const pod = access.operator === 'v2' ? wordOrVariable('POD', '') : podWord(access, id);
  return kubectl(accessForPod(access, id), 'exec', `${pod} -c tikv -- ${command}`);
}
