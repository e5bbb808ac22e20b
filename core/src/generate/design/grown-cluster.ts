/**
 * Implements `design --from`: grows today's cluster by the nodes that `size` says to buy. The files keep their comments
 * and the sequence of their entries.
 */

import { proposedOrdersOf } from '../../answers/size/needs';
import { missingPrices } from '../../answers/size/prices/list-notes';
import { listedCosts } from '../../answers/size/prices/machines';
import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { advisedShapes, isCompanion } from '../../base/facts/hardware';
import { type Message, message, tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import type { Steps } from '../../base/steps';
import { changeBetween } from '../../base/text/edit/checked-edits';
import { copyInFlow } from '../../base/text/edit/copy-yaml';
import { writtenPath } from '../../base/text/rendered-path';
import { asMap, entries, find, mapAt } from '../../base/text/tree/walk';
import { hoursPerMonth } from '../../base/units/factors';
import { clusterErrorsAndWarnings } from '../../check/analyse';
import type { Cluster } from '../../input/cluster/cluster';
import { rankOf } from '../../input/cluster/level-names';
import { unstatedSurvival } from '../../input/cluster/survive-objective';
import { planPath } from '../../input/formats/plan/edit';
import type { CatalogueMachine } from '../../input/formats/plan/plan';
import { followsHardware } from '../../input/formats/plan/plan';
import { priceListOf } from '../../input/formats/plan/price-list';
import { type Description, describeCluster } from '../../model/description/describe';
import { domainOf } from '../../model/description/nodes';
import type { DesignNodes } from '../../model/results/design-result';
import type { Need } from '../../model/results/size-result';
import { requestedCompanions } from '../../model/sizing/companions';
import { componentNames, componentOf, instancesOf, roleOf } from '../../model/sizing/components';
import { chooseCluster } from '../../workspace/choose-cluster';
import { changedFiles, type InputFile } from '../../workspace/files';
import { type Proposal, proposalOf } from '../../workspace/proposal/proposal';
import { openWorkspace } from '../../workspace/workspace';
import { copiedFiles } from '../copy/cluster-files';
import { withSettings } from '../copy/settings';
import { gracefulSeconds } from '../new/layout';
import { poolsToGrow } from '../new/node-pools';
import { withFlags } from '../what-if/flags';
import { orderEdits } from '../what-if/nodes';
import { withControlEdits } from '../what-if/rewrite';
import { acceptOrRefuse } from './accept';
import { type Accepted, type DesignAttempt, notesOf, overBudget, type Rejection } from './attempt';
import { designCostsOf } from './bill/bill';
import { machineLike } from './bill/machine-like';
import { costOf, mayRun } from './catalogue';
import { fileNames, hardwareText, priceText } from './files';
import { planLines } from './plan-lines';
import { cloudWithoutTrafficPrice, uncheckedBudget } from './price-notes';
import {
  catalogueListOf,
  readWish,
  rebuildChanges,
  survivedLevelOf,
  type Wish,
  withPlanChanges,
} from './wish';

const messages = {
  twoLists: tr(
    'The cluster has the prices of {list}, but the catalogue is {catalogue}. Name the same one in both.',
  ),
  what: tr('More nodes for {path}'),
  errors: tr('{path} has errors. Fix them first<cli>: regionwise check {path}</cli>'),
  cannotAdd: tr('These files cannot take more nodes'),
  stock: tr('It needs {count} machines of type {machine} in total, but only {available} are available'),
  site: tr('It needs nodes in {zone}, which is not among `sites`'),
  noPrice: tr(
    'The budget cannot be checked: no machine of `catalogue` is like today’s {role}, and `prices` has none for it',
  ),
  alike: tr(
    'New nodes are like today’s, in today’s zones. Other machines were not tried, and no node was removed.',
  ),
  measured: tr('The space on disk follows observed.storeUsed and the growth, not workload.data.'),
  graceful: tr(
    'For TiProxy to move sessions, set graceful-wait-before-shutdown of TiDB to {seconds} or more. The design leaves today’s settings alone.',
  ),
  notShared: tr('--from does not use `sharing`.'),
  droppedKeys: tr('The new plan file does not have {keys} of {path}.'),
};

/** Opens today's cluster as a proposal. Refuses files that have errors, or that do not describe exactly one cluster. */
export function readToday(files: readonly InputFile[], day: string | undefined): Result<Proposal> {
  const workspace = openWorkspace(files, { today: day });
  const chosen = chooseCluster(workspace, undefined, 'proposed');
  if (!chosen.ok) return chosen;
  const today = proposalOf(workspace, chosen.result);
  return findingsOf(today).some(({ severity }) => severity === 'error')
    ? refused(messages.errors, { path: writtenPath(today.cluster.path) })
    : { ok: true, result: today };
}

const findingsOf = remembered(({ cluster, workspace }: Proposal) =>
  clusterErrorsAndWarnings(cluster, workspace, undefined),
);

/** Returns today's cluster as it is in the design's folder, with a new plan that has these lines. */
function inNewFolder(today: Proposal, lines: readonly string[]): Proposal | undefined {
  const copies = withSettings(copiedFiles(today, fileNames.topology), today.workspace.files);
  const path = planPath(copies[0]?.path ?? '');
  const files = changedFiles(copies, [changeBetween(path, '', `${lines.join('\n')}\n`)]);
  const workspace = openWorkspace(files, { today: today.workspace.agedTo });
  const chosen = chooseCluster(workspace, undefined, 'proposed');
  return chosen.ok ? { ...proposalOf(workspace, chosen.result), files, newAddresses: 'examples' } : undefined;
}

/**
 * Returns the wish with the load that `size` has for the same flags: measurements are scaled along, because they would
 * outrank the flags. The notes say so. `planFile` is the file from which the wish was read.
 */
export function withScaledLoad(
  wish: Wish,
  planFile: InputFile | undefined,
  today: Proposal,
): Result<{ readonly wish: Wish; readonly notes: readonly Message[] }> {
  const { flags = {}, ...options } = wish.options;
  const stated = find(wish.plan.root, 'observed') && readWish(planFile, options);
  const start = stated?.ok && inNewFolder(today, planLines(wishFor(stated.result, today).plan.root, {}));
  if (!start) return { ok: true, result: { wish, notes: [] } };
  const scaled = withFlags(start, flags);
  if (!scaled.ok) return scaled;
  const changes = ['workload', 'observed'].flatMap((section) =>
    entries(mapAt(wish.plan.root, section)).flatMap(({ key, value }) => {
      const pair = find(mapAt(scaled.result.plan?.root, section), key.text);
      const text = pair && copyInFlow(pair.value);
      return text === copyInFlow(value) ? [] : [[`${section}.${key.text}`, text] as const];
    }),
  );
  const { notes } = scaled.result;
  return { ok: true, result: { wish: withPlanChanges(wish, Object.fromEntries(changes)), notes } };
}

/** The keys of today's plan that describe the cluster itself, as opposed to requirements. */
const clusterKeys = ['version', 'hardware', 'hosts', 'sites', 'network', 'failures', 'prices'];

/** Returns the wish, completed with the facts about the cluster from today's plan. The wish's own keys win. */
export function wishFor(wish: Wish, { plan }: Proposal): Wish {
  const inheritedEntries = clusterKeys.flatMap((key) => {
    const value = find(plan?.root, key)?.value;
    return value === undefined || find(wish.plan.root, key) ? [] : [[key, copyInFlow(value)] as const];
  });
  const survive = wish.plan.objectives.survive ?? plan?.objectives.survive;
  // A wish that states its own loss to survive does not take over a wider one through today's `rebuild`.
  const rebuild =
    wish.plan.objectives.rebuild ?? (wish.plan.objectives.survive ? undefined : plan?.objectives.rebuild);
  return withPlanChanges(wish, {
    ...Object.fromEntries(inheritedEntries),
    'objectives.survive': (survive ?? unstatedSurvival.machines).value,
    ...(rebuild && { 'objectives.rebuild': rebuild.value }),
  });
}

/**
 * Adds the nodes that the wish needs. Rejects the result if it fails a check, needs more machines than are available,
 * uses a zone outside the plan's `sites`, or costs too much.
 */
export function* designGrownCluster(
  wish: Wish,
  today: Proposal,
  flagNotes: readonly Message[],
): Steps<DesignAttempt> {
  const what = message(messages.what, { path: writtenPath(today.cluster.path) });
  const reject = (cause: Rejection['cause'], reason: Message): DesignAttempt => ({
    rejected: [{ cause, what, reason }],
  });
  // Returns today's cluster with the new plan. The plan gets `prices`, and loses the keys that only `design` reads.
  const withPrices = (prices: Readonly<Record<string, string | undefined>>) => {
    const lines = planLines(wish.plan.root, {
      ...rebuildChanges(wish),
      ...newCompanionHardware(wish, today.cluster),
      ...prices,
      catalogue: undefined,
      sharing: undefined,
      environment: undefined,
      'objectives.budget': undefined,
      ...(today.cluster.kubernetes === undefined && { sites: undefined }),
    });
    return inNewFolder(today, lines);
  };
  const [ownList, catalogueList] = [priceListOf(wish.plan), catalogueListOf(wish)];
  if (ownList && catalogueList && ownList.region !== catalogueList.region)
    return reject('other', message(messages.twoLists, { list: ownList.name, catalogue: catalogueList.name }));
  const unpriced = withPrices({});
  if (unpriced === undefined) return reject('other', message(messages.cannotAdd));
  const todaysDescription = describeCluster(unpriced.cluster, unpriced.plan);
  const orders = proposedOrdersOf(
    todaysDescription,
    wish.options.horizon,
    wish.reserve?.(todaysDescription.demand),
  );
  yield;
  const machines = new Map(
    orders.map((order) => [
      order.component,
      machineLike(wish, order, todaysDescription.demand.subject.cluster),
    ]),
  );
  const prices = [...machines].flatMap(([component, machine]) =>
    machine.price === undefined || followsHardware(wish.plan, roleOf(component))
      ? []
      : [[`prices.${roleOf(component)}`, priceText(machine)] as const],
  );
  // The list's price between zones must not be written as that of the traffic between regions.
  const traffic = cloudWithoutTrafficPrice(wish, todaysDescription) ? { 'prices.traffic': undefined } : {};
  const start = withPrices({ ...Object.fromEntries(prices), ...traffic }) ?? unpriced;
  const ordersWithShortage = orders.filter((order) => order.short !== null);
  const edits = ordersWithShortage.length === 0 ? {} : orderEdits(start, ordersWithShortage);
  const grown = edits === undefined ? refused(messages.cannotAdd) : withControlEdits(start, edits);
  if (!grown.ok) return reject('other', grown.problem);
  const knownCodes = findingsOf(today).flatMap(({ code }) => (code.startsWith('plan/') ? [] : code));
  const verdict = yield* acceptOrRefuse(grown.result.files, wish, new Set(knownCodes));
  if ('cause' in verdict)
    return reject(verdict.cause === 'machine' ? 'other' : verdict.cause, verdict.reason);
  // A component without a price makes the cost unknown. The exception is a companion that needs no new nodes: it is
  // left out of the cost, as in the `size` command.
  const withoutPrice = orders.find(
    ({ component, short: shortage }) =>
      machines.get(component)?.price === undefined && (!isCompanion(component) || shortage !== null),
  )?.component;
  const nodes = nodesOf(verdict, todaysDescription, machines);
  for (const machine of new Set(machines.values())) {
    const nodesOnMachine = nodes.filter(({ component }) => machines.get(component) === machine);
    const count = sum(nodesOnMachine.map((one) => one.count));
    const { name, available = count } = machine;
    if (count > available && nodesOnMachine.some(({ added }) => added > 0))
      return reject('stock', message(messages.stock, { count, machine: name, available }));
  }
  const allowedZones = wish.plan.sites.map(({ zone }) => zone.toLowerCase());
  const forbiddenZone = ordersWithShortage
    .flatMap(({ add }) => add.flatMap(({ labels }) => Object.entries(labels)))
    .find(
      ([key, value]) => isZone(key) && allowedZones.length > 0 && !allowedZones.includes(value.toLowerCase()),
    )?.[1];
  if (forbiddenZone !== undefined) return reject('other', message(messages.site, { zone: forbiddenZone }));
  if (withoutPrice !== undefined && wish.plan.objectives.budget !== undefined)
    return reject('other', message(messages.noPrice, { role: componentNames[withoutPrice] }));
  const { subject } = verdict.described.demand;
  // A machine of a type without a price leaves the bill empty, even if it runs no node that is counted.
  const isPriced = withoutPrice === undefined && listedCosts(subject) !== undefined;
  const [missingPrice] = isPriced ? [] : missingPrices(verdict.described);
  const unchecked =
    (wish.plan.objectives.budget && missingPrice) ?? uncheckedBudget(wish, () => verdict.described);
  if (unchecked !== undefined) return reject('other', unchecked);
  const costs = designCostsOf(wish, verdict.described, nodes, isPriced);
  const budgetProblem = overBudget(wish, costs.costPerMonth);
  if (budgetProblem !== undefined) return reject('budget', budgetProblem);
  const pools = poolsToGrow(subject.cluster, nodes);
  const design = {
    replicas: subject.replicas,
    ...costs,
    ...(pools.length > 0 && { pools }),
    survives: survivedLevelOf(wish),
    limit: verdict.size.bottleneck,
  } as const;
  const notes = [
    ...notesOf('scaled-load', ...flagNotes),
    ...notesOf(
      'measured-disks',
      wish.plan.observed.storeUsed !== undefined && flagNotes.length === 0 && message(messages.measured),
    ),
    ...notesOf('missing-price', missingPrice ?? false),
    ...notesOf('like-today', message(messages.alike)),
    ...notesOf(
      'graceful-wait',
      ordersWithShortage.some(({ component, present }) => component === 'tiproxy' && present === 0) &&
        message(messages.graceful, { seconds: gracefulSeconds }),
    ),
    ...notesOf('unused-keys', wish.plan.sharing.length > 0 && message(messages.notShared)),
    ...notesOf('dropped-keys', ...droppedKeysNote(wish, today)),
  ];
  return { found: { ...verdict, design, notes }, rejected: [] };
}

/**
 * Returns `hardware` entries for the companions that the plan asks for and no file describes yet. Each gets the
 * cheapest machine with the advised cores.
 */
function newCompanionHardware({ plan, machines }: Wish, cluster: Cluster): Record<string, string> {
  const newCompanions = requestedCompanions(plan).filter(
    (role) => instancesOf(cluster, role).length === 0 && !plan.hardware.has(role),
  );
  return Object.fromEntries(
    newCompanions.flatMap((role) => {
      const usable = machines.filter((one) => mayRun(one, role)).sort((a, b) => costOf(a) - costOf(b));
      const machine =
        usable.find((one) => one.cpuCores >= advisedShapes.physical[role].cpuCores) ?? usable.at(-1);
      return machine === undefined ? [] : [[`hardware.${role}`, hardwareText(machine, role)]];
    }),
  );
}

/**
 * Returns the nodes of the grown cluster by component. Their costs are in points, the relative unit for machines
 * without prices.
 */
function nodesOf(
  { described, size }: Accepted,
  todaysDescription: Description,
  machines: ReadonlyMap<Need['component'], CatalogueMachine>,
): DesignNodes[] {
  const points = listedCosts(described.demand.subject, (payer) => {
    const machine = payer === 'other' ? undefined : machines.get(payer);
    if (machine === undefined) return 0;
    const { price: _, ...withoutPrice } = machine;
    return costOf(withoutPrice) / hoursPerMonth;
  });
  const zoneKey = described.levels.find(isZone) ?? 'zone';
  return size.needs.map(({ component, present, each, count }) => {
    const zones = described.nodes.flatMap(
      (node) => (componentOf(node) === component && domainOf(node, zoneKey)) || [],
    );
    return {
      component,
      machine: machines.get(component)?.name ?? 'current',
      each,
      count: present,
      needed: count.mid,
      added: present - instancesOf(todaysDescription.demand.subject.cluster, component).length,
      byZone: Object.fromEntries(
        [...groupBy(zones, (zone) => zone)].map(([zone, zoneNodes]) => [zone, zoneNodes.length]),
      ),
      costPerMonth: points?.get(component) ?? 0,
    };
  });
}

function isZone(level: string): boolean {
  return rankOf(level) === rankOf('zone');
}

/** Returns a note on the keys that are in today's plan but not in the new one. */
function droppedKeysNote({ plan: { root } }: Wish, { plan }: Proposal): Message[] {
  const keys = (plan?.root === undefined ? [] : entries(plan.root)).flatMap(
    ({ key: { text: name }, value }) => {
      const section = asMap(value);
      const newPair = find(root, name);
      if (newPair === undefined) return [name];
      if (section === undefined || (name !== 'workload' && name !== 'objectives')) return [];
      return entries(section).flatMap(({ key }) =>
        find(asMap(newPair.value), key.text) ? [] : `${name}.${key.text}`,
      );
    },
  );
  return plan === undefined || keys.length === 0
    ? []
    : [message(messages.droppedKeys, { keys: keys.join(', '), path: plan.path })];
}
