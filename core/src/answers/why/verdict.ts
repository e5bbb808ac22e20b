/** Builds the `verdict` field of the `why` command's result for a hypothetical failure: a sentence and an `ok` flag. */

import { type Message, message, type Template, tr } from '../../base/messages/message';
import { listOf, paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { printShare } from '../../base/units/print';
import { absentNodes } from '../../model/description/absent-nodes';
import { storeFailoverOf } from '../../model/description/failures/lost-nodes';
import { deadMembers } from '../../model/description/nodes';
import { ifIsolationAllows } from '../../model/description/unknown-labels';
import { isBucket } from '../../model/results/bucket';
import { partName } from '../../model/results/names';
import type { BlockedBy, RegionCounts, WhyResult } from '../../model/results/why-result';
import { sameMachineMessage } from '../../simulator/pd/same-machine';
import { failoverWords, repairWords } from '../diagnosis/messages/repair';
import { backlogOf, s3OutageMessages } from '../judge/without-bucket';
import { perhapsFailed, unknownLocation } from '../survive/unknown-location';
import type { Hypothesis } from './hypothesis';

const messages = {
  noPd: tr(
    'Without {members}, PD has no majority. It gives out no timestamps and makes no operators, however much room there is.',
  ),
  perhapsPd: tr('This needs PD, and whether PD keeps its majority is not known: {why}.'),
  noQuorum: tr('{share} of the Regions have no quorum. {why}'),
  stays: tr('{share} of the Regions keep fewer replicas than they need. {why}'),
  helped: tr('PD rebuilds all replicas that are lost with {failed}. This affects {share} of the Regions.'),
  nothingMore: tr('No Region loses a replica with {failed}, so it adds nothing to PD’s work.'),
  nothing: tr('No Region loses a replica with {failed}, so PD has nothing to repair.'),
};

/** The state of the Regions after a failure and its repair. */
export interface RepairOutcome {
  /** The numbers of Regions that PD has repaired (`helped`) and cannot repair (`stuck`). */
  readonly counts: Omit<RegionCounts, 'source'>;
  readonly blockedBy: readonly Unrendered<BlockedBy>[];
  /** The fraction of Regions that now have several copies on one machine. */
  readonly together: number;
  /** If the amount of data is unknown, the highest disk fill at which all copies find room. */
  readonly roomUpTo: number | undefined;
}

type Verdict = Unrendered<WhyResult>['verdict'];

/** Returns the verdict after a failure. It reports lost quorums first, and then the repair. */
export function verdictAfter(hypothesis: Hypothesis, outcome: RepairOutcome): Verdict {
  const { counts, blockedBy } = outcome;
  const share = (regions: number) => printShare(regions / Math.max(1, counts.count));
  const withReason = (template: Template, matchesReason: (reason: string) => boolean): Message[] =>
    blockedBy
      .filter(({ reason }) => matchesReason(reason))
      .map(({ regions, sentence }) => message(template, { share: share(regions), why: sentence }));
  const noQuorumSentences = withReason(messages.noQuorum, (reason) => reason === 'no-leader');
  const missingCopySentences = withReason(messages.stays, (reason) => reason !== 'no-leader');
  // If TiFlash's S3 bucket fails, describe the effects of that outage.
  const bucketSentences = hypothesis.domains.some(isBucket)
    ? s3OutageMessages(backlogOf(hypothesis.described))
    : [];
  const parts = [
    ...noQuorumSentences,
    ...missingCopySentences,
    ...repairSentences(hypothesis, outcome, missingCopySentences.length > 0),
    ...bucketSentences,
  ];
  const verdict = withPdMajorityChecked(hypothesis, { ok: counts.stuck === 0, sentence: paragraph(parts) });
  // If PD has lost its majority, the call above has replaced all sentences. Restore those about Regions without a
  // quorum.
  if (hypothesis.service.pd !== 'lost') return verdict;
  return { ok: false, sentence: paragraph([verdict.sentence, paragraph(noQuorumSentences)]) };
}

/**
 * Replaces the verdict if PD has lost its majority. If PD's majority is unknown, it adds a sentence on how to find
 * out.
 */
export function withPdMajorityChecked(
  { service, domains, described }: Hypothesis,
  verdict: Verdict,
): Verdict {
  if (service.pd === 'quorum') return verdict;
  if (service.pd === 'lost') {
    const lost = [
      ...deadMembers(described.nodes),
      ...domains.flatMap(({ nodes }) => nodes.filter(({ role }) => role === 'pd')),
    ];
    const members = listOf([...new Set(lost.map(({ name }) => name))]);
    return { ok: false, sentence: message(messages.noPd, { members }) };
  }
  const why = unknownLocation(described, perhapsFailed(domains, 'pd'));
  const doubt = message(messages.perhapsPd, { why });
  return { ...verdict, sentence: paragraph([verdict.sentence, doubt]) };
}

/** Returns the sentences on what PD has repaired, and the caveats. */
function repairSentences(
  { described, domains, failedStoreIds }: Hypothesis,
  { counts, together, roomUpTo }: RepairOutcome,
  areCopiesMissing: boolean,
): readonly Message[] {
  const stores = new Set(domains.flatMap(({ nodes }) => nodes.filter(({ role }) => role === 'tikv')));
  const failover = areCopiesMissing && storeFailoverOf(described, domains, stores.size);
  const failedDomainNames = listOf(domains.map(({ path }) => partName(path, { among: described.nodes })));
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
  return [
    ...(counts.stuck > 0
      ? []
      : ifIsolationAllows(isolationDoubt, message(summaryTemplate, { failed: failedDomainNames, share }))),
    ...(failover ? [message(failoverWords[failover])] : []),
    ...sameMachineMessage(together),
    ...(roomUpTo === undefined ? [] : [message(repairWords.room, { fill: printShare(roomUpTo) })]),
  ];
}
