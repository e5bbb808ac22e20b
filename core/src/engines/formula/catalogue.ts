/** Collects all sizing formulas by profile. */

import { once } from '../../base/collections/remembered';
import { backupFormulas, backupInputs } from './catalogue/backups';
import { companionFormulas } from './catalogue/companions';
import { physicalCpuFormulas, sharedCpuFormulas, textbookCpuFormulas } from './catalogue/compute';
import { costFormulas, costInputs } from './catalogue/cost';
import { crossingFormulas, crossingInputs } from './catalogue/crossing';
import {
  diskInputs,
  physicalDiskFormulas,
  sharedDiskFormulas,
  textbookDiskFormulas,
} from './catalogue/disks';
import { earlierFormulas } from './catalogue/earlier-names';
import { failureFormulas } from './catalogue/failures';
import { hotDataFormulas, hotDataInputs } from './catalogue/hot-data';
import { generalInputs } from './catalogue/inputs';
import { memoryInputs, tikvMemoryFormulas } from './catalogue/memory';
import { nodeCountFormulas } from './catalogue/nodes';
import { regionFormulas, regionInputs } from './catalogue/regions';
import { s3Formulas, s3Inputs } from './catalogue/s3';
import { serverMemoryFormulas } from './catalogue/server-memory';
import {
  engineInputs,
  physicalStorageFormulas,
  sharedStorageFormulas,
  textbookStorageFormulas,
} from './catalogue/storage';
import { tidbMemoryFormulas } from './catalogue/tidb-memory';
import { tiflashFormulas, tiflashInputs } from './catalogue/tiflash';
import { trafficFormulas, trafficInputs } from './catalogue/traffic';
import type { Formula, Input } from './formula';

/**
 * A set of formulas. `textbook` uses the fixed factors of TiDB's guidance on capacity planning, and `physical` models
 * the storage engines.
 */
export type Profile = 'textbook' | 'physical';

export const profiles: readonly Profile[] = ['textbook', 'physical'];

/** Returns the profile that was not chosen. The `size` command prints its figures for comparison. */
export function otherProfile(profile: Profile): Profile {
  return profile === 'physical' ? 'textbook' : 'physical';
}

const sharedFormulas = [
  ...sharedStorageFormulas,
  ...sharedDiskFormulas,
  ...regionFormulas,
  ...sharedCpuFormulas,
  ...nodeCountFormulas,
  ...trafficFormulas,
  ...crossingFormulas,
  ...costFormulas,
  ...failureFormulas,
  ...tikvMemoryFormulas,
  ...tidbMemoryFormulas,
  ...earlierFormulas,
  ...serverMemoryFormulas,
  ...tiflashFormulas,
  ...hotDataFormulas,
  ...s3Formulas,
  ...companionFormulas,
  ...backupFormulas,
];

export const formulasByProfile: Readonly<Record<Profile, readonly Formula[]>> = {
  textbook: [...sharedFormulas, ...textbookStorageFormulas, ...textbookDiskFormulas, ...textbookCpuFormulas],
  physical: [...sharedFormulas, ...physicalStorageFormulas, ...physicalDiskFormulas, ...physicalCpuFormulas],
};

/** The values that formulas take from the plan and the topology, by name. */
export const allInputs: ReadonlyMap<string, Input> = new Map([
  ...generalInputs,
  ...[
    ...memoryInputs,
    ...engineInputs,
    ...diskInputs,
    ...regionInputs,
    ...trafficInputs,
    ...crossingInputs,
    ...costInputs,
    ...tiflashInputs,
    ...hotDataInputs,
    ...s3Inputs,
    ...backupInputs,
  ].map((input) => [input.name, input] as const),
]);

/** Returns the names of the formulas that a plan may override, in both profiles. */
export const formulaNames = once((): readonly string[] => [
  ...new Set(profiles.flatMap((profile) => formulasByProfile[profile].map(({ name }) => name))),
]);
