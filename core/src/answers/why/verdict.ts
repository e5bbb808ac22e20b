/** Builds the diagnosis of the `why` command for a hypothetical failure. */

import { message, tr } from '../../base/messages/message';
import { listOf, paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { printShare } from '../../base/units/print';
import { absentNodes } from '../../model/description/absent-nodes';
import { storeFailoverOf } from '../../model/description/failures/lost-nodes';
import { deadMembers } from '../../model/description/nodes';
import { ifIsolationAllows } from '../../model/description/unknown-labels';
import { isBucket } from '../../model/results/bucket';
import { partName } from '../../model/results/names';
import type { BlockedBy, RegionCounts } from '../../model/results/why-result';
import { sameMachineMessage } from '../../simulator/pd/same-machine';
import { failoverWords, repairWords } from '../diagnosis/messages/repair';
import { causeTopic, type Diagnosis, type DiagnosisPoint, point } from '../diagnosis/points';
import { backlogOf, s3OutageMessages } from '../judge/without-bucket';
import { perhapsFailed, unknownLocation } from '../survive/unknown-location';
import type { Hypothesis } from './hypothesis';

const messages = {
  noPd: tr(
    'PD has no majority without the members {members}. It then gives out no timestamps, so transactions stop, and it makes no operators to repair Regions.',
  ),
  perhapsPd: tr('This needs PD, and whether PD keeps its majority is not known, because {why}.'),
  noQuorum: tr('{share} of the Regions have no quorum.'),
  stays: tr('{share} of the Regions keep fewer replicas than they need.'),
  helped: tr('PD rebuilds all replicas of {failed} on other stores. This affects {share} of the Regions.'),
  nothingMore: tr('No Region loses a replica with {failed}, so it adds nothing to PD’s work.'),
  nothing: tr('No Region loses a replica with {failed}, so PD has nothing to repair.'),
};

/** The state of the Regions after a failure and its repair. */
export interface RegionsAfterRepair {
  /** The numbers of Regions that PD has repaired (`helped`) and cannot repair (`stuck`). */
  readonly counts: Omit<RegionCounts, 'source'>;
  readonly blockedBy: readonly Unrendered<BlockedBy>[];
  /** The fraction of Regions that now have several copies on one machine. */
  readonly together: number;
  /** If the amount of data is unknown, the highest disk fill at which all copies find room. */
  readonly roomUpTo: number | undefined;
}

/** Returns the verdict after a failure. It reports lost quorums first, and then the repair. */
export function verdictAfter(hypothesis: Hypothesis, outcome: RegionsAfterRepair): Diagnosis {
  const { counts, blockedBy } = outcome;
  const share = (regions: number) => printShare(regions / Math.max(1, counts.count));
  const pointsFor = (isLeaderless: boolean): DiagnosisPoint[] =>
    blockedBy
      .filter(({ reason }) => (reason === 'no-leader') === isLeaderless)
      .flatMap(({ regions, sentence, reason }, at) => [
        isLeaderless
          ? point('no-quorum', message(messages.noQuorum, { share: share(regions) }))
          : point('stuck', message(messages.stays, { share: share(regions) }), `regions:${at}`),
        point('stuck-cause', sentence, causeTopic(reason)),
      ]);
  const [noQuorum, missingCopies] = [pointsFor(true), pointsFor(false)];
  // If TiFlash's S3 bucket fails, describe the effects of that outage.
  const bucketSentences = hypothesis.domains.some(isBucket)
    ? s3OutageMessages(backlogOf(hypothesis.today))
    : [];
  const points = [
    ...noQuorum,
    ...missingCopies,
    ...repairPoints(hypothesis, outcome, missingCopies.length > 0),
    ...bucketSentences.map((text) => point('bucket', text)),
  ];
  const verdict = withPdMajorityChecked(hypothesis, { ok: counts.stuck === 0, points });
  // If PD has lost its majority, the call above has replaced all points. Restore those about Regions without a quorum.
  if (hypothesis.service.pd !== 'lost') return verdict;
  return { ok: false, points: [...verdict.points, ...noQuorum] };
}

/**
 * Replaces the verdict if PD has lost its majority. If PD's majority is unknown, it adds a sentence on how to find
 * out.
 */
export function withPdMajorityChecked(
  { service, domains, today: described }: Hypothesis,
  verdict: Diagnosis,
): Diagnosis {
  if (service.pd === 'quorum') return verdict;
  if (service.pd === 'lost') {
    const lost = [
      ...deadMembers(described.nodes),
      ...domains.flatMap(({ nodes }) => nodes.filter(({ role }) => role === 'pd')),
    ];
    const members = listOf([...new Set(lost.map(({ name }) => name))]);
    return { ok: false, points: [point('no-pd', message(messages.noPd, { members }), causeTopic('no-pd'))] };
  }
  const why = unknownLocation(described, perhapsFailed(domains, 'pd'));
  const doubt = message(messages.perhapsPd, { why });
  return { ...verdict, points: [...verdict.points, point('pd-unknown', doubt)] };
}

/** Returns the sentences on what PD has repaired, and the caveats. */
function repairPoints(
  { today: described, domains, failedStoreIds }: Hypothesis,
  { counts, together, roomUpTo }: RegionsAfterRepair,
  areCopiesMissing: boolean,
): DiagnosisPoint[] {
  const stores = new Set(domains.flatMap(({ nodes }) => nodes.filter(({ role }) => role === 'tikv')));
  const failover = areCopiesMissing && storeFailoverOf(described, domains, stores.size);
  const failedDomainNames = listOf(
    domains.map(({ path }) => partName(path, { among: described.nodes, withLevel: true })),
  );
  const share = printShare(counts.helped / Math.max(1, counts.count));
  // Even if the failure hits no store, PD may have unrelated work, such as repairs for a store that was already silent.
  const hasRepairedCopies = failedStoreIds.size > 0 && counts.helped > 0;
  const hasOtherWork =
    counts.helped > 0 || [...absentNodes(described).silent].some(({ role }) => role === 'tikv');
  const summaryTemplate = hasRepairedCopies
    ? messages.helped
    : hasOtherWork
      ? messages.nothingMore
      : messages.nothing;
  // Set if unknown labels decide whether `isolation-level` allows the repair.
  const isolationDoubt = hasRepairedCopies ? described.openIsolation[0] : undefined;
  const summary = message(summaryTemplate, { failed: failedDomainNames, share });
  return [
    ...(counts.stuck > 0 ? [] : [point('repair', paragraph(ifIsolationAllows(isolationDoubt, summary)))]),
    ...(failover ? [point('failover', message(failoverWords[failover]))] : []),
    ...sameMachineMessage(together).map((text) => point('same-machine', text)),
    ...(roomUpTo === undefined
      ? []
      : [point('room', message(repairWords.room, { fill: printShare(roomUpTo) }))]),
  ];
}
