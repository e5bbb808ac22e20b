/** Words the answer of `why` for a supposed failure. */

import { type Message, message, type Template, tr } from '../../base/messages/message';
import { listOf, paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { printShare } from '../../base/units/print';
import { absentNodes } from '../../model/description/absent-nodes';
import { deadMembers } from '../../model/description/nodes';
import { ifIsolationAllows } from '../../model/description/unknown-labels';
import { isBucket } from '../../model/results/bucket';
import { partName } from '../../model/results/names';
import type { BlockedBy, RegionCounts, WhyResult } from '../../model/results/why-result';
import { togetherMessage } from '../../simulator/pd/together';
import { repairWords } from '../diagnosis/messages/repair';
import { backlogOf, bucketMessages } from '../judge/without-bucket';
import { perhapsFailed, unknownLocation } from '../survive/unknown-location';
import type { Supposed } from './supposed';

const messages = {
  noPd: tr(
    'Without {members}, PD has no majority. It gives out no timestamps and makes no operators, however much room there is.',
  ),
  perhapsPd: tr('This needs PD, and whether PD keeps its majority is not known: {why}.'),
  noQuorum: tr('{share} of the Regions have no quorum. {why}'),
  stays: tr('{share} of the Regions keep fewer copies than they need. {why}'),
  helped: tr('PD rebuilds all copies that are lost with {failed}. This affects {share} of the Regions.'),
  nothingMore: tr('No Region loses a copy with {failed}, so it adds nothing to PD’s work.'),
  nothing: tr('No Region loses a copy with {failed}, so PD has nothing to repair.'),
};

/** The state of the Regions after a failure and its repair. */
export interface Outcome {
  readonly counts: Omit<RegionCounts, 'source'>;
  readonly blockedBy: readonly Unrendered<BlockedBy>[];
  readonly together: number;
  readonly roomUpTo: number | undefined;
}

type Verdict = Unrendered<WhyResult>['verdict'];

/** Returns the verdict after a failure. It reports lost quorums first, and then the repair. */
export function verdictAfter(supposed: Supposed, outcome: Outcome): Verdict {
  const { counts, blockedBy } = outcome;
  const share = (regions: number) => printShare(regions / Math.max(1, counts.count));
  const withReason = (template: Template, isMeant: (reason: string) => boolean): Message[] =>
    blockedBy
      .filter(({ reason }) => isMeant(reason))
      .map(({ regions, sentence }) => message(template, { share: share(regions), why: sentence }));
  const quorums = withReason(messages.noQuorum, (reason) => reason === 'no-leader');
  const stays = withReason(messages.stays, (reason) => reason !== 'no-leader');
  const bucket = supposed.domains.some(isBucket) ? bucketMessages(backlogOf(supposed.whole)) : [];
  const parts = [...quorums, ...stays, ...repaired(supposed, outcome, stays.length > 0), ...bucket];
  const verdict = withPd(supposed, { ok: counts.stuck === 0, sentence: paragraph(parts) });
  if (supposed.service.pd !== 'lost') return verdict;
  return { ok: false, sentence: paragraph([verdict.sentence, paragraph(quorums)]) };
}

/** Replaces the verdict if PD has lost its majority. If that is unknown, it adds a sentence on how to find out. */
export function withPd({ service, domains, whole }: Supposed, verdict: Verdict): Verdict {
  if (service.pd === 'quorum') return verdict;
  if (service.pd === 'lost') {
    const lost = [
      ...deadMembers(whole.nodes),
      ...domains.flatMap(({ nodes }) => nodes.filter(({ role }) => role === 'pd')),
    ];
    const members = listOf([...new Set(lost.map(({ name }) => name))]);
    return { ok: false, sentence: message(messages.noPd, { members }) };
  }
  const why = unknownLocation(whole, perhapsFailed(domains, 'pd'));
  const doubt = message(messages.perhapsPd, { why });
  return { ...verdict, sentence: paragraph([verdict.sentence, doubt]) };
}

function repaired(
  { whole, domains, failed: lost }: Supposed,
  { counts, together, roomUpTo }: Outcome,
  isShort: boolean,
): readonly Message[] {
  const stores = new Set(domains.flatMap(({ nodes }) => nodes.filter(({ role }) => role === 'tikv')));
  const isReplaced = isShort && stores.size > 0 && stores.size <= whole.failoverPods;
  const failed = listOf(domains.map(({ path }) => partName(path, { among: whole.nodes })));
  const share = printShare(counts.helped / Math.max(1, counts.count));
  // If no store fails, PD may still have other work, which is not due to the failure.
  const isHelped = lost.size > 0 && counts.helped > 0;
  const hasOtherWork =
    counts.helped > 0 || [...absentNodes(whole).silent].some(({ role }) => role === 'tikv');
  const done = isHelped ? messages.helped : hasOtherWork ? messages.nothingMore : messages.nothing;
  const open = isHelped ? whole.openIsolation[0] : undefined;
  return [
    ...(counts.stuck > 0 ? [] : ifIsolationAllows(open, message(done, { failed, share }))),
    ...(isReplaced ? [message(repairWords.failover)] : []),
    ...togetherMessage(together),
    ...(roomUpTo === undefined ? [] : [message(repairWords.room, { fill: printShare(roomUpTo) })]),
  ];
}
