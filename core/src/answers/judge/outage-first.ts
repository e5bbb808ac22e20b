/** Puts an ongoing outage first in every answer, together with its recovery steps. */

import { withFields } from '../../base/collections/lazy-fields';
import { unhashed } from '../../base/findings/fingerprint';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import { abbreviatedList } from '../../base/messages/name-lists';
import { paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { printShare } from '../../base/units/print';
import { hasNotReported } from '../../input/formats/pd/stores';
import { absentNodes } from '../../model/description/absent-nodes';
import type { Description } from '../../model/description/describe';
import type { Node } from '../../model/description/nodes';
import type { NextStep } from '../../model/results/next-step';
import { type Headline, headlineOf, nowCondition } from '../../model/results/outcome';
import type { Warned } from '../../model/results/results';
import type { Remark } from '../../model/results/statements/remark';
import { outageId, trouble, withCheck, withoutReason, withRemarks } from '../../model/results/verdict';
import { pdCommand } from '../actions/pd-ctl';
import { withShortfall } from '../conditions/missing-replicas';
import { locationStep } from '../diagnosis/advice/collect';
import { commandTargetOf } from '../diagnosis/advice/command-target';
import { commandsWithSetup } from '../diagnosis/advice/next-steps';
import { nextStepsFrom } from '../diagnosis/advice/reached';
import { causeTopic } from '../diagnosis/points';
import { withDownPeers } from './behind/down-peers-first';
import { type OutageNow, outageNow } from './outage-now';

const headlines = {
  zones: tr('Cannot tell whether data is offline: the Pods’ zones are unknown'),
  pd: { ...tr('All data is offline now: PD has no majority'), short: tr('Offline now: PD has no majority') },
  exact: {
    ...tr('{share} of the data is offline now: its Regions have no quorum'),
    short: tr('{share} of the data offline now'),
  },
  about: {
    ...tr('About {share} of the data is offline now: its Regions have no quorum'),
    short: tr('About {share} offline now'),
  },
  bounded: {
    ...tr('Up to {share} of the data may be offline now, without a quorum'),
    short: tr('Up to {share} offline now'),
  },
  possible: {
    ...tr('About {share} of the data may be offline now, without a quorum'),
    short: tr('{share} may be offline now'),
  },
};

const causes = {
  zones: tr(
    'Whether every Region has a quorum without {stores} depends on their zones. The output of `kubectl get pods -o wide` and `kubectl get nodes --show-labels` shows those.',
  ),
  pd: tr('Without {members}, PD has no majority. It gives out no timestamps and makes no operators.'),
  exact: tr('Without {stores}, {share} of the Regions have no quorum. PD cannot repair them.'),
  about: tr(
    'Without {stores}, about {share} of the Regions have no quorum. PD cannot repair them. That is an estimate, and the output of `pd-ctl region` gives the exact share.',
  ),
  bounded: tr(
    'Without {stores}, up to {share} of the Regions have no quorum. The list of stores does not show which Regions they share. The output of `pd-ctl region` gives the exact share.',
  ),
  possible: tr(
    'Without {stores}, about {share} of the Regions have no quorum, unless labels or rules that were not seen keep their replicas elsewhere. The output of `pd-ctl store` and `pd-ctl region` shows whether they do.',
  ),
};

/** The cause for below the headline, which has the share already. */
const reasons = {
  zones: tr('That depends on whether the unavailable stores {stores} are in one zone.'),
  pd: tr('Without {members}, PD gives out no timestamps and makes no operators.'),
  certain: tr('These Regions cannot form a majority without {stores}. PD cannot repair them.'),
  uncertain: tr('A Region is offline if it cannot form a majority without {stores}.'),
};

const fullDisks = {
  down: tr('The disk was full on {stores} at the last heartbeat, and TiKV cannot run without free space.'),
  same: tr('The last heartbeats showed full disks, and TiKV cannot run without free space.'),
  up: tr('The disk is full on {stores}. Grow it, or writes will fail even after the quorum is back.'),
};

/** What an inexact share rests on. */
const inexact: Partial<Record<keyof typeof causes, Template>> = {
  about: tr(
    'The share of offline data is an estimate. For the exact one, add the output of `pd-ctl region`.',
  ),
  bounded: tr(
    'The list of stores does not show which Regions they share. For the exact share of offline data, add the output of `pd-ctl region`.',
  ),
  possible: tr(
    'Labels or rules that were not seen may keep the replicas elsewhere. To settle that, add the output of `pd-ctl store` and `pd-ctl region`.',
  ),
};

/** The wording of an outage. */
export interface OutageWords {
  readonly isCertain: boolean;
  readonly headline: Message;
  /** The cause, in whole sentences that name the nodes. */
  readonly cause: Message;
  /** The same for a screen whose headline is that of the outage. */
  readonly remarks: readonly Unrendered<Remark>[];
}

/**
 * Returns the wording of an outage. If PD has lost its majority, the headline says so, because that stops all requests
 * and must be fixed first.
 */
export function outageWords({
  unavailable,
  basis,
  isUpperBound,
  lacksZones,
  stores,
  full,
  removed: removedStoreIds,
  members: downPdMembers,
}: OutageNow): OutageWords {
  // With the basis `possible`, the outage is uncertain because some labels are unknown. Otherwise the share is exact if
  // it was counted in a dump or is 100 %.
  const precision =
    basis === 'possible' ? basis : basis === 'counted' || unavailable === 1 ? 'exact' : 'about';
  const wording = lacksZones ? 'zones' : isUpperBound ? 'bounded' : precision;
  const storeNames = [...stores.map(({ id }) => id), ...removedStoreIds.map((id) => `store ${id}`)];
  // `unhashed` keeps these changing values out of a finding's fingerprint.
  const args = {
    share: unhashed(printShare(unavailable)),
    stores: unhashed(abbreviatedList(storeNames)),
    members: unhashed(abbreviatedList(downPdMembers.map(({ name }) => name))),
  };
  const sentences = [
    ...(downPdMembers.length > 0 ? [message(causes.pd, args)] : []),
    ...(unavailable > 0 ? [message(causes[wording], args)] : []),
  ];
  const isPdLost = downPdMembers.length > 0;
  const ofStores =
    reasons[
      wording === 'zones' ? wording : wording === 'exact' || wording === 'about' ? 'certain' : 'uncertain'
    ];
  const reason = { id: outageId, topic: 'now', part: 'reason', rank: 'vital' } as const;
  const sentenceOnFull = (template: Template, nodes: readonly Node[]) =>
    nodes.length === 0
      ? []
      : [message(template, { stores: unhashed(abbreviatedList(nodes.map(({ id }) => id))) })];
  const fullAndDown = sentenceOnFull(
    fullDisks.down,
    full.filter(({ id }) => stores.some((store) => store.id === id)),
  );
  const fullAndUp = fullAndDown.length > 0 ? [] : sentenceOnFull(fullDisks.up, full);
  // If all the missing stores are full, the disks are the whole reason.
  const isAllFull =
    fullAndDown.length > 0 &&
    removedStoreIds.length === 0 &&
    stores.every(({ id }) => full.some((one) => one.id === id));
  const reasonTexts = isPdLost
    ? [message(reasons.pd, args), ...fullAndDown, ...sentences.slice(1)]
    : [...fullAndDown, ...(isAllFull ? [] : [message(ofStores, args)])];
  const basisText = isPdLost ? undefined : inexact[wording];
  return {
    remarks: [
      ...reasonTexts.map((text) => ({ ...reason, text })),
      ...fullAndUp.map(
        (text) =>
          ({ ...reason, topic: causeTopic('disk-full'), part: 'also', status: 'failed', text }) as const,
      ),
      ...(basisText
        ? [
            {
              id: outageId,
              topic: 'now:share',
              part: 'assumed',
              rank: 'vital',
              text: message(basisText),
            } as const,
          ]
        : []),
    ],
    isCertain: isPdLost || precision !== 'possible',
    headline: message(headlines[isPdLost ? 'pd' : wording], args),
    cause: paragraph([...sentences, ...(isAllFull ? [message(fullDisks.same)] : fullAndDown)]),
  };
}

/**
 * Returns the answer with an ongoing outage added in three ways: as the headline, as a condition of the verdict, and
 * in the field `now`. Without an outage, only missing or down replicas change the answer.
 */
export function withOutageFirst<Result extends Unrendered<Warned>>(
  result: Result,
  described: Description,
): Result {
  const outage = outageNow(described);
  if (outage === undefined) {
    const outcome = described.shortfall
      ? withShortfall(result.outcome, described)
      : withDownPeers(result.outcome, described);
    return outcome === result.outcome ? result : withFields(result, { outcome });
  }
  const { unavailable, lost, basis, stores, removed: removedStoreIds, members: downPdMembers } = outage;
  const { isCertain, headline, cause, remarks } = outageWords(outage);
  const check = { what: nowCondition, trouble: trouble(isCertain ? 'failed' : 'unknown', headline) } as const;
  const outcome = withCheck(result.outcome, check);
  const isPdLost = downPdMembers.length > 0;
  const service = { pd: isPdLost ? 'lost' : 'quorum', tidb: 1 } as const;
  // Describe the outage as the end state of a simulation, because the recovery steps are the same.
  const endState = {
    described,
    domains: [],
    service,
    noQuorumShare: unavailable,
    noCopyShare: lost,
    removed: removedStoreIds,
    missingCopyShare: 0,
    obstacles: [],
  };
  return {
    ...result,
    // A certain failure keeps its headline, because "Cannot tell" would not explain the mark.
    outcome:
      outage.lacksZones && !isCertain && outcome.status === 'failed'
        ? outcome
        : withRemarks(
            { ...withoutReason(outcome), ...headlineOf(outcome.status, headline), decidedBy: nowCondition },
            remarks,
          ),
    now: {
      unavailable,
      basis,
      ...(outage.isUpperBound && { isUpperBound: true }),
      ...(outage.lacksZones && { lacksZones: true }),
      isPdLost,
      down: [...downPdMembers, ...stores].map(({ id }) => id),
      sentence: cause,
      next:
        outage.lacksZones && !isPdLost
          ? [locationStep(commandTargetOf(described, []))]
          : !isPdLost && awaitsFirstHeartbeats(described)
            ? [listAgainStep(described), ...nextStepsFrom(endState).slice(0, 1)]
            : nextStepsFrom(endState),
    },
  };
}

const listAgain = tr(
  'Some stores have not reported to this PD leader, so PD may just have restarted. List them again in a minute.<cli> If they are gone for good, `regionwise simulate` on the topology shows the recovery.</cli>',
);

/** A new PD leader shows a healthy store as Disconnected until its first heartbeat, which is no reason for a recovery. */
function awaitsFirstHeartbeats({ source }: Description): boolean {
  return [...(source.cluster.running?.storeOf.values() ?? [])].some(
    (store) => store.state === 'Disconnected' && hasNotReported(store),
  );
}

function listAgainStep(described: Description): Unrendered<NextStep> {
  return {
    title: message(listAgain),
    ...commandsWithSetup([pdCommand('store')], commandTargetOf(described, [])),
  };
}

/** Returns the steps that start the stores and PD members that are down, in a cluster that still serves. */
export function restartSteps(described: Description): readonly Unrendered<NextStep>[] {
  if (absentNodes(described).silent.size === 0) return [];
  const shares = { noQuorumShare: 0, noCopyShare: 0, missingCopyShare: 1 };
  return nextStepsFrom({
    described,
    domains: [],
    service: { pd: 'quorum', tidb: 1 },
    obstacles: [],
    ...shares,
  });
}

/** Returns true if a verdict's headline only says that nodes are down or leaving, or that replicas are missing. */
export function isAboutAbsentNodes({ decidedBy }: Headline): boolean {
  return decidedBy === 'states' || decidedBy === 'replicas' || decidedBy === nowCondition;
}
