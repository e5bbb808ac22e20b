/**
 * Finds the cheapest new cluster for a wish.
 *
 * An *arrangement* is a choice of failure domains, replicas and components. Each arrangement has a *proposer*, which
 * proposes the cheapest machines for it. The cheapest of all proposals is then checked as the other commands would
 * check it. If the checks refuse it, its proposer makes a new proposal, and the comparison starts again.
 */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { podShareOf } from '../../base/facts/pod-share';
import { atLeast } from '../../base/facts/versions';
import { type Message, message, tr } from '../../base/messages/message';
import type { Steps } from '../../base/steps';
import { asMap, find } from '../../base/text/tree/walk';
import { printBytes } from '../../base/units/print';
import { intendedWord } from '../../input/formats/schema/intended-word';
import { pendingPodsOf, undecidedStartOf } from '../../model/description/pods/pending';
import type { NodePool } from '../../model/results/design-result';
import type { NodeMachine } from '../../model/results/size-result';
import { evenShare } from '../new/layout';
import { onPools } from '../new/node-pools';
import { acceptOrRefuse, type RefusedDesign } from './accept';
import { arrangementsOf, domainsOf, spreadLevel, versionOf } from './arrangements';
import {
  type Accepted,
  costMessage,
  type DesignAttempt,
  type FoundDesign,
  notesOf,
  overBudget,
  type Rejection,
} from './attempt';
import { designCostsOf } from './bill/bill';
import type { DesignCandidate } from './candidate';
import { choicesOf, nodeGroupsOf } from './candidate';
import type { CatalogueHardware } from './catalogue';
import { type DesignRole, roles } from './catalogue';
import { candidateFiles, candidatePools, describeCandidate } from './files';
import { leadersOf } from './leaders';
import { uncheckedBudget } from './price-notes';
import { type CostedCandidate, DesignProposer } from './proposer';
import { withWriteNodes } from './seed-cluster';
import { nodesPerMachineOf } from './sharing';
import { hasPrices, isForTests, survivedLevelOf, type Wish } from './wish';

const messages = {
  otherWord: tr('`design` has no level “{level}”. Did you mean {near}?'),
  level: tr(
    '`design` lays out a new cluster that survives the loss of a host, a zone, a region or, with TiUP, a rack. It cannot for “{level}”.',
  ),
  observed: tr(
    'observed.{key} was measured on certain nodes. Give their topology with --from, or remove the key.',
  ),
  oldProxy: tr(
    'TiProxy needs TiDB v6.5 or later, and the plan file has {version}. Raise `version`, or remove `proxy`.',
  ),
  sharedMonitoring: tr(
    'Monitoring shares a machine with TiDB. To separate it, list a machine with `for: [monitoring]`.',
  ),
  noMonitoring: tr('The manifest has no TidbMonitor. To get one, list a machine with `for: [monitoring]`.'),
  twice: tr('The zone {zone} occurs twice. Give each site a zone of its own.'),
  zone: tr('A cluster in the zones of `sites`'),
  region: tr('A cluster in the regions of `sites`'),
  few: tr(
    'To keep a majority after the loss of one {level}, a cluster needs at least three {level}s, but `sites` has only {count}',
  ),
  fewForPods: tr(
    'On Kubernetes, `design` spreads the Pods over at least three zones, and `sites` has {count}',
  ),
  costsMore: tr('It costs {cost}'),
  unused: tr(
    'The design does not use {keys} of the plan file, because it takes machines and prices from `catalogue`.',
  ),
  tiflash: tr(
    'TiFlash is sized only for its data, because the load of analytic queries is unknown. To size its cores too, set `workload.analytics`.',
  ),
  noTiflash: tr('`workload.analytics` does not count, because no table has `tiflash` replicas.'),
  oneReplica: tr(
    'A table with one TiFlash replica loses its columnar data when a node fails. Its queries then go to TiKV, or fail.',
  ),
  computePods: tr(
    'TiDB Operator 1 has no settings for Compute Nodes, so they are a second TidbCluster. Try it before you rely on it.',
  ),
  notShared: tr(
    'On Kubernetes, the design does not use `sharing`, because each component has its own node pool.',
  ),
  pods: tr(
    'Each Pod has a Node of its own, and leaves room for Kubernetes itself. TiKV requests {cores} cores and {memory}.',
  ),
  pending: tr('A Pod of {name} could stay Pending on the Nodes of the design'),
};

