import { absolute } from '#core/base';
import type { Analysis } from '#core/check';
import { findingLossOf } from '#core/editor';
import { clusterId } from '#core/input';
import { unanswerable } from '#core/workspace';
import { clustersOfDocument, hasVerdict } from '../document-clusters';
import type { JobParams } from '../job-params';

interface FindingLossParams extends JobParams {
  /** The finding's code, and the offset in the file at which it starts. */
  readonly code: string;
  readonly offset: number;
}

/** Returns the failure that shows the consequence of a finding, or null if it costs no quorum. */
export function* findingLoss(
  analysis: Analysis,
  { path, code, offset }: FindingLossParams,
): Generator<unknown, { readonly fail: string; readonly cluster: string } | null> {
  const finding = analysis.byFile
    .get(path)
    ?.find((one) => one.code === code && absolute(one.at).from === offset);
  const clusters = clustersOfDocument(analysis, path).filter(hasVerdict);
  // In a file with several clusters, the finding belongs to the last one that starts above it.
  const cluster =
    clusters.findLast(({ sections }) =>
      sections.some(({ key }) => key.block.path === path && absolute(key).from <= offset),
    ) ?? clusters[0];
  if (finding === undefined || cluster === undefined || unanswerable(cluster, analysis)) return null;
  const fail = yield* findingLossOf(finding, cluster, analysis);
  return fail === undefined ? null : { fail, cluster: clusterId(cluster) };
}
