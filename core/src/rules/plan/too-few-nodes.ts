/** Reports components that have too few nodes today, unless a finding on a line of `objectives` already does. */

import { breachesOf } from '../../answers/conditions/breaches';
import { wantedLosses } from '../../answers/judge/losses';
import { ordersOf } from '../../answers/size/needs';
import type { Order } from '../../answers/size/order';
import { guessesOf, orderTrouble } from '../../answers/size/outcome';
import { wholeSteps } from '../../answers/size/verdict/order-headline';
import { unhashed } from '../../base/findings/fingerprint';
import { tr } from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import type { Cluster } from '../../input/cluster/cluster';
import { setsReplicas } from '../../input/cluster/tiflash-statements';
import type { Plan } from '../../input/formats/plan/plan';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { judgeCapacity, needsNodes } from '../../model/capacity/judge';
import { onStatedDisks } from '../../model/capacity/stated-disks';
import { type Description, describeCluster } from '../../model/description/describe';
import { statementsInForce } from '../../model/description/tiflash/replicas';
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
  unlabelled: tr(
    'If {failure} fails, {why}. Set the replicas with LOCATION LABELS "{level}" to keep them apart.',
  ),
  loss: tr('If {failure} fails, {why}. Add a node, or put one elsewhere.'),
};

/** The components for which this rule reports too little redundancy. Other rules cover the other components. */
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
    // A plan that only describes the hardware has no requirements to check.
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
    if (
      asksForSpares(described.demand.subject.plan ?? plan) &&
      [...replicasExceedNodes.check(cluster, context)].length === 0
    )
      yield* lostRoles(cluster, plan, described, due);
  },
};

/** Returns true if the disk rules report TiKV's lack of space. They use PD's limit, which may be above that of `size`. */
function reachesLowSpace(cluster: Cluster, context: RuleContext): boolean {
  const sized = sizedOf(cluster, context);
  return sized === undefined || !fits(sized) || [...noRoomAfterLoss.check(cluster, context)].length > 0;
}

/** Returns true if today's limits suggest a shortage. This quick test avoids the slow search for node counts. */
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

/** Reports TiFlash and TiProxy if a loss that must be survived leaves them unable to serve. */
function* lostRoles(
  cluster: Cluster,
  plan: Plan,
  described: Description,
  ordered: readonly Order[],
): Generator<Violation> {
  for (const role of ['tiflash', 'tiproxy'] as const) {
    if (
      !described.nodes.some((node) => node.role === role) ||
      ordered.some(({ component }) => roleOf(component) === role)
    )
      continue;
    const found = lossOf(described, role);
    if (found === undefined) continue;
    const args = { failure: partName(found.path, { withLevel: true }), why: found.why };
    const { level } = found;
    const at = role === 'tiflash' ? statementToLabel(cluster, plan, level) : undefined;
    yield at === undefined
      ? { at: countPlace(cluster, role), template: messages.loss, args }
      : { at, template: messages.unlabelled, args: { ...args, level } };
  }
}

/** Returns the first loss that must be survived, and that leaves the role without service. */
function lossOf(described: Description, role: 'tiflash' | 'tiproxy') {
  return wantedLosses(described, 'formulas')
    .toReversed()
    .flatMap(({ level: { level }, losses }) =>
      losses.flatMap(({ domains: [{ path }], after }) =>
        breachesOf(described, after).flatMap(({ what, status, why }) =>
          what === role && status !== 'unknown' ? { level, path, why } : [],
        ),
      ),
    )[0];
}

/** Returns the first `SET TIFLASH REPLICA` that does not spread by the level, if spreading all would save TiFlash. */
function statementToLabel(cluster: Cluster, plan: Plan, level: string): Place | undefined {
  const lacking = statementsInForce(cluster, plan).filter(
    ({ count, labels }) => count > 1 && labels[0]?.text.toLowerCase() !== level.toLowerCase(),
  );
  const at = lacking[0]?.countAt;
  if (at === undefined) return undefined;
  const tiflashStatements = (cluster.tiflashStatements ?? []).map((one) =>
    setsReplicas(one) && lacking.includes(one) ? { ...one, labels: [{ text: level, at }] } : one,
  );
  return lossOf(describeCluster({ ...cluster, tiflashStatements }, plan), 'tiflash') ? undefined : at;
}

function asksForSpares(plan: Plan): boolean {
  return plan.objectives.survive !== undefined || hasTiFlashTables(plan) || plan.proxy !== undefined;
}
