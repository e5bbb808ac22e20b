/**
 * Implements `design --from`: adds the nodes that `size` orders to today's cluster. The files keep their comments and
 * order.
 */

import { addNodes } from '../../answers/size/add-nodes';
import { hoursOfMonth, listedCosts } from '../../answers/size/machines';
import { ordersOf } from '../../answers/size/needs';
import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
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
import { type Description, describeCluster } from '../../model/description/describe';
import { domainOf } from '../../model/description/nodes';
import type { DesignNodes } from '../../model/results/design-result';
import type { Need } from '../../model/results/size-result';
import { askedCompanions } from '../../model/sizing/companions';
import { componentNames, componentOf, instancesOf, roleOf } from '../../model/sizing/components';
import { chooseCluster } from '../../workspace/choose-cluster';
import { changedFiles, type InputFile } from '../../workspace/files';
import { openWorkspace } from '../../workspace/workspace';
import { gracefulSeconds } from '../new/layout';
import { accept } from './accept';
import { type Accepted, type Attempt, overBudget, type Rejection } from './attempt';
import { priced } from './bill/bill';
import { costOf, mayRun } from './catalogue';
import { fileNames, hardwareText, priceText } from './files';
import { planLines } from './plan-lines';
import { changed, hasPrices, levelOf, type Wish } from './wish';

const messages = {
  what: tr('More nodes for {path}'),
  errors: tr('{path} has errors. Fix them first: regionwise check {path}'),
  cannotAdd: tr('These files cannot take more nodes'),
  stock: tr('It takes {count} machines {machine} in all, and {available} are available'),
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
  notTaken: tr('The new plan does not have {keys} of {path}.'),
};

export interface Today {
  readonly cluster: Cluster;
  readonly plan: Plan | undefined;
  /** The cluster's files except the plan, renamed as in the design. */
  readonly files: readonly InputFile[];
  /** The codes of the existing warnings, except those about the plan. */
  readonly knownCodes: ReadonlySet<string>;
}

