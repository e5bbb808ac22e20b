/** What `size` and `survive` find too few of today, where no line of `objectives` reports it. */

import { breachesOf } from '../../answers/conditions/breaches';
import { wantedLosses } from '../../answers/judge/losses';
import { ordersOf } from '../../answers/size/needs';
import type { Order } from '../../answers/size/order';
import { guessesOf, orderTrouble } from '../../answers/size/outcome';
import { wholeSteps } from '../../answers/size/verdict/order-headline';
import { unhashed } from '../../base/findings/fingerprint';
import { tr } from '../../base/messages/message';
import type { Cluster } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { judgeCapacity, needsNodes } from '../../model/capacity/judge';
import { onStatedDisks } from '../../model/capacity/stated-disks';
import { type Description, describeCluster } from '../../model/description/describe';
import { partName } from '../../model/results/names';
import type { Component } from '../../model/results/resource';
import { roleOf } from '../../model/sizing/components';
import { hasTiFlashTables } from '../../model/sizing/subject';
import type { RuleContext } from '../context';
import { noRoomAfterLoss } from '../resources/no-room-after-loss';
import { fits, sizedOf } from '../resources/sized';
import type { Rule, Violation } from '../rule';
import { countPlace } from '../settings';
import { replicasExceedNodes } from '../tiflash/replicas-exceed-nodes';
import { openObjectives } from './judged';
import { moreNodesFix } from './more-nodes';

const messages = {
  order: tr('{order}. `regionwise size` shows the figures.'),
  loss: tr('If {failure} fails, {why}. Add a node, or put one elsewhere.'),
};

/** Other rules report too few nodes of the other components, where only their number is the reason. */
const counted: readonly Component[] = ['tiproxy', 'ticdc'];

/** Returns whether another rule reports that a component lacks a resource. */
type IsReported = (component: Component, resource: Order['because']) => boolean;

export const tooFewNodes: Rule = {
  code: 'plan/too-few-nodes',
  severity: 'warning',
  title: tr('A component has too few nodes for the plan'),
  check: function* (cluster, context) {
    const { plan, clusters } = context;
    if (plan === undefined || cluster.fragment) return;
    // A plan that only describes the hardware asks for nothing.
    if (
      !asksForSpares(plan) &&
      Object.keys(plan.observed).length === 0 &&
      (plan.workload.data ?? plan.workload.qps) === undefined
    )
      return;
    const described = describeCluster(cluster, plan);
    const isLoadReported = openObjectives(cluster, plan).some(
      ({ status, cause }) => status === 'missed' && cause === 'capacity',
    );
    const isReported: IsReported = (component, resource) =>
      isLoadReported ||
      resource === 'regions' ||
      resource === 'memory' ||
      (resource === 'disk-space' && (component !== 'tikv' || reachesLowSpace(cluster, context)));
    const due = mayLackNodes(described, isReported)
      ? ordersOf(described, 0).filter((order) => isDue(order, isReported))
      : [];
    for (const order of due) {
      const trouble = orderTrouble([order], wholeSteps([order]), guessesOf(described));
      const headline = trouble?.status === 'failed' ? trouble.headlines[0] : undefined;
      if (headline === undefined) continue;
      const fix = moreNodesFix(described, [order], clusters);
      yield {
        at: countPlace(cluster, roleOf(order.component)),
        template: messages.order,
        args: { order: unhashed(headline) },
        fixes: fix === undefined ? [] : [fix],
      };
    }
    if (asksForSpares(plan) && [...replicasExceedNodes.check(cluster, context)].length === 0)
      yield* lostRoles(cluster, described, due);
  },
};

/** `size` keeps TiKV's disks below a limit of its own. The rules on disks report only PD's limit, which can be set higher. */
function reachesLowSpace(cluster: Cluster, context: RuleContext): boolean {
  const sized = sizedOf(cluster, context);
  return sized === undefined || !fits(sized) || [...noRoomAfterLoss.check(cluster, context)].length > 0;
}

/** Counting the nodes takes a search, so a quick look at today's limits comes first. */
function mayLackNodes(cluster: Description, isReported: IsReported): boolean {
  const { demand } = cluster;
  const { shortfalls, tooFew } = judgeCapacity(placedFleetOf(cluster), onStatedDisks(demand), {
    month: 0,
    end: 'mid',
  });
  return (
    shortfalls.some((one) => needsNodes(one) && !isReported(one.component, one.resource)) ||
    tooFew.some(({ component }) => counted.includes(component)) ||
    (demand.sheet.value('pd_count')?.mid ?? 0) > demand.subject.shapes.pd.count
  );
}

function isDue({ component, present, short, because }: Order, isReported: IsReported): boolean {
  if (short === null || component === 'monitoring') return false;
  if (component === 'pd') return present >= 3;
  return because === 'failures' ? counted.includes(component) : !isReported(component, because);
}

/** Returns a finding for TiFlash and for TiProxy, where a loss that must be survived leaves none that serves. */
function* lostRoles(
  cluster: Cluster,
  described: Description,
  ordered: readonly Order[],
): Generator<Violation> {
  for (const role of ['tiflash', 'tiproxy'] as const) {
    if (
      !described.nodes.some((node) => node.role === role) ||
      ordered.some(({ component }) => roleOf(component) === role)
    )
      continue;
    const [found] = wantedLosses(described, 'formulas')
      .toReversed()
      .flatMap(({ losses }) => losses)
      .flatMap(({ domains: [{ path }], after }) =>
        breachesOf(described, after).flatMap(({ what, status, why }) =>
          what === role && status !== 'unknown' ? { path, why } : [],
        ),
      );
    if (found === undefined) continue;
    yield {
      at: countPlace(cluster, role),
      template: messages.loss,
      args: { failure: partName(found.path, { withLevel: true }), why: found.why },
    };
  }
}

function asksForSpares(plan: Plan): boolean {
  return plan.objectives.survive !== undefined || hasTiFlashTables(plan) || plan.proxy !== undefined;
}