/** The keys of `observed` that were measured on particular nodes, and so say nothing about a new cluster. */
const measuredKeys = [
  'storeUsed',
  'otherFiles',
  'tidbCpu',
  'tikvCpu',
  'cacheHitRate',
  'tiflashCpu',
  'tiflashDiskBandwidth',
  'tiflashNetwork',
] as const;

/**
 * The maximum number of refused proposals to correct in one search. Each refusal rules out one machine type or count.
 * After this many, the problem is unlikely to be the machines.
 */
const maxRefusals = 24;

/** Returns why no new cluster can be designed for the wish, or undefined if the wish is valid. */
export function newClusterProblem(wish: Wish): Message | undefined {
  const { plan, problemAt } = wish;
  if (spreadLevel(wish) === undefined) {
    const level = survivedLevelOf(wish);
    const near = intendedWord(level, ['host', 'rack', 'zone', 'region', 'none']) ?? level;
    const problem = message(near === level ? messages.level : messages.otherWord, { level, near });
    return wish.options.flags?.survive
      ? problem
      : problemAt(({ objectives }) => objectives.survive?.at, problem);
  }
  const version = versionOf(wish);
  if (plan.proxy !== undefined && !atLeast(version, 'v6.5.0'))
    return problemAt(({ proxy }) => proxy?.at, message(messages.oldProxy, { version }));
  const key = measuredKeys.find((measuredKey) => plan.observed[measuredKey] !== undefined);
  if (key !== undefined)
    return problemAt(({ observed }) => observed[key]?.at, message(messages.observed, { key }));
  // Find the second site of the first zone that has more than one.
  const [, duplicateSite] =
    [...groupBy(plan.sites, ({ zone }) => zone.toLowerCase()).values()].find(
      (sitesOfZone) => sitesOfZone[1],
    ) ?? [];
  if (duplicateSite === undefined) return undefined;
  const index = plan.sites.indexOf(duplicateSite);
  return problemAt(({ sites }) => sites[index]?.at, message(messages.twice, { zone: duplicateSite.zone }));
}

/** Searches for the cheapest new cluster. `replicaCounts` lists the numbers of replicas to try. */
export function* designNewCluster(
  wish: Wish,
  replicaCounts: readonly number[] = [3, 5],
): Steps<DesignAttempt> {
  // `last` is the proposer's latest result. Only a proposal has a `cost`.
  const contenders: { readonly proposer: DesignProposer; last: CostedCandidate | Rejection }[] = [];
  for (const arrangement of arrangementsOf(wish, replicaCounts)) {
    const proposer = new DesignProposer(wish, withWriteNodes(wish, arrangement));
    contenders.push({ proposer, last: yield* proposer.propose() });
  }
  if (contenders.length === 0) return { rejected: [tooFewSites(wish)] };
  const unit = hasPrices(wish) ? 'USD' : 'relative';
  const proposedCost = ({ last }: (typeof contenders)[number]) =>
    'cost' in last ? last.cost : Number.MAX_VALUE;
  for (let refusals = 0; ; refusals++) {
    const best = contenders.reduce((a, b) => (proposedCost(b) < proposedCost(a) - 1e-6 ? b : a));
    const { proposer, last } = best;
    // Returns the result of the search. `rejected` lists the losing arrangements, and the machine types that the best
    // arrangement did not choose.
    const finish = (found?: FoundDesign, leadingRejections: readonly Rejection[] = []): DesignAttempt => ({
      ...(found && { found }),
      rejected: [
        ...leadingRejections,
        ...contenders.flatMap((contender): Rejection[] => {
          if (!('cost' in contender.last)) return [contender.last];
          const reason = message(messages.costsMore, { cost: costMessage(contender.last.cost, unit) });
          return contender === best ? [] : [{ cause: 'cost', what: contender.proposer.what, reason }];
        }),
        ...proposer.roles.flatMap((role) =>
          proposer.searchOf(role).rejections('cost' in last ? last.candidate.nodes[role] : undefined),
        ),
      ],
    });
    if (!('cost' in last)) return finish();
    const budgetProblem = overBudget(wish, last.cost);
    if (budgetProblem !== undefined)
      return finish(undefined, [{ cause: 'budget', what: proposer.what, reason: budgetProblem }]);
    const { candidate } = last;
    const unchecked = uncheckedBudget(wish, () => describeCandidate(wish, candidate));
    if (unchecked) return finish(undefined, [{ cause: 'other', what: proposer.what, reason: unchecked }]);
    const verdict = yield* checkCandidate(wish, candidate);
    if (!('cause' in verdict)) return finish(verdict);
    const isCorrected = refusals < maxRefusals && applyRefusal(wish, proposer, last, verdict);
    best.last = isCorrected
      ? yield* proposer.propose()
      : { cause: verdict.cause, what: proposer.what, reason: verdict.reason };
  }
}

