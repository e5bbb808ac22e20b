import type { Analysis } from '#core/check';
import { WhatIf } from '#core/commands';
import { clusterId } from '#core/input';
import type { Saving } from '#core/model';
import { clustersOfDocument } from './document-clusters';
import type { JobParams } from './job-params';

/** A saving with the number of instances for which it was found. A lens ignores it once that number has changed. */
interface FoundSaving {
  readonly instanceCount: number;
  readonly saving: Saving;
}

/** Returns the savings for the lenses, by the id of each cluster that is too large. */
export function* savings(
  analysis: Analysis,
  { path, language }: JobParams,
): Generator<unknown, Record<string, FoundSaving>> {
  const byCluster: [string, FoundSaving][] = [];
  for (const cluster of clustersOfDocument(analysis, path)) {
    // Let other jobs run before this slow step.
    yield;
    const saving = yield* new WhatIf(analysis, cluster, { language, today: analysis.today }).saving();
    if (saving) byCluster.push([clusterId(cluster), { instanceCount: cluster.instances.length, saving }]);
  }
  return Object.fromEntries(byCluster);
}
