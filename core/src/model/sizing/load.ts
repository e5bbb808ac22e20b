/** All that the workload asks of one cluster: its disks, its memory, and the work of each component. */

import type { SizedRole } from '../../base/facts/hardware';
import type { Sheet } from '../../engines/formula/sheet';
import { type DiskSpace, diskSpaceOf } from './disk-space';
import { type Growing, growingOf } from './growing';
import { fullestMemory, type MemoryUse } from './memory';
import { machineMemories } from './process-memory';
import { isDisaggregated, type Subject } from './subject';
import { tiflashQueryWorks } from './tiflash-queries';
import { storeDisks } from './usable';
import type { Work } from './work';
import { pdWorks, tidbWorks, tiflashWorks, tikvWorks } from './works';

export interface Load {
  readonly growing: Growing;
  /** Of TiKV; nothing where the data is not known. */
  readonly disk: DiskSpace | undefined;
  /** Of the fullest machine; nothing where no file gives the memory. */
  readonly memory: MemoryUse | undefined;
  readonly works: Readonly<Record<SizedRole, readonly Work[]>>;
}

export function loadOf(subject: Subject, sheet: Sheet): Load {
  const growing = growingOf(subject, sheet);
  const memory = fullestMemory(machineMemories(subject.cluster), sheet, growing);
  return {
    growing,
    disk: diskSpaceOf(subject, sheet, storeDisks(subject), growing),
    memory,
    works: {
      tidb: tidbWorks(sheet),
      tikv: tikvWorks(sheet, memory),
      pd: pdWorks(sheet),
      // With S3, no disk has to hold the data.
      tiflash: [
        ...(isDisaggregated(subject.cluster) ? [] : tiflashWorks(sheet)),
        ...tiflashQueryWorks(subject.cluster, subject.plan),
      ],
    },
  };
}
