import { absolute } from '#core/base';
import type { Analysis } from '#core/check';
import { type FindingCost, findingCostOf, findingLossOf, placeIn } from '#core/editor';
import { clusterId } from '#core/input';
import { openIn } from '#core/workspace';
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
  params: FindingLossParams,
): Generator<unknown, { readonly fail: string; readonly cluster: string } | null> {
  const found = findingIn(analysis, params);
  const loss = found && (yield* findingLossOf(found.finding, found.cluster, analysis));
  return loss ? { fail: loss.fail, cluster: clusterId(found.cluster) } : null;
}

/** Returns what a finding costs, for its hover, or null if no cost was found. */
export function* findingCost(
  analysis: Analysis,
  params: FindingLossParams,
): Generator<unknown, (FindingCost & { readonly cluster: string }) | null> {
  const found = findingIn(analysis, params);
  const options = { language: params.language, today: analysis.today };
  const cost = found && (yield* findingCostOf(found.finding, found.cluster, analysis, options));
  return cost ? { ...cost, cluster: clusterId(found.cluster) } : null;
}

/** Returns the finding with its cluster, if that can be judged. */
function findingIn(analysis: Analysis, { path, code, offset }: FindingLossParams) {
  const finding = analysis.byFile
    .get(path)
    ?.find((one) => one.code === code && absolute(one.at).from === offset);
  const clusters = clustersOfDocument(analysis, path).filter(hasVerdict);
  // In a file with several clusters, the finding belongs to the last one that starts above it.
  const cluster =
    clusters.findLast(({ sections }) =>
      sections.some(({ key }) => {
        const written = placeIn(path, key, analysis);
        return written !== undefined && absolute(written).from <= offset;
      }),
    ) ?? clusters[0];
  return finding && cluster && openIn(analysis, cluster).ok ? { finding, cluster } : undefined;
}
