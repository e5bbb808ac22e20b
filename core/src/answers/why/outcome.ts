/** Builds the verdict of the `why` command from its conditions. */

import { message, type Template, tr } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { printShare } from '../../base/units/print';
import { keepsRepairRoom } from '../../input/formats/plan/plan';
import { dependsOnUnknownRules } from '../../model/description/facts';
import { knowsFill } from '../../model/disks/account/known-fill';
import { partName } from '../../model/results/names';
import type { AnswerOutcome } from '../../model/results/outcome';
import { type Check, type Trouble, trouble, verdictOf } from '../../model/results/verdict';
import type { WhyResult } from '../../model/results/why-result';
import { statedFillOf } from '../../model/sizing/measured/stated-fill';
import {
  locationAssumption,
  pdAssumptions,
  quorumAssumptions,
  roomAssumptions,
} from '../conditions/assumptions';
import type { Breach } from '../conditions/breaches';
import { refusalTrouble } from '../conditions/full-disks';
import { guessedFullDisks } from '../conditions/guesses';
import { lossChecks } from '../conditions/loss-checks';
import { afterNamedLoss } from '../judge/losses';
import type { Hypothesis } from './hypothesis';

const messages = {
  noPd: tr('PD has no majority and schedules nothing'),
  noQuorum: tr('PD cannot repair Regions that have no quorum'),
  unreported: tr('Some Regions have not reported a leader, as after a restart of PD'),
  stuck: tr('PD cannot place {share} of the Regions as the rules ask'),
  notChosen: tr('PD does not choose this store for the Region'),
  unknown: tr('Cannot tell: the location of some nodes is unknown'),
  room: tr('Cannot tell whether the repair fits: the data or the disks are unknown'),
  rules: tr('Cannot tell, because PD’s placement rules are unknown'),
  rulesRefused: tr('PD would refuse some rules, and goes on without them'),
  empty: tr('PD keeps store {store} empty'),
  unseen: {
    ...tr('Nothing in the files blocks PD, but the running cluster was not seen'),
    short: tr('Only the files were seen'),
  },
  oneStore: tr('Cannot compare the stores without the list of all of them'),
  waits: tr('The lost replicas wait for {failure} to return'),
  survives: tr('Survives the loss of {failure}'),
  fails: { ...tr('If {failure} fails, {why}'), short: tr('One failure can stop the service') },
  cannotTell: tr('Cannot tell: {why}'),
  unknownQuorums: tr('Cannot tell whether all Regions keep a quorum'),
  repairs: tr('Nothing blocks the repair'),
};

/** The headlines if nothing blocks PD, and if something does, by what was asked. */
const answers = {
  cluster: [tr('Nothing blocks PD’s scheduling'), tr('Something blocks PD’s scheduling')],
  store: [
    tr('Nothing blocks PD’s scheduling for this store'),
    tr('Something blocks PD’s scheduling for this store'),
  ],
  region: [
    tr('Nothing blocks PD’s scheduling for this Region'),
    tr('Something blocks PD’s scheduling for this Region'),
  ],
} as const;

/**
 * If a repair is blocked for one of these reasons, the rules allow no other store for the lost copy. The copy then
 * waits until its zone or machine returns.
 */
const waitingReasons: readonly string[] = [
  'isolation',
  'every-store-has-one',
  'fitting-have-one',
  'down',
  'removing',
];

interface Answered extends Pick<Unrendered<WhyResult>, 'overall' | 'store' | 'region'> {
  /** True if nothing blocks PD. */
  readonly isFree: boolean;
  /** With `region`, true if the question is whether PD chooses a certain store for it. */
  readonly isChoice: boolean;
}

/**
 * Returns the verdict on PD's scheduling. After a hypothetical failure, it also includes the standard conditions for a
 * loss (`lossChecks`).
 */
