/** The background job behind the lens of a base. */

import { sanitizeLine } from '#core/base';
import type { Analysis } from '#core/check';
import { type Cluster, clusterId, writtenPath } from '#core/input';
import { isWorse, type OutcomeStatus } from '#core/model';
import { nameOf } from '#core/workspace';
import type { ReportPlace } from '../../../protocol/report-place';
import { clustersOfDocument, overlaysOfDocument } from '../document-clusters';
import { type VerdictJobParams, verdict } from '../verdict';

export interface OverlayVerdict {
  readonly name: string;
  readonly status: OutcomeStatus;
  readonly headline: string;
  /** The file whose report explains the verdict, and the place in that report. */
  readonly path: string;
  readonly place: ReportPlace;
}

/** Returns the verdicts on the overlays of a document's cluster, the worst first. */
export function* overlayVerdicts(
  analysis: Analysis,
  params: VerdictJobParams,
): Generator<unknown, OverlayVerdict[]> {
  const overlays = overlaysOfDocument(analysis, params.path, params.cluster);
  const verdicts: OverlayVerdict[] = [];
  for (const overlay of overlays) {
    const path = writtenPath(overlay.path);
    const cluster = clustersOfDocument(analysis, path).indexOf(overlay);
    const own = yield* verdict(analysis, { ...params, path, cluster }, 'simulation');
    if (own === undefined) continue;
    const { status, headline, tab, topic: place = tab } = own;
    verdicts.push({ name: sanitizeLine(nameAmong(overlay, overlays)), status, headline, path, place });
  }
  return verdicts.sort((a, b) => Number(isWorse(b.status, a.status)) - Number(isWorse(a.status, b.status)));
}

/** The names that an overlay can have, the shortest first. */
const namings: readonly ((cluster: Cluster) => string)[] = [
  ({ overlay }) => nameOf(overlay?.folder ?? ''),
  ({ overlay }) => overlay?.folder.split('/').slice(-2).join('/') ?? '',
  ({ name }) => name,
];

function nameAmong(overlay: Cluster, all: readonly Cluster[]): string {
  const naming = namings.find(
    (name) =>
      name(overlay) !== '.' && all.every((other) => other === overlay || name(other) !== name(overlay)),
  );
  return (naming ?? clusterId)(overlay);
}
