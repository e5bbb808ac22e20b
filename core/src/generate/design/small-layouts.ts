/**
 * Finds layouts with fewer machines than a production cluster usually has: equal machines that the roles share, or a
 * test cluster. Source of the former: TiDB documentation, three-nodes-hybrid-deployment.
 */

import { futureCount } from '../../answers/size/futures';
import { cached } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { type Message, message, tr } from '../../base/messages/message';
import type { Steps } from '../../base/steps';
import type { CatalogueMachine } from '../../input/formats/plan/plan';
import { costDifference, recommendedShare } from '../../model/results/design-result';
import { defaultCopies } from '../new/wishes';
import { type Arrangement, arrangementsOf, minMachineCount } from './arrangements';
import { costMessage, type FoundDesign, notesOf, overBudget } from './attempt';
import { choicesOf } from './candidate';
import { costOf, hasAtLeastResourcesOf, mayRun } from './catalogue';
import { checkCandidate, designNewCluster } from './new-cluster';
import { machinesOfWantedGrade } from './recommend/grades';
import { nodesPerMachineOf } from './sharing';
import { forTests, isForTests, likelihoodOf, type Wish } from './wish';

const messages = {
  shared: tr(
    'To pay {saving} less, use `--choose shared`. TiKV, TiDB and PD then share 3 machines of the type “{machine}”, and compete for their cores and disks.',
  ),
  compete: tr(
    'TiKV, TiDB and PD share the machines, and compete for their cores and disks. The topology limits the memory of each node.',
  ),
  tests: tr('A cluster for tests costs {cost}.<cli> To get it, add `--environment test`.</cli>'),
  tooFew: tr(
    'Too few machines are available to give each node its own, so the nodes share them and compete for their cores and disks. The topology limits the memory of each node.',
  ),
};

/** The most machines to share. A larger cluster should keep its roles apart. */
const maxSharedMachines = 12;

/** The most layouts that one search checks. */
const maxChecks = 24;

/**
 * Returns the cheapest design in which equal machines each run TiKV and TiDB, and three of them PD, or undefined if none meets
 * the wish.
 */
export function* designSharedCluster(wish: Wish): Steps<FoundDesign | undefined> {
  const [arrangement] = arrangementsOf(wish, [defaultCopies]);
  if (arrangement === undefined || !canShare(wish, arrangement)) return undefined;
  const suitable = wish.machines.filter((one) => ['tikv', 'tidb', 'pd'].every((role) => mayRun(one, role)));
  const step = arrangement.domains.length;
  const layouts = machinesOfWantedGrade(wish, arrangement, 'tikv', suitable)
    .flatMap((machine) =>
      Array.from(
        { length: Math.min(machine.available ?? maxSharedMachines, maxSharedMachines) },
        (_, index) => index + 1,
      )
        .filter((count) => count >= defaultCopies && count % step === 0)
        .map((count) => ({ machine, count })),
    )
    .sort((a, b) => a.count * costOf(a.machine) - b.count * costOf(b.machine));
  const tooSmall: typeof layouts = [];
  for (const { machine, count } of layouts) {
    if (tooSmall.length >= maxChecks) break;
    if (tooSmall.some((one) => one.count === count && hasAtLeastResourcesOf(one.machine, machine))) continue;
    const found = yield* sharedDesign(
      wish,
      { ...arrangement, sharedMemoryBytes: machine.memoryBytes },
      machine,
      count,
    );
    const missed = found && wish.odds ? futureCount * (1 - likelihoodOf(wish, found.described)) : 0;
    if (found && missed <= (wish.odds?.misses ?? 0))
      return overBudget(wish, found.design.costPerMonth) ? undefined : found;
    tooSmall.push({ machine, count });
  }
  return undefined;
}

