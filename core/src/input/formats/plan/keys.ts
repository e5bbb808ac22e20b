/** Lists every key of a plan file. */

import { type KeySpec, keyTree } from '../schema/key-spec';
import { catalogue } from './keys/catalogue';
import { backups, methods, objectives, observed, version } from './keys/goals';
import { failures, machines, network, prices, schedule } from './keys/surroundings';
import { workload } from './keys/workload';

export const planKeys: readonly KeySpec[] = [
  ...version,
  ...workload,
  ...observed,
  ...objectives,
  ...backups,
  ...machines,
  ...catalogue,
  ...network,
  ...failures,
  ...prices,
  ...schedule,
  ...methods,
];

export const planTree = keyTree(planKeys);
