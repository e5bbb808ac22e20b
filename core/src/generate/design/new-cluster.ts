/**
 * Finds the cheapest new cluster for a wish. Proposers suggest candidates, and the checks of the other commands
 * accept or refuse them.
 */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { podShareOf } from '../../base/facts/pod-share';
import { atLeast } from '../../base/facts/versions';
import { type Message, message, tr } from '../../base/messages/message';
import type { Steps } from '../../base/steps';
import { asMap, find } from '../../base/text/tree/walk';
import { printBytes } from '../../base/units/print';
import type { NodeMachine } from '../../model/results/size-result';
import { share } from '../new/layout';
import { accept, type Refused } from './accept';
import { arrangementsOf, domainsOf, spreadLevel, versionOf } from './arrangements';
import { type Accepted, type Attempt, costMessage, type Found, overBudget, type Rejection } from './attempt';
import { priced } from './bill/bill';
import type { Candidate } from './candidate';
import { choicesOf, groupsOf } from './candidate';
import type { Hardware } from './catalogue';
import { type Role, roles } from './catalogue';
import { filesOf } from './files';
import { leadersOf } from './leaders';
import { withWriteNodes } from './machine-search';
import { type Proposal, Proposer } from './proposer';
import { nodesOn } from './sharing';
import { hasPrices, isForTests, levelOf, type Wish } from './wish';

const messages = {
  level: tr(
    '`design` lays out a new cluster that survives the loss of a host, a zone, a region or, with TiUP, a rack. It cannot for “{level}”.',
  ),
  observed: tr(
    'observed.{key} was measured on certain nodes. Give their topology with --from, or remove the key.',
  ),
  oldProxy: tr(
    'TiProxy needs TiDB v6.5 or later, and the plan has {version}. Raise `version`, or remove `proxy`.',
  ),
  sharedMonitoring: tr(
    'Monitoring shares the machine of a TiDB server. For one of its own, list a machine with `for: [monitoring]`.',
  ),
  noMonitoring: tr('The manifest has no TidbMonitor. To get one, list a machine with `for: [monitoring]`.'),
  twice: tr('The zone {zone} occurs twice. Give each site a zone of its own.'),
  zone: tr('A cluster in the zones of `sites`'),
  region: tr('A cluster in the regions of `sites`'),
  few: tr('A majority outlives any one {level} only with three of them, and `sites` has {count}'),
  fewForPods: tr(
    'On Kubernetes, `design` spreads the Pods over at least three zones, and `sites` has {count}',
  ),
  dearer: tr('It costs {cost}'),
  unused: tr('The design does not use {keys} of the plan: it takes machines and prices from `catalogue`.'),
  tiflash: tr(
    'The load of analytic queries is unknown, so it does not decide the cores or the number of TiFlash nodes. Give it as `workload.analytics`.',
  ),
  noTiflash: tr('`workload.analytics` does not count, because no table has `tiflash` replicas.'),
  oneReplica: tr(
    'A table with one TiFlash replica loses its columns when a node fails. Its queries then go to TiKV, or fail.',
  ),
  computePods: tr(
    'TiDB Operator 1 has no settings for Compute Nodes, so they are a second TidbCluster. Try it before you rely on it.',
  ),
  notShared: tr(
    'On Kubernetes, the design does not use `sharing`: the scheduler decides which Pods share a Node.',
  ),
  pods: tr(
    'Each Pod has a Node of its own, and leaves Kubernetes its share. TiKV requests {cores} cores and {memory}.',
  ),
};

const measuredKeys = [
  'storeUsed',
  'tidbCpu',
  'tikvCpu',
  'tiflashCpu',
  'tiflashDiskBandwidth',
  'tiflashNetwork',
] as const;

/**
 * The most refusals in one search. Each refusal corrects one machine, so a wish that needs more fails for another
 * reason.
 */
const refusalsMost = 24;

