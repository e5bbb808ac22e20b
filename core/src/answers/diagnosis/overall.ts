/**
 * Explains why PD does or does not create operators for a cluster. The census counts the Regions that are healthy
 * (`well`), that PD repairs (`helped`) and that PD cannot repair (`stuck`). Obstacles are the settings, rules and
 * stores that hinder PD.
 */

import { type Message, message, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import { printShare } from '../../base/units/print';
import type { RegionIndex } from '../../engines/placement/schedulers/region-index';
import type { BlockedBy, OverallWhy, RegionCounts } from '../../model/results/why-result';
import type { RegionCensus, StuckGroup } from './census';
import type { Explainer } from './explainer';
import { ruleName } from './messages/constraints';
import { reasonMessage } from './messages/reasons';
import { schedulingObstacles } from './obstacles';
import { causeTopic, type Diagnosis, type DiagnosisPoint, obstaclePoints, point } from './points';
import type { Circumstances } from './region-need';
import { schedulersWhy } from './schedulers';

const messages = {
  nothing: tr('All {count} Regions fulfil their rules, so PD makes no operator.'),
  nothingListed: tr(
    'All {count} Regions in the pd-ctl output fulfil their rules, so PD makes no operator for them.',
  ),
  shortfall: tr('No placement rule keeps PD from adding the missing replicas.'),
  nothingMade: tr('PD can place every replica that the rules ask for.'),
  balancing: tr('All {count} Regions fulfil their rules. PD balances them with {names}.'),
  balancingListed: tr(
    'All {count} Regions in the pd-ctl output fulfil their rules. PD balances them with {names}.',
  ),
  helped: tr('PD makes operators for {helped} of {count} Regions. None is stuck.'),
  helpedMade: tr('PD makes operators for {share} of the Regions. None is stuck.'),
  stuck: tr('{stuck} of {count} Regions are stuck.'),
  stuckListed: tr(
    '{stuck} of the {count} Regions in the pd-ctl output are stuck. That output lists only some of the cluster’s Regions.',
  ),
  stuckMade: tr('{share} of the Regions are stuck.'),
  leftAlone: tr('While they are stuck, balance-region moves none of them.'),
};

/**
 * The source of the Regions: a dump of all Regions (`whole`), a dump of only some (`listed`), or a generated sample
 * (`made`).
 */
export type RegionOrigin = 'whole' | 'listed' | 'made';

export interface OverallAnswer extends Diagnosis {
  readonly why: Unrendered<OverallWhy>;
}

export interface OverallQuestion {
  readonly explainer: Explainer;
  /**
   * The explainer for the state that the census describes. After a hypothetical failure, that is the state after the
   * repair.
   */
  readonly censusExplainer: Explainer;
  readonly census: RegionCensus;
  readonly origin: RegionOrigin;
  readonly circumstances: Circumstances;
  /** The Regions of the dump by store. Undefined if there is no dump of Regions, or it is too large. */
  readonly index: RegionIndex | undefined;
}

export function whyOverall(question: OverallQuestion): OverallAnswer {
  const { explainer, censusExplainer, census, origin, circumstances, index } = question;
  const { counts, stuck } = census;
  const blockedBy = stuck.map((group) => describeStuckGroup(censusExplainer, group));
  const foundObstacles = schedulingObstacles(explainer, circumstances);
  const { hypotheticallyFailedIds } = circumstances;
  // Skip the schedulers after a hypothetical failure, because their decisions depend on what has moved in the
  // meantime.
  const schedulers = hypotheticallyFailedIds.size > 0 ? [] : schedulersWhy(explainer, circumstances, index);
  const activeSchedulers = schedulers.filter(({ isIdle }) => !isIdle).map(({ name }) => name);
  const regions = { source: origin === 'made' ? ('made' as const) : ('dump' as const), ...counts };
  // Generated Regions are in their places already, so they do not show whether another replica would find room.
  const isRoomInDoubt =
    origin === 'made' &&
    counts.helped === 0 &&
    foundObstacles.some(({ code }) => /^(?:low-space|disk-full)/.test(code));
  return {
    why: { regions, blockedBy, obstacles: foundObstacles, schedulers },
    ok: counts.stuck === 0 && foundObstacles.length === 0,
    points:
      counts.stuck > 0
        ? stuckPoints(origin, counts, blockedBy)
        : [
            ...(isRoomInDoubt
              ? []
              : [
                  point(
                    'placed',
                    // Generated Regions lack no replica, although the real ones do.
                    origin === 'made' && counts.helped === 0 && explainer.described.shortfall
                      ? message(messages.shortfall)
                      : noneStuckMessage(origin, counts, activeSchedulers),
                  ),
                ]),
            ...obstaclePoints(foundObstacles[0]),
          ],
  };
}

/**
 * Describes what blocks a group of stuck Regions. `want.stores` are the stores that could take a new peer if
 * `want.reason` did not prevent it. The result names the first of these stores.
 */
function describeStuckGroup(
  explainer: Explainer,
  { want, example, regions }: StuckGroup,
): Unrendered<BlockedBy> {
  const [firstStore] = want.stores;
  const namesStore = firstStore !== undefined && want.reason !== 'label-constraint';
  return {
    reason: want.reason,
    regions,
    isTemporary: want.isTemporary,
    ...(want.rule === undefined ? {} : { rule: ruleName(want.rule) }),
    ...(namesStore ? { store: explainer.store(firstStore.storeId) } : {}),
    sentence: reasonMessage(want, explainer),
    example: explainer.region(example),
  };
}

type Counts = Omit<RegionCounts, 'source'>;

function stuckPoints(
  origin: RegionOrigin,
  { count, stuck }: Counts,
  blockedBy: readonly Unrendered<BlockedBy>[],
): DiagnosisPoint[] {
  const template = { made: messages.stuckMade, listed: messages.stuckListed, whole: messages.stuck }[origin];
  return [
    point('stuck', message(template, { stuck, count, share: printShare(stuck / count) })),
    ...blockedBy
      .slice(0, 1)
      .map(({ sentence, reason }) => point('stuck-cause', sentence, causeTopic(reason))),
    ...(origin === 'made' ? [] : [point('left-alone', message(messages.leftAlone))]),
  ];
}

/** Returns the sentence for a cluster without stuck Regions. */
function noneStuckMessage(
  origin: RegionOrigin,
  { count, helped }: Counts,
  activeSchedulers: readonly string[],
): Message {
  const isGenerated = origin === 'made';
  if (helped > 0)
    return message(isGenerated ? messages.helpedMade : messages.helped, {
      helped,
      count,
      share: printShare(helped / Math.max(1, count)),
    });
  if (isGenerated) return message(messages.nothingMade);
  const [nothing, balancing] =
    origin === 'listed'
      ? [messages.nothingListed, messages.balancingListed]
      : [messages.nothing, messages.balancing];
  return message(activeSchedulers.length === 0 ? nothing : balancing, {
    count,
    names: activeSchedulers.join(', '),
  });
}