/** Writes the files of a candidate and checks them. Returns its design, or the reason to refuse it. */
export function* checkCandidate(wish: Wish, candidate: DesignCandidate): Steps<FoundDesign | RefusedDesign> {
  const pools = candidatePools(wish, candidate);
  const verdict = unlessPending(yield* acceptOrRefuse(candidateFiles(wish, candidate), wish), pools);
  return 'cause' in verdict ? verdict : toFoundDesign(wish, candidate, verdict, pools);
}

/** Refuses an accepted design if one of its Pods may not start on its pools, and records if that is unknown. */
function unlessPending(
  verdict: Accepted | RefusedDesign,
  pools: readonly NodePool[] | undefined,
): (Accepted & Pick<FoundDesign, 'undecidedStart'>) | RefusedDesign {
  if (pools === undefined || 'cause' in verdict) return verdict;
  const cluster = onPools(pools, verdict.described.source.cluster);
  const [pending] = pendingPodsOf(cluster);
  return pending
    ? { cause: 'other', reason: message(messages.pending, { name: pending.set.name }) }
    : { ...verdict, undecidedStart: undecidedStartOf(cluster) };
}

/** Tells the proposer which machine types or counts were refused. Returns false if no other type or count would help. */
function applyRefusal(
  wish: Wish,
  proposer: DesignProposer,
  { candidate }: CostedCandidate,
  refused: RefusedDesign,
): boolean {
  const { nodes, domains, isPdShared } = candidate;
  // `role`, if set, needs a different machine type. `short` lists the components that have too few nodes.
  const { role, memoryBytes, needsStores, short = [], reason } = refused;
  // The new minimum number of machines for each role. Infinity rules out the role's current machine type.
  const minCounts = new Map<DesignRole, number>();
  for (const { component, count } of short)
    if (component !== 'pd' && component !== 'tiflash-write' && component !== 'tiflash-compute')
      minCounts.set(component, Math.ceil(count.mid / nodesPerMachineOf(wish, component, nodes.tikv.machine)));
  if (role !== undefined)
    minCounts.set(role === 'pd' && isPdShared ? 'tidb' : role, Number.POSITIVE_INFINITY);
  if (needsStores) {
    // Add 5 % more stores in each failure domain, and at least one.
    const storesPerDomain = Math.ceil(nodes.tikv.count / domains.length);
    minCounts.set('tikv', domains.length * (storesPerDomain + Math.ceil(storesPerDomain / 20)));
  }
  for (const { role: chosenRole, machine } of choicesOf(candidate)) {
    const count = minCounts.get(chosenRole);
    if (count !== undefined) proposer.searchOf(chosenRole).correctCount(machine, count, reason);
    if (chosenRole === role && memoryBytes !== undefined)
      proposer.searchOf(chosenRole).requireMemory(memoryBytes, reason);
  }
  return minCounts.size > 0;
}

