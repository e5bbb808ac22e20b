/** The rules on TiKV's memory, disks and Regions, in the order of their findings. */

import type { Rule } from '../rule';
import { blockCaches } from './block-caches';
import { cacheBeyondLimit } from './cache-beyond-limit';
import { diskCountedTwice } from './disk-counted-twice';
import { lowSpace } from './low-space';
import { lowSpaceAhead } from './low-space-ahead';
import { noRoomAfterLoss } from './no-room-after-loss';
import { observedMemoryRule } from './observed-memory';
import { regionHeartbeats } from './region-heartbeats';
import { regionsPerStore } from './regions-per-store';
import { smallMachine } from './small-machine';
import { storeTooLarge } from './store-too-large';
import { unequalDisks } from './unequal-disks';
import { usageLimit } from './usage-limit';

export const resourceRules: readonly Rule[] = [
  blockCaches,
  cacheBeyondLimit,
  usageLimit,
  diskCountedTwice,
  lowSpace,
  lowSpaceAhead,
  noRoomAfterLoss,
  observedMemoryRule,
  regionHeartbeats,
  regionsPerStore,
  smallMachine,
  storeTooLarge,
  unequalDisks,
];