/** Reads today's cluster. Refuses files that have errors, or that do not describe exactly one cluster. */
export function readToday(given: readonly InputFile[]): Result<Today> {
  const analysis = analyse(given, { language: 'en' });
  const chosen = chooseCluster(analysis, undefined);
  if (!chosen.ok) return chosen;
  const cluster = chosen.result;
  const plan = analysis.plans.get(cluster);
  const own = analysis.files.filter(
    ({ path, read }) => filesOf(cluster).includes(path) || read.kind === 'sql' || read.rules !== undefined,
  );
  const paths = [...own.map(({ path }) => path), plan?.path ?? ''];
  const findings = paths.flatMap((path) => analysis.byFile.get(path) ?? []);
  if (findings.some(({ severity }) => severity === 'error'))
    return { ok: false, problem: message(messages.errors, { path: cluster.path }) };
  const files = own.map(({ path, parsed: { text } }) => ({
    path: path === cluster.path ? fileNames.topology : path.replace(/^.*\//, ''),
    text,
  }));
  const codes = findings.flatMap(({ code, severity }) =>
    severity === 'warning' && !code.startsWith('plan/') ? code : [],
  );
  return { ok: true, result: { cluster, plan, files, knownCodes: new Set(codes) } };
}

/** The keys of today's plan that describe the cluster itself, as opposed to requirements. */
const described = ['version', 'hardware', 'hosts', 'sites', 'network', 'failures', 'prices'];

/** Returns the wish, completed with the facts about the cluster from today's plan. The wish's own keys win. */
export function wishFor(wish: Wish, { plan }: Today): Wish {
  const taken = described.flatMap((key) => {
    const value = find(plan?.root, key)?.value;
    return value === undefined || find(wish.plan.root, key) ? [] : [[key, copyInFlow(value)] as const];
  });
  const survive = wish.plan.objectives.survive ?? plan?.objectives.survive;
  return changed(wish, {
    ...Object.fromEntries(taken),
    'objectives.survive': (survive ?? unstatedSurvival.machines).value,
  });
}

export function* designGrownCluster(wish: Wish, today: Today): Steps<Attempt> {
  const what = message(messages.what, { path: today.cluster.path });
  const reject = (cause: Rejection['cause'], reason: Message): Attempt => ({
    rejected: [{ cause, what, reason }],
  });
  const filesWith = (prices: Readonly<Record<string, string | undefined>>) => {
    const lines = planLines(wish.plan.root, {
      ...firstHardware(wish, today.cluster),
      ...prices,
      catalogue: undefined,
      sharing: undefined,
      environment: undefined,
      'objectives.budget': undefined,
      ...(today.cluster.kubernetes === undefined && { sites: undefined }),
    });
    return [...today.files, { path: fileNames.plan, text: `${lines.join('\n')}\n` }];
  };
  const before = describeFiles(filesWith({}));
  if (before === undefined) return reject('other', message(messages.cannotAdd));
  const orders = ordersOf(before, wish.options.horizon, wish.reserve?.(before.demand));
  yield;
  const machines = new Map(
    orders.map((order) => [
      order.component,
      machineLike(wish, order, today.cluster.kubernetes !== undefined),
    ]),
  );
  const prices = [...machines].flatMap(([component, machine]) =>
    machine.price === undefined ? [] : [[`prices.${roleOf(component)}`, priceText(machine)] as const],
  );
  const start = filesWith(Object.fromEntries(prices));
  const short = orders.filter((order) => order.short !== null);
  const edits = short.length === 0 ? [] : addNodes(describeFiles(start) ?? before, short);
  if (edits === undefined) return reject('other', message(messages.cannotAdd));
  const checked = checkEdits(
    edits,
    start.map(({ path, text }) => parseFile(path, text)),
  );
  if (!checked.ok) return reject('other', checked.problem);
  const files = changedFiles(start, checked.result);
  const verdict = yield* accept(files, wish, today.knownCodes);
  if ('cause' in verdict)
    return reject(verdict.cause === 'machine' ? 'other' : verdict.cause, verdict.reason);
  // As in `size`, a companion without a price is left out of the cost, unless more of its nodes must be bought.
  const unpriced = orders.find(
    ({ component, short: lack }) =>
      machines.get(component)?.price === undefined && (!isCompanion(component) || lack !== null),
  )?.component;
  const nodes = nodesOf(verdict, before, machines);
  for (const machine of new Set(machines.values())) {
    const own = nodes.filter(({ component }) => machines.get(component) === machine);
    const count = sum(own.map((one) => one.count));
    const { name, available = count } = machine;
    if (count > available && own.some(({ added }) => added > 0))
      return reject('stock', message(messages.stock, { count, machine: name, available }));
  }
  const zones = wish.plan.sites.map(({ zone }) => zone.toLowerCase());
  const zone = short
    .flatMap(({ add }) => add.flatMap(({ labels }) => Object.entries(labels)))
    .find(([key, value]) => isZone(key) && zones.length > 0 && !zones.includes(value.toLowerCase()))?.[1];
  if (zone !== undefined) return reject('other', message(messages.site, { zone }));
  if (unpriced !== undefined && wish.plan.objectives.budget !== undefined)
    return reject('other', message(messages.noPrice, { role: componentNames[unpriced] }));
  const costs = priced(wish, verdict.cluster, nodes, unpriced === undefined);
  const over = overBudget(wish, costs.costPerMonth);
  if (over !== undefined) return reject('budget', over);
  const design = {
    replicas: verdict.cluster.demand.subject.replicas,
    ...costs,
    survives: levelOf(wish),
    limit: verdict.size.bottleneck,
    simulated: verdict.simulated,
  } as const;
  const notes = [
    ...(wish.plan.observed.storeUsed === undefined ? [] : [message(messages.measured)]),
    message(messages.alike),
    ...(short.some(({ component, present }) => component === 'tiproxy' && present === 0)
      ? [message(messages.graceful, { seconds: gracefulSeconds })]
      : []),
    ...(wish.plan.sharing.length === 0 ? [] : [message(messages.notShared)]),
    ...notTaken(wish, today),
  ];
  return { found: { ...verdict, design, notes }, rejected: [] };
}

/**
 * Returns `hardware` entries for the requested companions that no file describes yet: the cheapest machine with the
 * advised cores.
 */
function firstHardware({ plan, machines }: Wish, cluster: Cluster): Record<string, string> {
  const missing = askedCompanions(plan).filter(
    (role) => instancesOf(cluster, role).length === 0 && !plan.hardware.has(role),
  );
  return Object.fromEntries(
    missing.flatMap((role) => {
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
 * Returns the cheapest catalogue machine that matches today's nodes, or a Node that fits today's Pods. Falls back to
 * a machine named `current` with today's hardware.
 */
function machineLike(
  { machines, plan }: Wish,
  { component, each }: Pick<Need, 'component' | 'each'>,
  isPod: boolean,
): CatalogueMachine {
  const role = roleOf(component);
  // Sizes are written in decimal or binary units, and rounded.
  const isNear = (a: number, b: number) => Math.abs(a - b) <= 0.1 * b;
  const isLike = (one: CatalogueMachine) =>
    one.cpuCores === each.cores && isNear(one.memoryBytes, each.memoryBytes);
  const [listed] = (plan.catalogue.length > 0 || hasPrices({ machines }) ? machines : [])
    .filter(
      (one) =>
        mayRun(one, role) &&
        (isLike(one) || (isPod && isLike(podShareOf(one)))) &&
        (role === 'tidb' || role === 'pd' || role === 'tiproxy' || isNear(one.diskBytes, each.diskBytes)),
    )
    .sort((a, b) => costOf(a) - costOf(b));
  const price = (plan.prices.nodes.get(role) ?? plan.prices.nodes.get('node'))?.value.mid;
  const { cores, memoryBytes, diskBytes } = each;
  return (
    listed ?? {
      name: 'current',
      cpuCores: cores,
      memoryBytes,
      diskBytes,
      ...(price !== undefined && { price }),
    }
  );
}

/** Returns the nodes with their costs in points. */
function nodesOf(
  { cluster, size }: Accepted,
  before: Description,
  machines: ReadonlyMap<Need['component'], CatalogueMachine>,
): DesignNodes[] {
  const points = listedCosts(cluster.demand.subject, (payer) => {
    const machine = payer === 'other' ? undefined : machines.get(payer);
    if (machine === undefined) return 0;
    const { price: _, ...unpriced } = machine;
    return costOf(unpriced) / hoursOfMonth;
  });
  const zoneKey = cluster.levels.find(isZone) ?? 'zone';
  return size.needs.map(({ component, present, each }) => {
    const zones = cluster.nodes.flatMap(
      (node) => (componentOf(node) === component && domainOf(node, zoneKey)) || [],
    );
    return {
      component,
      machine: machines.get(component)?.name ?? 'current',
      each,
      count: present,
      added: present - instancesOf(before.demand.subject.cluster, component).length,
      byZone: Object.fromEntries(
        [...groupBy(zones, (zone) => zone)].map(([zone, own]) => [zone, own.length]),
      ),
      costPerMonth: points?.get(component) ?? 0,
    };
  });
}

function isZone(level: string): boolean {
  return rankOf(level) === rankOf('zone');
}

/** Returns a note that lists the keys of today's plan that the wish lacks. */
function notTaken({ plan: { root } }: Wish, { plan }: Today): Message[] {
  const keys = (plan?.root === undefined ? [] : entries(plan.root)).flatMap(
    ({ key: { text: name }, value }) => {
      const inner = asMap(value);
      const own = find(root, name);
      if (own === undefined) return [name];
      if (inner === undefined || (name !== 'workload' && name !== 'objectives')) return [];
      return entries(inner).flatMap(({ key }) =>
        find(asMap(own.value), key.text) ? [] : `${name}.${key.text}`,
      );
    },
  );
  return plan === undefined || keys.length === 0
    ? []
    : [message(messages.notTaken, { keys: keys.join(', '), path: plan.path })];
}