/** Returns why no new cluster can be designed for the wish, or undefined if the wish is valid. */
export function newClusterProblem(wish: Wish): Message | undefined {
  const { plan, problemAt } = wish;
  if (spreadLevel(wish) === undefined) {
    const problem = message(messages.level, { level: levelOf(wish) });
    return wish.options.flags?.survive
      ? problem
      : problemAt(({ objectives }) => objectives.survive?.at, problem);
  }
  const version = versionOf(wish);
  if (plan.proxy !== undefined && !atLeast(version, 'v6.5.0'))
    return problemAt(({ proxy }) => proxy?.at, message(messages.oldProxy, { version }));
  const key = measuredKeys.find((one) => plan.observed[one] !== undefined);
  if (key !== undefined)
    return problemAt(({ observed }) => observed[key]?.at, message(messages.observed, { key }));
  const [, twice] =
    [...groupBy(plan.sites, ({ zone }) => zone.toLowerCase()).values()].find((own) => own[1]) ?? [];
  if (twice === undefined) return undefined;
  const at = plan.sites.indexOf(twice);
  return problemAt(({ sites }) => sites[at]?.at, message(messages.twice, { zone: twice.zone }));
}

/** Searches for the cheapest new cluster. `copies` lists the numbers of replicas to try. */
export function* designNewCluster(wish: Wish, copies: readonly number[] = [3, 5]): Steps<Attempt> {
  const open: { readonly proposer: Proposer; last: Proposal | Rejection }[] = [];
  for (const arrangement of arrangementsOf(wish, copies)) {
    const proposer = new Proposer(wish, withWriteNodes(wish, arrangement));
    open.push({ proposer, last: yield* proposer.propose() });
  }
  if (open.length === 0) return { rejected: [tooFewSites(wish)] };
  const unit = hasPrices(wish) ? 'USD' : 'relative';
  const costAt = ({ last }: (typeof open)[number]) => ('cost' in last ? last.cost : Number.MAX_VALUE);
  for (let refusals = 0; ; refusals++) {
    const best = open.reduce((a, b) => (costAt(b) < costAt(a) - 1e-6 ? b : a));
    const { proposer, last } = best;
    const end = (found?: Found, first: readonly Rejection[] = []): Attempt => ({
      ...(found && { found }),
      rejected: [
        ...first,
        ...open.flatMap((one): Rejection[] => {
          if (!('cost' in one.last)) return [one.last];
          const reason = message(messages.dearer, { cost: costMessage(one.last.cost, unit) });
          return one === best ? [] : [{ cause: 'cost', what: one.proposer.what, reason }];
        }),
        ...proposer.roles.flatMap((role) =>
          proposer.searchOf(role).rejections('cost' in last ? last.candidate.nodes[role] : undefined),
        ),
      ],
    });
    if (!('cost' in last)) return end();
    const over = overBudget(wish, last.cost);
    if (over !== undefined) return end(undefined, [{ cause: 'budget', what: proposer.what, reason: over }]);
    const verdict = yield* accept(filesOf(wish, last.candidate), wish);
    if (!('cause' in verdict)) return end(foundOf(wish, last, verdict));
    const isCorrected = refusals < refusalsMost && correct(wish, proposer, last, verdict);
    best.last = isCorrected
      ? yield* proposer.propose()
      : { cause: verdict.cause, what: proposer.what, reason: verdict.reason };
  }
}

/** Feeds the refusal of a whole cluster back into the searches. Returns false if no other machine or count would help. */
function correct(wish: Wish, proposer: Proposer, { candidate }: Proposal, refused: Refused): boolean {
  const { nodes, places, isPdShared } = candidate;
  const { role, memoryBytes, needsStores, short = [], reason } = refused;
  const counts = new Map<Role, number>();
  for (const { component, count } of short)
    if (component !== 'pd' && component !== 'tiflash-write' && component !== 'tiflash-compute')
      counts.set(component, Math.ceil(count.mid / nodesOn(wish, component, nodes.tikv.machine)));
  if (role !== undefined) counts.set(role === 'pd' && isPdShared ? 'tidb' : role, Number.POSITIVE_INFINITY);
  if (needsStores) {
    // Add one store in each place, or 5 % in a large cluster.
    const each = Math.ceil(nodes.tikv.count / places.length);
    counts.set('tikv', places.length * (each + Math.ceil(each / 20)));
  }
  for (const { role: own, machine } of choicesOf(candidate)) {
    const count = counts.get(own);
    if (count !== undefined) proposer.searchOf(own).correct(machine, count, reason);
    if (own === role && memoryBytes !== undefined) proposer.searchOf(own).requireMemory(memoryBytes, reason);
  }
  return counts.size > 0;
}