function tooFewSites(wish: Wish): Rejection {
  const level = spreadLevel(wish) === 'region' ? 'region' : 'zone';
  const reason = message(level === survivedLevelOf(wish) ? messages.few : messages.fewForPods, {
    level,
    count: domainsOf(wish, level).length,
  });
  return { cause: 'sites', what: message(messages[level]), reason };
}

function nodeMachineOf({ cpuCores, memoryBytes, diskBytes }: CatalogueHardware): NodeMachine {
  return { cores: cpuCores, memoryBytes, diskBytes };
}

function podNote({ nodes }: DesignCandidate): Message {
  const { cpuCores, memoryBytes } = podShareOf(nodes.tikv.machine);
  return message(messages.pods, { cores: cpuCores, memory: printBytes(memoryBytes, 'binary') });
}

/** Returns the design for an accepted proposal, with notes on what it ignores or assumes. */
function toFoundDesign(
  wish: Wish,
  candidate: DesignCandidate,
  accepted: Accepted,
  pools: readonly NodePool[] | undefined,
): FoundDesign {
  const { domains, replicas, tiflash } = candidate;
  const hasAnalytics = wish.plan.workload.analytics.length > 0;
  const hasPods = wish.options.platform === 'kubernetes';
  const domainsByZone = [...groupBy([...domains.entries()], ([, { zone }]) => zone)];
  const { root } = wish.plan;
  const prices = asMap(find(root, 'prices')?.value);
  const unusedKeys = [
    ...['hardware', 'hosts'].filter((key) => find(root, key)),
    ...['node', ...roles, ...(hasPrices(wish) ? [] : ['list', 'traffic', 's3'])].flatMap((key) =>
      find(prices, key) ? `prices.${key}` : [],
    ),
  ];
  const nodes = nodeGroupsOf(wish, candidate).map(({ component, machine, nodes: count, machines, cost }) => {
    // The nodes are spread evenly over the failure domains, but the stores of one machine stay together.
    const spreadCount = component === 'tikv' ? machines : count;
    return {
      component,
      machine: machine.name,
      each: nodeMachineOf(hasPods ? podShareOf(machine) : machine),
      ...(hasPods && { node: nodeMachineOf(machine) }),
      count,
      needed: accepted.size.needs.find((need) => need.component === component)?.count.mid ?? count,
      ...(machines !== count && { machines }),
      ...(machines === 0 && {
        beside: candidate.isAllShared ? ('tikv' as const) : ('tidb' as const),
      }),
      added: count,
      byZone: Object.fromEntries(
        domainsByZone.map(([zone, zoneDomains]) => [
          zone,
          (count / spreadCount) *
            sum(zoneDomains.map(([index]) => evenShare(spreadCount, domains.length, index))),
        ]),
      ),
      costPerMonth: cost,
    };
  });
  return {
    ...accepted,
    candidate,
    notes: [
      ...notesOf(
        'unused-keys',
        unusedKeys.length > 0 && message(messages.unused, { keys: unusedKeys.join(', ') }),
        hasPods && wish.plan.sharing.length > 0 && message(messages.notShared),
      ),
      ...notesOf(
        'monitoring',
        !candidate.nodes.monitoring &&
          !isForTests(wish) &&
          message(hasPods ? messages.noMonitoring : messages.sharedMonitoring),
      ),
      ...notesOf(
        'analytics',
        tiflash && !hasAnalytics && message(messages.tiflash),
        !tiflash && hasAnalytics && message(messages.noTiflash),
      ),
      ...notesOf(
        'one-tiflash-replica',
        wish.plan.workload.tables.some((table) => table.tiflash?.value === 1) && message(messages.oneReplica),
      ),
      ...notesOf('pods', hasPods && podNote(candidate)),
      ...notesOf('compute-pods', hasPods && Boolean(tiflash?.computeNodes) && message(messages.computePods)),
    ],
    design: {
      replicas,
      ...designCostsOf(wish, accepted.described, nodes, hasPrices(wish)),
      ...(pools && { pools }),
      survives: survivedLevelOf(wish),
      limit: accepted.size.bottleneck,
      leaders: leadersOf(accepted.files, accepted.described),
    },
  };
}