/** Returns true if all roles may share machines, which takes TiUP, hosts or three zones, and only TiKV, TiDB and PD. */
function canShare({ options }: Wish, { level, domains, tiflash, companions = [] }: Arrangement): boolean {
  const isSimple = level === 'host' || (level === 'zone' && domains.length === defaultCopies);
  return isSimple && options.platform === 'tiup' && !options.layout && !tiflash && companions.length === 0;
}

/** The checked layouts of a plan. The searches for more spare capacity ask for the same ones again. */
const sharedDesigns = remembered(
  (_: Wish['plan']) => new Map<CatalogueMachine, Map<string, FoundDesign | undefined>>(),
);

/** Returns the design of `count` equal machines, or undefined if the checks refuse it. */
function* sharedDesign(
  wish: Wish,
  arrangement: Arrangement,
  machine: CatalogueMachine,
  count: number,
): Steps<FoundDesign | undefined> {
  if (nodesPerMachineOf(wish, 'tikv', machine) > 1) return undefined;
  const known = cached(sharedDesigns(wish.plan), machine, () => new Map<string, FoundDesign | undefined>());
  const key = `${count} ${wish.isTrial} ${wish.options.horizon}`;
  if (known.has(key)) return known.get(key);
  const none = { machine, count: 0 };
  const nodes = { tikv: { machine, count }, tidb: none, pd: none };
  const candidate = { ...arrangement, isAllShared: true, isPdShared: true, nodes };
  const verdict = yield* checkCandidate(wish, candidate);
  const found =
    'cause' in verdict
      ? undefined
      : { ...verdict, notes: notesOf('shared-machines', message(messages.tooFew)).concat(verdict.notes) };
  known.set(key, found);
  return found;
}

/** Returns three shared machines of the type that TiKV has, if three stores are enough and that layout is likely to last. */
export function* sharedLayout(
  wish: Wish,
  recommended: FoundDesign,
): Steps<{ readonly found: FoundDesign; readonly offer: Message } | undefined> {
  const { candidate } = recommended;
  if (candidate === undefined || candidate.isAllShared || isForTests(wish)) return undefined;
  const { nodes, ...arrangement } = candidate;
  const { machine, count } = nodes.tikv;
  if (count !== defaultCopies || !canShare(wish, arrangement)) return undefined;
  const isTrial = wish.options.written !== 'shared';
  const found = yield* sharedDesign(
    { ...wish, isTrial },
    { ...arrangement, sharedMemoryBytes: machine.memoryBytes },
    machine,
    count,
  );
  if (found === undefined || found.size.outcome.status === 'warning' || !isCheaper(wish, found, recommended))
    return undefined;
  const saving = costDifference(found.design, recommended.design);
  // The machines are shared by choice here, and not for lack of stock.
  const notes = found.notes.map((note) =>
    note.kind === 'shared-machines' ? { ...note, text: message(messages.compete) } : note,
  );
  return { found: { ...found, notes }, offer: message(messages.shared, { machine: machine.name, saving }) };
}

/** Offers a test cluster, if the workload leaves the smallest production cluster of built-in machines nearly idle. */
export function* testClusterOffer(wish: Wish, recommended: FoundDesign): Steps<Message[]> {
  const { candidate } = recommended;
  const hasMinimumCounts =
    candidate && choicesOf(candidate).every(({ role, count }) => count <= minMachineCount(candidate, role));
  if (!hasMinimumCounts || isForTests(wish) || wish.plan.catalogue.length > 0) return [];
  const { found } = yield* designNewCluster(forTests({ ...wish, isTrial: true }), [defaultCopies]);
  if (found === undefined || !isCheaper(wish, found, recommended)) return [];
  return [message(messages.tests, { cost: costMessage(found.design.costPerMonth, found.design.costUnit) })];
}

/** Returns true if a design is cheaper than the recommended one, and likely to last. */
function isCheaper(wish: Wish, { design, described }: FoundDesign, recommended: FoundDesign): boolean {
  return (
    design.costPerMonth < recommended.design.costPerMonth && likelihoodOf(wish, described) >= recommendedShare
  );
}
