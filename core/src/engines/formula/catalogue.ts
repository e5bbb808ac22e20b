/** Collects all sizing formulas by profile. */

import { backupInputs, backups } from './catalogue/backups';
import { companions } from './catalogue/companions';
import { compute, physicalCompute, textbookCompute } from './catalogue/compute';
import { cost, costInputs } from './catalogue/cost';
import { diskInputs, disks, physicalDisks, textbookDisks } from './catalogue/disks';
import { failures } from './catalogue/failures';
import { hotData, hotDataInputs } from './catalogue/hot-data';
import { inputs } from './catalogue/inputs';
import { memory, memoryInputs } from './catalogue/memory';
import { nodes } from './catalogue/nodes';
import { regionInputs, regions } from './catalogue/regions';
import { s3, s3Inputs } from './catalogue/s3';
import { serverMemory } from './catalogue/server-memory';
import { engineInputs, physicalStorage, storage, textbookStorage } from './catalogue/storage';
import { tidbMemory } from './catalogue/tidb-memory';
import { tiflash, tiflashInputs } from './catalogue/tiflash';
import { traffic, trafficInputs } from './catalogue/traffic';
import type { Formula, Input } from './formula';

/**
 * A set of formulas: `textbook` uses the factors of TiDB's capacity-planning text; `physical` models the storage
 * engines.
 */
export type Profile = 'textbook' | 'physical';

export const profiles: readonly Profile[] = ['textbook', 'physical'];

/** Returns the profile whose figures `size` prints for comparison. */
export function otherProfile(profile: Profile): Profile {
  return profile === 'physical' ? 'textbook' : 'physical';
}

const shared = [
  ...storage,
  ...disks,
  ...regions,
  ...compute,
  ...nodes,
  ...traffic,
  ...cost,
  ...failures,
  ...memory,
  ...tidbMemory,
  ...serverMemory,
  ...tiflash,
  ...hotData,
  ...s3,
  ...companions,
  ...backups,
];

export const formulasOf: Readonly<Record<Profile, readonly Formula[]>> = {
  textbook: [...shared, ...textbookStorage, ...textbookDisks, ...textbookCompute],
  physical: [...shared, ...physicalStorage, ...physicalDisks, ...physicalCompute],
};

export const allInputs: ReadonlyMap<string, Input> = new Map([
  ...inputs,
  ...[
    ...memoryInputs,
    ...engineInputs,
    ...diskInputs,
    ...regionInputs,
    ...trafficInputs,
    ...costInputs,
    ...tiflashInputs,
    ...hotDataInputs,
    ...s3Inputs,
    ...backupInputs,
  ].map((input) => [input.name, input] as const),
]);

/** Returns the names of the formulas that a plan may override, in both profiles. */
export function formulaNames(): readonly string[] {
  return [...new Set(profiles.flatMap((profile) => formulasOf[profile].map(({ name }) => name)))];
}
