/** Offers cheaper layouts if the workload leaves the smallest production cluster nearly idle. Each layout is tried first. */

import { serviceLines, totalOf } from '../../answers/size/bill';
import { holdsAtLeast } from '../../answers/size/futures';
import { type Message, message, tr } from '../../base/messages/message';
import type { Steps } from '../../base/steps';
import { recommendedShare } from '../../model/results/design-result';
import { layOut } from '../new/layout';
import { replicas } from '../new/wishes';
import { accept } from './accept';
import { leastCount, versionOf } from './arrangements';
import { type Accepted, costMessage, type Found } from './attempt';
import { type Candidate, choicesOf } from './candidate';
import { costOf } from './catalogue';
import { filesOf } from './files';
import { designNewCluster } from './new-cluster';
import { forTests, isForTests, type Wish } from './wish';

const messages = {
  shared: tr(
    'This workload also fits 3 machines {machine} that each run TiKV, TiDB and PD, for {cost}. `{command}` writes that layout.',
  ),
  tests: tr('For tests, `--environment test` gives a cluster for {cost}.'),
};

/** Returns the offers. There are none if the load raises any count of the recommended design above its minimum. */
export function* smallLayouts(wish: Wish, { candidate, design }: Found): Steps<Message[]> {
  const isLeast =
    candidate && choicesOf(candidate).every(({ role, count }) => count <= leastCount(candidate, role));
  if (!isLeast || isForTests(wish)) return [];
  const trial = { ...wish, isTrial: true };
  const tests =
    wish.plan.catalogue.length === 0
      ? (yield* designNewCluster(forTests(trial), [replicas])).found
      : undefined;
  const { costPerMonth, costUnit } = design;
  const shared = yield* sharedCost(trial, candidate, costUnit === 'USD');
  const command = `regionwise new --machines 3${candidate.level === 'zone' ? ' --zones 3' : ''}`;
  const { name: machine } = candidate.nodes.tikv.machine;
  const offers = [
    [messages.shared, shared],
    [messages.tests, tests && isLasting(wish, tests) ? tests.design.costPerMonth : undefined],
  ] as const;
  return offers.flatMap(([words, cost = costPerMonth]) =>
    cost < costPerMonth ? message(words, { machine, command, cost: costMessage(cost, costUnit) }) : [],
  );
}

/** Returns what three of the design's TiKV machines cost, if they last with all processes on them. Source: TiDB documentation, three-nodes-hybrid-deployment. */
function* sharedCost(wish: Wish, candidate: Candidate, isPriced: boolean): Steps<number | undefined> {
  const { level, places, tiflash, companions = [] } = candidate;
  const { tikv } = candidate.nodes;
  const isPlain = (level === 'host' || level === 'zone') && tiflash === undefined && companions.length === 0;
  if (!isPlain || tikv.count !== replicas || wish.options.platform === 'kubernetes') return undefined;
  const zones = { count: places.length, given: places.map(({ zone }) => zone) };
  const layout = {
    ...layOut({ platform: 'tiup', machines: { count: replicas }, zones }),
    version: versionOf(wish),
  };
  const verdict = yield* accept(
    filesOf(wish, { ...candidate, nodes: { tikv, tidb: tikv, pd: tikv } }, layout),
    wish,
  );
  if ('cause' in verdict || verdict.size.outcome.status === 'warning' || !isLasting(wish, verdict))
    return undefined;
  const services = isPriced ? serviceLines(verdict.cluster, wish.options.horizon) : [];
  return replicas * costOf(tikv.machine) + totalOf(services);
}

function isLasting({ options }: Wish, { cluster }: Accepted): boolean {
  return holdsAtLeast(cluster, options.horizon, recommendedShare);
}
