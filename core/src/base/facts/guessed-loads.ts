/** Names the loads that are guessed if the user gives no figure for them. */

import type { QueryRole } from './query-costs';

/** A role's CPU time for a query, or the files that other components keep on the disks of the stores. */
export type GuessedLoad = QueryRole | 'other-files';

/** The key of the plan file that takes the measurement of each load. */
export const measuredKeys: Readonly<Record<GuessedLoad, string>> = {
  tidb: 'observed.tidbCpu',
  tikv: 'observed.tikvCpu',
  'other-files': 'observed.otherFiles',
};
