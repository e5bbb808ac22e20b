/** Lists the specification of every key of a plan file. */

import { type KeySpec, keyTree } from '../schema/key-spec';
import { catalogueKeySpecs } from './keys/catalogue';
import {
  backupKeySpecs,
  objectiveKeySpecs,
  observedKeySpecs,
  sizingMethodKeySpecs,
  versionKeySpecs,
} from './keys/goals';
import {
  failureKeySpecs,
  machineKeySpecs,
  networkKeySpecs,
  priceKeySpecs,
  scheduleKeySpecs,
} from './keys/surroundings';
import { timeKeySpecs } from './keys/time';
import { workloadKeySpecs } from './keys/workload';

export const planKeys: readonly KeySpec[] = [
  ...versionKeySpecs,
  ...workloadKeySpecs,
  ...observedKeySpecs,
  ...objectiveKeySpecs,
  ...timeKeySpecs,
  ...backupKeySpecs,
  ...machineKeySpecs,
  ...catalogueKeySpecs,
  ...networkKeySpecs,
  ...failureKeySpecs,
  ...priceKeySpecs,
  ...scheduleKeySpecs,
  ...sizingMethodKeySpecs,
];

/** The same specifications as a tree of nested keys. */
export const planTree = keyTree(planKeys);
