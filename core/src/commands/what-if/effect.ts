/** Works out the effect of a proposal for a buyer: what it buys, what it adds to the bill, and how long it lasts. */

import { budgetReasons } from '../../answers/size/arithmetic/budget-reasons';
import { loadReasons } from '../../answers/size/arithmetic/load-reasons';
import { capacityConditions, lacksCapacity } from '../../answers/size/outcome';
import { followsHardware } from '../../answers/size/prices/bill';
import { boughtIn, purchasesOf } from '../../answers/size/prices/purchases';
import { deliveriesOf } from '../../answers/size/schedule/deliveries';
import { periodOf } from '../../answers/size/schedule/period';
import { ordersOf } from '../../answers/size/verdict/accepted-orders';
import { once } from '../../base/collections/remembered';
import { message, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import { hasGrowth } from '../../model/capacity/limit/deciding';
import { describeCluster } from '../../model/description/describe';
import { markOf } from '../../model/results/outcome';
import { addedCost } from '../../model/results/proposal/added-cost';
import type { Purchase, Remedy } from '../../model/results/remedy';
import type { QuickSizeResult } from '../../model/results/size-result';
import type { OpenedCluster, Proposal } from '../../workspace/proposal/proposal';
import { capacityOf, type ProspectOptions } from './prospects';

const messages = {
  until: tr('until {when}'),
  stillShort: tr('not enough alone'),
  noWorkload: tr('before any data or load is counted'),
  noGrowth: tr('for today’s data and load'),
};

export interface RemedyOptions extends ProspectOptions {
  /** The months for which a remedy must last. The default is the plan's horizon. */
  readonly horizon?: number | undefined;
}

/**
 * Returns the figures of a remedy. `before` and `after` are the answers of `size` for today and for the proposal.
 * `withoutNodes` has the remedy's other changes. Each new node is due when that cluster needs it. Those dates
 * are slow to find, so the purchases are listed on demand.
 */
export function effectOf(
  proposal: Proposal,
  before: Pick<QuickSizeResult, 'needs'>,
  after: QuickSizeResult,
  given: RemedyOptions,
  withoutNodes: OpenedCluster | undefined,
): Unrendered<Omit<Remedy, 'kind' | 'title' | 'changes' | 'drawback' | 'remains' | 'purchases'>> & {
  readonly listPurchases: () => Unrendered<Purchase>[];
} {
  const from = describeCluster(proposal.today.cluster, proposal.today.plan);
  const to = describeCluster(proposal.cluster, proposal.plan);
  const { horizon, today } = periodOf(to, given);
  // A price that the plan states for a role says nothing about other hardware.
  const isPriced = boughtIn(proposal).upgrades.every(({ instance }) =>
    followsHardware(proposal.plan, instance.role),
  );
  const options = { language: given.language, horizon, today };
  const [present, proposed] = [capacityOf(from, options), capacityOf(to, options, after)];
  const costOnce = isPriced && proposed.costOnce - present.costOnce;
  const { knowsData, knowsQueries } = to.demand.subject.workload;
  const { month, when } = proposed.lasting;
  const isUnknown = ([...capacityConditions, 'query-load', 'tiflash-load'] as const).some(
    (what) => markOf(after, what) === 'unknown',
  );
  return {
    costPerMonth: isPriced ? addedCost(present, proposed, 'cents') : null,
    ...(costOnce && { costOnce }),
    untilMonth: proposed.untilMonth,
    until:
      month === 0
        ? message(messages.stillShort)
        : !hasGrowth(to.demand)
          ? message(knowsData || knowsQueries ? messages.noGrowth : messages.noWorkload)
          : Number.isFinite(month)
            ? message(messages.until, { when })
            : when,
    status: isUnknown || lacksCapacity(after.outcome) ? 'unknown' : 'ok',
    listPurchases: () =>
      purchasesOf(
        proposal,
        { today: before.needs, proposed: after.needs },
        once(() => {
          const cluster = withoutNodes && describeCluster(withoutNodes.cluster, withoutNodes.plan);
          return cluster ? deliveriesOf(cluster, ordersOf(cluster, horizon), horizon) : [];
        }),
        today,
      ),
    reasons: [...loadReasons(from, to, horizon, today), ...budgetReasons(from, to, horizon, today)],
  };
}