function tooFewSites(wish: Wish): Rejection {
  const level = spreadLevel(wish) === 'region' ? 'region' : 'zone';
  const reason = message(level === levelOf(wish) ? messages.few : messages.fewForPods, {
    level,
    count: domainsOf(wish, level).length,
  });
  return { cause: 'sites', what: message(messages[level]), reason };
}

function nodeMachineOf({ cpuCores, memoryBytes, diskBytes }: Hardware): NodeMachine {
  return { cores: cpuCores, memoryBytes, diskBytes };
}

function podNote({ nodes }: Candidate): Message {
  const { cpuCores, memoryBytes } = podShareOf(nodes.tikv.machine);
  return message(messages.pods, { cores: cpuCores, memory: printBytes(memoryBytes, 'binary') });
}

function foundOf(wish: Wish, { candidate }: Proposal, accepted: Accepted): Found {
  const { places, replicas, tiflash } = candidate;
  const hasAnalytics = wish.plan.workload.analytics.length > 0;
  const hasPods = wish.options.platform === 'kubernetes';
  const zones = [...groupBy([...places.entries()], ([, { zone }]) => zone)];
  const { root } = wish.plan;
  const prices = asMap(find(root, 'prices')?.value);
  const unused = [
    ...['hardware', 'hosts'].filter((key) => find(root, key)),
    ...['node', ...roles, ...(hasPrices(wish) ? [] : ['traffic', 's3'])].flatMap((key) =>
      find(prices, key) ? `prices.${key}` : [],
    ),
  ];
  const nodes = groupsOf(wish, candidate).map(({ component, machine, nodes: count, machines, cost: own }) => {
    const spread = machines || count;
    return {
      component,
      machine: machine.name,
      each: nodeMachineOf(hasPods ? podShareOf(machine) : machine),
      ...(hasPods && { node: nodeMachineOf(machine) }),
      count,
      ...(machines !== count && { machines }),
      added: count,
      byZone: Object.fromEntries(
        zones.map(([zone, own]) => [
          zone,
          (count / spread) * sum(own.map(([at]) => share(spread, places.length, at))),
        ]),
      ),
      costPerMonth: own,
    };
  });
  return {
    ...accepted,
    candidate,
    notes: [
      ...(unused.length === 0 ? [] : [message(messages.unused, { keys: unused.join(', ') })]),
      ...(candidate.nodes.monitoring || isForTests(wish)
        ? []
        : [message(hasPods ? messages.noMonitoring : messages.sharedMonitoring)]),
      ...(tiflash && !hasAnalytics ? [message(messages.tiflash)] : []),
      ...(!tiflash && hasAnalytics ? [message(messages.noTiflash)] : []),
      ...(wish.plan.workload.tables.some((table) => table.tiflash?.value === 1)
        ? [message(messages.oneReplica)]
        : []),
      ...(hasPods ? [podNote(candidate)] : []),
      ...(hasPods && tiflash?.computeNodes ? [message(messages.computePods)] : []),
      ...(hasPods && wish.plan.sharing.length > 0 ? [message(messages.notShared)] : []),
    ],
    design: {
      replicas,
      ...priced(wish, accepted.cluster, nodes, hasPrices(wish)),
      survives: levelOf(wish),
      limit: accepted.size.bottleneck,
      simulated: accepted.simulated,
      leaders: leadersOf(accepted.files, accepted.cluster),
    },
  };
}