export function whyOutcome(
  { service, today: described, failedStoreIds, domains, outage }: Hypothesis,
  { isFree, isChoice, overall, store, region }: Answered,
  noQuorumShare: number,
  // A node that is not Up is news of the running cluster, even without a dump.
  hasNodeNotUp: boolean,
): Unrendered<AnswerOutcome> {
  const { stuck = 0, count = 1 } = overall?.regions ?? {};
  const share = printShare(stuck / count);
  const troubleIf = (isTrue: boolean, status: Trouble['status'], template: Template) =>
    isTrue ? trouble(status, message(template, { share })) : undefined;
  const afterLoss = domains.length === 0 ? undefined : afterNamedLoss(described, domains);
  const failure = listOf([...new Set(domains.map(({ path }) => partName(path, { among: described.nodes })))]);
  const withLevels = domains.map(({ path }) => partName(path, { among: described.nodes, withLevel: true }));
  const allStuckCopiesWait =
    afterLoss !== undefined &&
    stuck > 0 &&
    overall?.blockedBy.every(({ reason }) => waitingReasons.includes(reason)) === true;
  const breachHeadlines = ({ what, status, why }: Breach) => [
    message(status === 'failed' ? messages.fails : messages.cannotTell, { failure, why }),
    ...(what === 'quorums' && status === 'unknown' ? [message(messages.unknownQuorums)] : []),
  ];
  const lossConditions =
    afterLoss &&
    lossChecks(described, [
      { after: afterLoss, survives: [message(messages.survives, { failure })], breaks: breachHeadlines },
    ]);
  // Regions that were generated in guessed zones, or without the real labels, prove nothing.
  const isOutageInDoubt =
    noQuorumShare > 0 &&
    overall?.regions.source === 'made' &&
    lossConditions?.some(({ what, trouble }) => what === 'quorums' && trouble?.status === 'unknown');
  if (outage?.lacksZones || isOutageInDoubt)
    return verdictOf(lossConditions ?? [], [message(messages.unknown)]);
  const pdLossTrouble = lossConditions?.find(({ what }) => what === 'pd')?.trouble;
  // `openIsolation` has entries if labels are missing, so that it is unknown whether `isolation-level` allows a repair.
  const dependsOnUnknownLocations = service.pd === 'unknown' || described.openIsolation.length > 0;
  const locationAssumptions = dependsOnUnknownLocations ? [locationAssumption(described)] : [];
  // Each condition has a name (`what`), a `trouble` if it does not hold, and the assumptions that it `rests` on.
  const pd: Check = {
    what: 'pd',
    trouble:
      troubleIf(service.pd === 'lost', 'failed', messages.noPd) ??
      // If the zones are guessed from subnets, `pdLossTrouble` says whether PD is likely to survive. That is more
      // useful than a plain "cannot tell".
      (pdLossTrouble?.likelyHolds === undefined ? undefined : pdLossTrouble) ??
      troubleIf(service.pd === 'unknown', 'unknown', messages.unknown),
    rests: [...locationAssumptions, ...pdAssumptions(described)],
  };
  const isUnseen = domains.length === 0 && described.dumps.length === 0;
  const [free, hindered] = answers[region ? 'region' : store ? 'store' : 'cluster'];
  const blocked = troubleIf(
    !isFree && !allStuckCopiesWait,
    'warning',
    stuck > 0 ? messages.stuck : region && isChoice ? messages.notChosen : hindered,
  );
  const scheduling: Check = {
    what: 'scheduling',
    trouble:
      troubleIf(noQuorumShare > 0 && !isFree, 'failed', messages.noQuorum) ??
      (afterLoss ? undefined : refusalTrouble(described)) ??
      troubleIf(overall?.blockedBy[0]?.reason === 'not-reported', 'warning', messages.unreported) ??
      troubleIf(described.openIsolation.length > 0, 'unknown', messages.unknown) ??
      (blocked && { ...blocked, guess: guessedFullDisks(described) }) ??
      troubleIf(store !== undefined && dependsOnUnknownRules(described, store), 'unknown', messages.rules) ??
      troubleIf(described.refusedRules.length > 0, 'warning', messages.rulesRefused) ??
      (store?.share?.isEmpty
        ? trouble('warning', message(messages.empty, { store: store.address }))
        : undefined) ??
      troubleIf(
        isUnseen && !hasNodeNotUp,
        'unknown',
        described.source.cluster.running?.state.singleStores ? messages.oneStore : messages.unseen,
      ),
    rests: [
      ...locationAssumptions,
      ...quorumAssumptions(described),
      ...(isUnseen ? [{ sources: ['--state'] }] : []),
    ],
  };
  // The conditions of the loss judge a fill that the plan states, unless the plan keeps no room for a repair.
  const { subject } = described.demand;
  const isFillJudged = keepsRepairRoom(subject.plan) && statedFillOf(subject) !== undefined;
  const room: Check = {
    what: 'room',
    trouble: troubleIf(
      failedStoreIds.size > 0 && !allStuckCopiesWait && !knowsFill({ described }) && !isFillJudged,
      'unknown',
      messages.room,
    ),
    rests: roomAssumptions(described),
  };
  const otherConditions = lossConditions?.filter(({ what }) => what !== 'pd') ?? [
    { what: 'repair', rests: room.rests ?? [] },
  ];
  // After a failure, the headline speaks only of the repair, because only the lost copies were judged. Other copies may
  // still be blocked.
  const okHeadline = allStuckCopiesWait
    ? messages.waits
    : failedStoreIds.size > 0 && overall !== undefined
      ? messages.repairs
      : free;
  return verdictOf(
    [pd, scheduling, ...(failedStoreIds.size > 0 ? [room] : []), ...otherConditions],
    [listOf([...new Set(withLevels)]), failure].map((named) => message(okHeadline, { failure: named })),
  );
}
