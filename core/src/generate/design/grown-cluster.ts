/**
 * Implements `design --from`: grows today's cluster by the nodes that `size` says to buy. The files keep their comments
 * and the sequence of their entries.
 */

import { addNodes } from '../../answers/size/add-nodes';
import { proposedOrdersOf } from '../../answers/size/needs';
import { awsOfferFor } from '../../answers/size/prices/aws-prices';
import { listedCosts } from '../../answers/size/prices/machines';
import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { hoursPerMonth } from '../../base/facts/aws';
import { advisedShapes, isCompanion } from '../../base/facts/hardware';
import { podShareOf } from '../../base/facts/pod-share';
import { type Message, message, tr } from '../../base/messages/message';
import type { Result } from '../../base/result';
import type { Steps } from '../../base/steps';
import { checkEdits } from '../../base/text/edit/checked-edits';
import { copyInFlow } from '../../base/text/edit/copy-yaml';
import { parseFile } from '../../base/text/parse';
import { asMap, entries, find } from '../../base/text/tree/walk';
import { analyse } from '../../check/analyse';
import type { Cluster } from '../../input/cluster/cluster';
import { filesOf } from '../../input/cluster/described-in';
import { rankOf } from '../../input/cluster/level-names';
import { unstatedSurvival } from '../../input/cluster/survive-objective';
import type { CatalogueMachine, Plan } from '../../input/formats/plan/plan';
import { followsHardware, statedPrice } from '../../input/formats/plan/plan';
import { type Description, describeCluster } from '../../model/description/describe';
import { domainOf } from '../../model/description/nodes';
import type { DesignNodes } from '../../model/results/design-result';
import type { Need } from '../../model/results/size-result';
import { requestedCompanions } from '../../model/sizing/companions';
import { componentNames, componentOf, instancesOf, roleOf } from '../../model/sizing/components';
import { chooseCluster } from '../../workspace/choose-cluster';
import { changedFiles, type InputFile } from '../../workspace/files';
import { openWorkspace } from '../../workspace/workspace';
import { gracefulSeconds } from '../new/layout';
import { acceptOrRefuse } from './accept';
import { type Accepted, type Attempt, overBudget, type Rejection } from './attempt';
import { designCostsOf } from './bill/bill';
import { costOf, mayRun } from './catalogue';
import { fileNames, hardwareText, priceText } from './files';
import { planLines } from './plan-lines';
import { hasPrices, survivedLevelOf, type Wish, withPlanChanges } from './wish';

const messages = {
  what: tr('More nodes for {path}'),
  errors: tr('{path} has errors. Fix them first: regionwise check {path}'),
  cannotAdd: tr('These files cannot take more nodes'),
  stock: tr('It needs {count} machines of type {machine} in total, but only {available} are available'),
  site: tr('It needs nodes in {zone}, which is not among `sites`'),
  noPrice: tr(
    'The budget cannot be judged: no machine of `catalogue` is like today’s {role}, and `prices` has none for it',
  ),
  alike: tr(
    'New nodes are like today’s, in today’s zones. Other machines were not tried, and no node was removed.',
  ),
  measured: tr('The space on disk follows observed.storeUsed and the growth, not workload.data.'),
  graceful: tr(
    'For TiProxy to move sessions, set graceful-wait-before-shutdown of TiDB to {seconds} or more. The design leaves today’s settings alone.',
  ),
  notShared: tr('--from does not use `sharing`.'),
  droppedKeys: tr('The new plan does not have {keys} of {path}.'),
};

/** The existing cluster, to which nodes are added. */
export interface Today {
  readonly cluster: Cluster;
  readonly plan: Plan | undefined;
  /** The cluster's files except the plan, under the names that they have in the design's folder. */
  readonly files: readonly InputFile[];
  /** The codes of the existing warnings, except those about the plan. */
  readonly knownCodes: ReadonlySet<string>;
}

