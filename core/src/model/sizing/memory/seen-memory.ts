/** The memory that a process takes its shares of. */

import type { Instance } from '../../../input/cluster/cluster';
import type { Sourced } from '../../../input/cluster/source';

/** Its limit, else its machine's memory. A Pod's request is no limit. Source: TiKV, SysQuota::memory_limit_in_bytes. */
export function seenMemory({ resources }: Instance): Sourced<number> | undefined {
  return resources.memoryBytes?.isRequest ? resources.machineMemoryBytes : resources.memoryBytes;
}
