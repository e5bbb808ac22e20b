/** The background job behind the hints on odd stores. */

import { symptomsOf } from '#core/answers';
import type { Analysis } from '#core/check';
import { type SymptomHint, symptomHint } from '#core/present';
import { isAnswerable } from '#core/workspace';
import { clustersKey } from '../cache-key';
import { clustersOfDocument } from '../document-clusters';
import type { JobParams } from '../job-params';
import { LruCache } from '../lru-cache';

const hintCache = new LruCache<SymptomHint[]>(4);

export function* storeHints(
  analysis: Analysis,
  { path, language }: JobParams,
): Generator<unknown, SymptomHint[]> {
  return yield* hintCache.getOrCompute(clustersKey(analysis, { path, language }), function* () {
    yield;
    return clustersOfDocument(analysis, path)
      .filter((cluster) => isAnswerable(cluster, analysis))
      .flatMap((cluster) => symptomsOf(cluster, analysis.plans.get(cluster), language))
      .map((symptom) => symptomHint(symptom, language));
  });
}