/** Reads today's cluster. Refuses files that have errors, or that do not describe exactly one cluster. */
export function readToday(inputFiles: readonly InputFile[]): Result<Today> {
  const analysis = analyse(inputFiles, { language: 'en' });
  const chosen = chooseCluster(analysis, undefined);
  if (!chosen.ok) return chosen;
  const cluster = chosen.result;
  const plan = analysis.plans.get(cluster);
  const clusterFiles = analysis.files.filter(
    ({ path, read }) => filesOf(cluster).includes(path) || read.kind === 'sql' || read.rules !== undefined,
  );
  const paths = [...clusterFiles.map(({ path }) => path), plan?.path ?? ''];
  const findings = paths.flatMap((path) => analysis.byFile.get(path) ?? []);
  if (findings.some(({ severity }) => severity === 'error'))
    return { ok: false, problem: message(messages.errors, { path: cluster.path }) };
  const files = clusterFiles.map(({ path, parsed: { text } }) => ({
    path: path === cluster.path ? fileNames.topology : path.replace(/^.*\//, ''),
    text,
  }));
  const codes = findings.flatMap(({ code, severity }) =>
    severity === 'warning' && !code.startsWith('plan/') ? code : [],
  );
  return { ok: true, result: { cluster, plan, files, knownCodes: new Set(codes) } };
}

/** The keys of today's plan that describe the cluster itself, as opposed to requirements. */
const clusterKeys = ['version', 'hardware', 'hosts', 'sites', 'network', 'failures', 'prices'];

/** Returns the wish, completed with the facts about the cluster from today's plan. The wish's own keys win. */
export function wishFor(wish: Wish, { plan }: Today): Wish {
  const inheritedEntries = clusterKeys.flatMap((key) => {
    const value = find(plan?.root, key)?.value;
    return value === undefined || find(wish.plan.root, key) ? [] : [[key, copyInFlow(value)] as const];
  });
  const survive = wish.plan.objectives.survive ?? plan?.objectives.survive;
  return withPlanChanges(wish, {
    ...Object.fromEntries(inheritedEntries),
    'objectives.survive': (survive ?? unstatedSurvival.machines).value,
  });
}

/**
 * Adds the nodes that the wish needs. Rejects the result if it fails a check, needs more machines than are available,
 * uses a zone outside the plan's `sites`, or costs too much.
 */
export function* designGrownCluster(wish: Wish, today: Today): Steps<Attempt> {
  const what = message(messages.what, { path: today.cluster.path });
  const reject = (cause: Rejection['cause'], reason: Message): Attempt => ({
    rejected: [{ cause, what, reason }],
  });
  // Returns today's files plus the new plan. The plan gets `prices`, and loses the keys that only `design` reads.
  const filesWithPrices = (prices: Readonly<Record<string, string | undefined>>) => {
    const lines = planLines(wish.plan.root, {
      ...newCompanionHardware(wish, today.cluster),
      ...prices,
      catalogue: undefined,
      sharing: undefined,
      environment: undefined,
      'objectives.budget': undefined,
      ...(today.cluster.kubernetes === undefined && { sites: undefined }),
    });
    return [...today.files, { path: fileNames.plan, text: `${lines.join('\n')}\n` }];
  };
  const todaysDescription = describeFiles(filesWithPrices({}));
  if (todaysDescription === undefined) return reject('other', message(messages.cannotAdd));
  const orders = proposedOrdersOf(
    todaysDescription,
    wish.options.horizon,
    wish.reserve?.(todaysDescription.demand),
  );
  yield;
  const machines = new Map(
    orders.map((order) => [
      order.component,
      machineLike(wish, order, today.cluster.kubernetes !== undefined),
    ]),
  );
  const prices = [...machines].flatMap(([component, machine]) =>
    machine.price === undefined || followsHardware(wish.plan, roleOf(component))
      ? []
      : [[`prices.${roleOf(component)}`, priceText(machine)] as const],
  );
  const startFiles = filesWithPrices(Object.fromEntries(prices));
  const ordersWithShortage = orders.filter((order) => order.short !== null);
  const edits =
    ordersWithShortage.length === 0
      ? []
      : addNodes(describeFiles(startFiles) ?? todaysDescription, ordersWithShortage, {
          usedAddresses: [],
          newAddresses: 'examples',
        });
  if (edits === undefined) return reject('other', message(messages.cannotAdd));
  const checked = checkEdits(
    edits,
    startFiles.map(({ path, text }) => parseFile(path, text)),
  );
  if (!checked.ok) return reject('other', checked.problem);
  const files = changedFiles(startFiles, checked.result);
  const verdict = yield* acceptOrRefuse(files, wish, today.knownCodes);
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
  const costs = designCostsOf(wish, verdict.cluster, nodes, withoutPrice === undefined);
  const budgetProblem = overBudget(wish, costs.costPerMonth);
  if (budgetProblem !== undefined) return reject('budget', budgetProblem);
  const design = {
    replicas: verdict.cluster.demand.subject.replicas,
    ...costs,
    survives: survivedLevelOf(wish),
    limit: verdict.size.bottleneck,
  } as const;
  const notes = [
    ...(wish.plan.observed.storeUsed === undefined ? [] : [message(messages.measured)]),
    message(messages.alike),
    ...(ordersWithShortage.some(({ component, present }) => component === 'tiproxy' && present === 0)
      ? [message(messages.graceful, { seconds: gracefulSeconds })]
      : []),
    ...(wish.plan.sharing.length === 0 ? [] : [message(messages.notShared)]),
    ...droppedKeysNote(wish, today),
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

function describeFiles(files: readonly InputFile[]): Description | undefined {
  const workspace = openWorkspace(files);
  const chosen = chooseCluster(workspace, undefined);
  return chosen.ok ? describeCluster(chosen.result, workspace.plans.get(chosen.result)) : undefined;
}

/**
 * Returns the cheapest catalogue machine that matches the hardware of today's nodes (`each`). A Pod gets only a part of
 * a machine, so for Pods that part may match instead. Falls back to a machine named `current` with today's hardware.
 */
function machineLike(
  { machines, plan }: Wish,
  { component, each }: Pick<Need, 'component' | 'each'>,
  isPod: boolean,
): CatalogueMachine {
  const role = roleOf(component);
  // Sizes may be rounded, or written in decimal or binary units, so they may differ by a tenth.
  const isNear = (a: number, b: number) => Math.abs(a - b) <= 0.1 * b;
  const isLike = (machine: CatalogueMachine) =>
    machine.cpuCores === each.cores && isNear(machine.memoryBytes, each.memoryBytes);
  const [matchingMachine] = (plan.catalogue.length > 0 || hasPrices({ machines }) ? machines : [])
    .filter(
      (machine) =>
        mayRun(machine, role) &&
        (isLike(machine) || (isPod && isLike(podShareOf(machine)))) &&
        (role === 'tidb' || role === 'pd' || role === 'tiproxy' || isNear(machine.diskBytes, each.diskBytes)),
    )
    .sort((a, b) => costOf(a) - costOf(b));
  const { cores, memoryBytes, diskBytes } = each;
  const stated = statedPrice(plan, role);
  const listPrice = followsHardware(plan, role)
    ? awsOfferFor(role, cores, memoryBytes, [each]).hourly
    : undefined;
  const price = stated?.dimension === 'nodePrice' ? stated.mid : listPrice;
  return (
    matchingMachine ?? {
      name: 'current',
      cpuCores: cores,
      memoryBytes,
      diskBytes,
      ...(price !== undefined && { price }),
    }
  );
}

/**
 * Returns the nodes of the grown cluster by component. Their costs are in points, the relative unit for machines
 * without prices.
 */
function nodesOf(
  { cluster, size }: Accepted,
  todaysDescription: Description,
  machines: ReadonlyMap<Need['component'], CatalogueMachine>,
): DesignNodes[] {
  const points = listedCosts(cluster.demand.subject, (payer) => {
    const machine = payer === 'other' ? undefined : machines.get(payer);
    if (machine === undefined) return 0;
    const { price: _, ...withoutPrice } = machine;
    return costOf(withoutPrice) / hoursPerMonth;
  });
  const zoneKey = cluster.levels.find(isZone) ?? 'zone';
  return size.needs.map(({ component, present, each, count }) => {
    const zones = cluster.nodes.flatMap(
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
function droppedKeysNote({ plan: { root } }: Wish, { plan }: Today): Message[] {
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
