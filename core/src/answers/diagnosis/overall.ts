/** Explains why PD does or does not create operators for a cluster, from its Regions' needs and the obstacles. */

import { type Message, message, tr, type Wording } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import { printShare } from '../../base/units/print';
import type { RegionIndex } from '../../engines/placement/schedulers/region-index';
import type { BlockedBy, Obstacle, OverallWhy, RegionCounts } from '../../model/results/why-result';
import type { Census, Stuck } from './census';
import type { Explainer } from './explainer';
import { ruleName } from './messages/constraints';
import { reasonMessage } from './messages/reasons';
import { obstacles } from './obstacles';
import { schedulersWhy } from './schedulers';
import type { Circumstances } from './want';

const messages = {
  nothing: tr('PD makes no operator because nothing is missing: all {count} Regions fulfil their rules.'),
  nothingListed: tr('PD makes no operator for the Regions in the dump: all {count} fulfil their rules.'),
  nothingMade: tr('Nothing blocks PD. Every copy that the rules ask for has a place.'),
  balancing: tr('All {count} Regions fulfil their rules. PD balances: {names}.'),
  balancingListed: tr('All {count} Regions in the dump fulfil their rules. PD balances: {names}.'),
  helped: tr('PD makes operators for {helped} of {count} Regions. None is stuck.'),
  helpedMade: tr('PD makes operators for {share} of the Regions. None is stuck.'),
  stuck: tr('{stuck} of {count} Regions are stuck. {reason}'),
  stuckListed: tr('{stuck} of the {count} Regions in the dump are stuck. {reason}'),
  stuckMade: tr('{share} of the Regions are stuck. {reason}'),
  leftAlone: tr('{why} Until then balance-region moves none of them.'),
  though: tr('{text} But: {obstacle}'),
};

/** The source of the Regions: a complete dump, a dump that lists only some, or generated because there is no dump. */
export type Origin = 'whole' | 'listed' | 'made';

export interface OverallAnswer {
  readonly why: Unrendered<OverallWhy>;
  readonly ok: boolean;
  readonly sentence: Wording;
}

export interface OverallQuestion {
  readonly explainer: Explainer;
  /** The explainer for the moment at which the Regions were examined. */
  readonly later: Explainer;
  readonly census: Census;
  readonly origin: Origin;
  readonly circumstances: Circumstances;
  readonly index: RegionIndex | undefined;
}

export function whyOverall(question: OverallQuestion): OverallAnswer {
  const { explainer, later, census, origin, circumstances, index } = question;
  const { counts, stuck } = census;
  const blockedBy = stuck.map((group) => blockedOf(later, group));
  const found = obstacles(explainer, circumstances);
  const { supposed } = circumstances;
  // Skip the schedulers after a supposed failure, because their decisions depend on what has moved in the meantime.
  const schedulers = supposed.size > 0 ? [] : schedulersWhy(explainer, circumstances, index);
  const busy = schedulers.filter(({ isIdle }) => !isIdle).map(({ name }) => name);
  const regions = { source: origin === 'made' ? ('made' as const) : ('dump' as const), ...counts };
  return {
    why: { regions, blockedBy, obstacles: found, schedulers },
    ok: counts.stuck === 0 && found.length === 0,
    sentence: verdictOf(origin, counts, blockedBy, found, busy),
  };
}

function blockedOf(explainer: Explainer, { want, example, regions }: Stuck): Unrendered<BlockedBy> {
  const [place] = want.stores;
  const isPlace = place !== undefined && want.reason !== 'label-constraint';
  return {
    reason: want.reason,
    regions,
    isTemporary: want.isTemporary,
    ...(want.rule === undefined ? {} : { rule: ruleName(want.rule) }),
    ...(isPlace ? { store: explainer.store(place.storeId) } : {}),
    sentence: reasonMessage(want, explainer),
    example: explainer.region(example),
  };
}

type Counts = Omit<RegionCounts, 'source'>;

function verdictOf(
  origin: Origin,
  counts: Counts,
  blockedBy: readonly Unrendered<BlockedBy>[],
  found: readonly Unrendered<Obstacle>[],
  busy: readonly string[],
): Message {
  const { count, stuck } = counts;
  if (stuck > 0) {
    const why = blockedBy[0]?.sentence ?? '';
    if (origin === 'made') {
      return message(messages.stuckMade, { share: printShare(stuck / count), reason: why });
    }
    const template = origin === 'listed' ? messages.stuckListed : messages.stuck;
    return message(template, { stuck, count, reason: message(messages.leftAlone, { why }) });
  }
  const note = unhindered(origin, counts, busy, printShare(counts.helped / Math.max(1, count)));
  const [obstacle] = found;
  return obstacle === undefined
    ? note
    : message(messages.though, { text: note, obstacle: obstacle.sentence });
}

function unhindered(
  origin: Origin,
  { count, helped }: Counts,
  busy: readonly string[],
  share: Message,
): Message {
  const isMade = origin === 'made';
  if (helped > 0) return message(isMade ? messages.helpedMade : messages.helped, { helped, count, share });
  if (isMade) return message(messages.nothingMade);
  const [nothing, balancing] =
    origin === 'listed'
      ? [messages.nothingListed, messages.balancingListed]
      : [messages.nothing, messages.balancing];
  return message(busy.length === 0 ? nothing : balancing, { count, names: busy.join(', ') });
}
