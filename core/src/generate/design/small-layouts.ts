/**
 * Offers cheaper layouts if the workload leaves the smallest production cluster nearly idle: three machines that each
 * run all components, or a test cluster. A layout is offered only if it is likely to last the horizon.
 */

import { holdingShareOf } from '../../answers/size/futures';
import { serviceLines, totalOf } from '../../answers/size/prices/bill';
import { type Message, message, tr } from '../../base/messages/message';
import type { Steps } from '../../base/steps';
import { recommendedShare } from '../../model/results/design-result';
import { layOut } from '../new/layout';
import { defaultCopies } from '../new/wishes';
import { acceptOrRefuse } from './accept';
import { minMachineCount, versionOf } from './arrangements';
import { type Accepted, costMessage, type FoundDesign } from './attempt';
import { type Candidate, choicesOf } from './candidate';
import { costOf } from './catalogue';
import { candidateFiles } from './files';
import { designNewCluster } from './new-cluster';
import { forTests, isForTests, type Wish } from './wish';

const messages = {
  shared: tr(
    'This workload also fits 3 machines of the type {machine} that each run TiKV, TiDB and PD, for {cost}. `{command}` writes that layout.',
  ),
  tests: tr('For tests, `--environment test` gives a cluster for {cost}.'),
};

/**
 * Returns the offers. Returns none if the recommended design needs more than the minimum number of machines for any
 * role.
 */
export function* smallLayouts(wish: Wish, { candidate, design }: FoundDesign): Steps<Message[]> {
  // `candidate` lists the design's machines. It is undefined unless the design is for a new cluster.
  const hasMinimumCounts =
    candidate && choicesOf(candidate).every(({ role, count }) => count <= minMachineCount(candidate, role));
  if (!hasMinimumCounts || isForTests(wish)) return [];
  // Design the alternatives as trials, which skip the analysis and the simulation of failures.
  const trial = { ...wish, isTrial: true };
  const testDesign =
    wish.plan.catalogue.length === 0
      ? (yield* designNewCluster(forTests(trial), [defaultCopies])).found
      : undefined;
  const { costPerMonth, costUnit } = design;
  const sharedLayoutCost = yield* sharedCost(trial, candidate, costUnit === 'USD');
  const command = `regionwise new --machines 3${candidate.level === 'zone' ? ' --zones 3' : ''}`;
  const { name: machine } = candidate.nodes.tikv.machine;
  const offers = [
    [messages.shared, sharedLayoutCost],
    [
      messages.tests,
      testDesign && isLikelyToLast(wish, testDesign) ? testDesign.design.costPerMonth : undefined,
    ],
  ] as const;
  // Offer a layout only if it has a cost, and that cost is below the cost of the recommended design.
  return offers.flatMap(([template, cost = costPerMonth]) =>
    cost < costPerMonth ? message(template, { machine, command, cost: costMessage(cost, costUnit) }) : [],
  );
}

/**
 * Returns the cost of the shared layout: three machines of the type chosen for TiKV, each running TiKV, TiDB and PD.
 * Returns undefined if that layout does not suit the design or would not last. Source: TiDB documentation,
 * three-nodes-hybrid-deployment.
 */
function* sharedCost(wish: Wish, candidate: Candidate, isPriced: boolean): Steps<number | undefined> {
  const { level, domains, tiflash, companions = [] } = candidate;
  const { tikv } = candidate.nodes;
  const hasOnlyBasicComponents =
    (level === 'host' || level === 'zone') && tiflash === undefined && companions.length === 0;
  if (!hasOnlyBasicComponents || tikv.count !== defaultCopies || wish.options.platform === 'kubernetes')
    return undefined;
  const zones = { count: domains.length, given: domains.map(({ zone }) => zone) };
  const layout = {
    ...layOut({ platform: 'tiup', machines: { count: defaultCopies }, zones }),
    version: versionOf(wish),
  };
  const verdict = yield* acceptOrRefuse(
    candidateFiles(wish, { ...candidate, nodes: { tikv, tidb: tikv, pd: tikv } }, layout),
    wish,
  );
  if ('cause' in verdict || verdict.size.outcome.status === 'warning' || !isLikelyToLast(wish, verdict))
    return undefined;
  const services = isPriced ? serviceLines(verdict.cluster, wish.options.horizon) : [];
  return defaultCopies * costOf(tikv.machine) + totalOf(services);
}

/** Returns true if the nodes are enough until the horizon in at least `recommendedShare` of the futures. */
function isLikelyToLast({ options }: Wish, { cluster }: Accepted): boolean {
  return holdingShareOf(cluster, options.horizon) >= recommendedShare;
}
