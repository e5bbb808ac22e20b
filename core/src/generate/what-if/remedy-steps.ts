/**
 * Lists the steps from which remedies are made. Each step is a set of edits of a proposal, a changed copy of a cluster's
 * files. The steps are only candidates: `commands/what-if/remedies.ts` applies them and judges the result.
 */

import { settingsSentence, smallestSizes } from '../../answers/size/memory/advice';
import { poolShortageOf } from '../../answers/size/memory/pools';
import type { Order } from '../../answers/size/order';
import { newLocationsText } from '../../answers/size/order';
import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import type { SizedRole } from '../../base/facts/hardware';
import { roleName } from '../../base/facts/roles';
import { atLeast, survivalPreferencesSince } from '../../base/facts/versions';
import type { Language, Wording } from '../../base/messages/message';
import { message, tr } from '../../base/messages/message';
import { listOf, paragraph } from '../../base/messages/punctuation';
import { replaceScalar } from '../../base/text/edit/edit';
import { parseKubernetesQuantity } from '../../base/units/bytes';
import { printNumber, printShare } from '../../base/units/print';
import { setReplication } from '../../edits/set-replication';
import { divisionsOf } from '../../model/budgets/memory/divided';
import { describeCluster } from '../../model/description/describe';
import { domainOf } from '../../model/description/nodes';
import { levelWord } from '../../model/results/names';
import { componentNames, countedName, machineOf } from '../../model/sizing/components';
import { textOf } from '../../model/sizing/memory/size-keys';
import { preferencesClause } from '../../rules/policies/isolation-lost';
import { writeSizes } from '../../rules/resources/memory/write-sizes';
import type { Proposal } from '../../workspace/proposal/proposal';
import type { ControlEdits } from './control-definition';
import { controlFor } from './control-for';
import { largerTypeSteps } from './larger-types';
import { scaleQuantity } from './limits';
import { noSpareEdits } from './no-spare';
import { orderEdits } from './nodes';
import { ownedByTiUP } from './refusals';
import type { RemedyStep } from './remedy-step';
import { sizeYaml } from './sizes';

const titles = {
  add: tr('add {nodes}'),
  some: tr('{more} {name}'),
  disk: tr('grow the {count} {name} disks to {size}'),
  oneDisk: tr('grow the disk of {name} to {size}'),
  memory: tr('give each {name} {size} of memory'),
  cpu: tr('give each {name} {size} cores'),
  isolation: tr('set isolation-level to {value}'),
  preferences: tr('add {clause} to the policy {names}'),
  caches: tr('shrink TiKV’s caches'),
  limits: tr('cap the memory of {names}'),
  pools: tr('shrink the connection pools to {count} connections in all'),
  replace: tr('do without automatic repair'),
};

const drawbacks = {
  stores: tr('PD then moves about {share} of the data to the new stores.'),
  restart: tr('Each {name} must restart.'),
  isolation: tr('A lost {level} is not rebuilt, so the data lacks a replica until it is back.'),
  preferences: tr('PD moves the replicas that are too close together.'),
  caches: tr('The drawback is that more reads go to the disks, and large queries have less memory.'),
  onlyCaches: tr('The drawback is that more reads go to the disks.'),
  onlyLimits: tr('The drawback is that large queries have less memory.'),
  pools: tr('Requests wait in the application while all connections are busy.'),
  replace: tr('You then replace a lost machine yourself. Until you do, a second failure can stop service.'),
};

const placings = {
  inEach: tr('Put {count} new TiKV in each {level}.'),
  listed: tr('Place the new TiKV as follows: {places}.'),
  labelled: tr('Give the new TiKV the label {label}.'),
};

/** Says where the new stores go. It is empty if the order names no places. */
function placingOf({ cluster, plan }: Proposal, order: Order): Wording {
  const places = newLocationsText(order);
  if (places === '') return '';
  const labels = order.add.flatMap((one) => Object.entries(one.labels));
  // A label such as `disk=ssd` names no place to put a node in.
  const [label, otherLabel] = new Set(labels.map((entry) => entry.join('=')));
  if (label !== undefined && otherLabel === undefined && !label.includes('zone='))
    return message(placings.labelled, { label });
  const [level = '', otherLevel] = new Set(labels.map(([key]) => key));
  const stores = describeCluster(cluster, plan).nodes.filter(({ role }) => role === 'tikv');
  const added = [...new Set(stores.map((store) => domainOf(store, level)))].map((domain) =>
    sum(order.add.map((one) => (one.labels[level] === domain ? one.count : 0))),
  );
  const [count = 0, otherCount] = new Set(added);
  const isEven = otherCount === undefined && sum(added) === sum(order.add.map((one) => one.count));
  return isEven && otherLevel === undefined && added.length > 1
    ? message(placings.inEach, { count, level: levelWord(level) })
    : message(placings.listed, { places });
}

/** Returns the step that adds the nodes of these orders, or undefined if the files cannot take them. */
export function orderStep(proposal: Proposal, orders: readonly Order[]): RemedyStep | undefined {
  const edits = orderEdits(proposal, orders);
  const nodes = orders.map(({ component, count, present }) =>
    message(titles.some, { more: count.mid - present, name: countedName(component, count.mid - present) }),
  );
  const tikv = orders.find(({ component }) => component === 'tikv');
  return (
    edits && {
      title: message(titles.add, { nodes: listOf(nodes) }),
      addsNodes: true,
      drawback:
        tikv &&
        paragraph([
          placingOf(proposal, tikv),
          message(drawbacks.stores, { share: printShare(1 - tikv.present / tikv.count.mid, 'rough') }),
        ]),
      changes: orders.map(({ component, count }) => ({ key: component, value: count.mid })),
      edits,
    }
  );
}

/** The step that gives up the room for a repair. */
export const replaceStep: RemedyStep = {
  title: message(titles.replace),
  drawback: message(drawbacks.replace),
  givesUpSafety: true,
  changes: [{ key: 'objectives.repair', value: 'replace' }],
  edits: { entries: [{ path: ['objectives', 'repair'], yaml: 'replace' }] },
};

/**
 * Returns the step that keeps PD from rebuilding a lost zone in the other zones, which then need no room for it. That
 * applies only if each zone has exactly one copy, and if PD takes its settings from the topology.
 */
export function isolationStep(proposal: Proposal, language: Language): RemedyStep | undefined {
  const { cluster, plan } = proposal;
  const { survivalDomains, replicas } = describeCluster(cluster, plan).demand.subject;
  const { level, domains } = survivalDomains.domains;
  if (
    level === undefined ||
    !survivalDomains.mustSurviveDomain ||
    domains.length !== replicas ||
    ownedByTiUP(cluster)
  )
    return undefined;
  if (cluster.replication.isolationLevel.value === level) return undefined;
  return {
    title: message(titles.isolation, { value: level }),
    drawback: message(drawbacks.isolation, { level: levelWord(level) }),
    givesUpSafety: true,
    changes: [{ key: 'replication.isolation-level', value: level }],
    edits: { edits: setReplication(cluster, 'isolation-level', level) },
    laterEdits: [(edited) => noSpareEdits(proposal, edited, language)],
  };
}

/** Returns the step that makes each policy without `SURVIVAL_PREFERENCES` spread its copies by PD's location labels. */
export function preferencesStep({ cluster }: Proposal): RemedyStep | undefined {
  const labels = cluster.replication.locationLabels.value;
  const policies = cluster.placement?.policies.filter(
    ({ survivalPreferences }) => survivalPreferences.length === 0,
  );
  const clauses = policies?.map((policy) => preferencesClause(policy, labels)) ?? [];
  const [first] = clauses;
  if (!policies || !first || labels.length === 0 || !atLeast(cluster.version.value, survivalPreferencesSince))
    return undefined;
  return {
    title: message(titles.preferences, {
      clause: first.text,
      names: listOf(policies.map(({ name }) => name)),
    }),
    drawback: message(drawbacks.preferences),
    changes: [{ key: 'SURVIVAL_PREFERENCES', value: `[${labels.join(', ')}]` }],
    edits: { edits: clauses.map(({ edit }) => edit) },
  };
}

/** Returns the step that fits the settings to the memory, with the sizes of the quick fix of `check`. */
export function cacheStep({ cluster, plan }: Proposal): RemedyStep | undefined {
  const sizes = [...divisionsOf(describeCluster(cluster, plan)).values()].flatMap(
    (division) => division.sizes,
  );
  if (sizes.length === 0) return undefined;
  const ofTikv = sizes.filter(({ instance }) => instance.role === 'tikv').length;
  const drawback = ofTikv === sizes.length ? drawbacks.onlyCaches : drawbacks.caches;
  const capped = new Set(sizes.flatMap(({ instance: { role } }) => (role === 'tikv' ? [] : roleName(role))));
  return {
    title: listOf([
      ...(ofTikv > 0 ? [message(titles.caches)] : []),
      ...(capped.size > 0 ? [message(titles.limits, { names: listOf([...capped]) })] : []),
    ]),
    fitsMemory: true,
    settings: settingsSentence(cluster, sizes),
    drawback: message(ofTikv === 0 ? drawbacks.onlyLimits : drawback),
    changes: smallestSizes(sizes).map((size) => ({
      key: size.key,
      value: textOf(size),
      role: size.instance.role,
    })),
    edits: { edits: writeSizes(cluster, sizes) },
  };
}

/** Returns the step that shrinks the connection pools until they fit into TiDB's memory in `month`. */
export function poolStep({ cluster, plan }: Proposal, month: number): RemedyStep | undefined {
  const share = poolShortageOf(describeCluster(cluster, plan), month)?.fittingShare ?? 0;
  const most = share * (plan?.workload.connections?.value.mid ?? 0);
  if (most < 10) return undefined;
  const step = 10 ** (Math.floor(Math.log10(most)) - 1);
  const count = Math.floor(most / step) * step;
  return {
    title: message(titles.pools, { count: printNumber(count) }),
    drawback: message(drawbacks.pools),
    changes: [{ key: 'workload.connections', value: count }],
    edits: { entries: [{ path: ['workload', 'connections'], yaml: `${count}` }] },
  };
}

export type Upgrade = 'disk' | 'memory' | 'cpu';

/** The sizes to which a node can grow. The largest are TiKV's documented limit of a disk, and TiDB Cloud's largest nodes. */
const largerSizes: Readonly<Record<Upgrade, readonly number[]>> = {
  disk: [200e9, 500e9, 1e12, 1.5e12, 2e12, 3e12, 4e12],
  memory: [16, 32, 48, 64, 128, 256].map((gib) => gib * 2 ** 30),
  cpu: [8, 16, 32],
};

const binaryDiskSizes = [256, 512, 1024, 1536, 2048, 3072, 4096].map((gib) => gib * 2 ** 30);

/** The further sizes of a Pod. It can request any size, and its Node may be smaller than the smallest machine above. */
const smallPodSizes: typeof largerSizes = {
  disk: [10, 20, 30, 50, 100, 150].map((gib) => gib * 2 ** 30),
  memory: [1, 2, 3, 4, 6, 8, 12].map((gib) => gib * 2 ** 30),
  cpu: [2, 4],
};

/** Returns the steps that give all nodes of a role more of one resource, the smallest first. */
export function upgradeSteps(
  proposal: Proposal,
  role: SizedRole,
  resource: Upgrade,
): (() => RemedyStep | undefined)[] {
  const ofType =
    resource === 'disk'
      ? undefined
      : largerTypeSteps(proposal, role, resource, Math.max(...largerSizes[resource]));
  if (ofType !== undefined) return ofType;
  const shape = describeCluster(proposal.cluster, proposal.plan).demand.subject.shapes[role];
  const control = role === 'tikv' && resource !== 'cpu' ? controlFor(proposal, resource) : undefined;
  const { count, diskBytes, memoryBytes, cpuCores } = shape;
  // A control starts at the largest present size, so no node shrinks.
  const stated = { disk: diskBytes, memory: memoryBytes, cpu: cpuCores }[resource];
  const present = stated && (control?.defaultValue ?? stated);
  if (present === undefined || control?.refusal !== undefined) return [];
  const print = (size: number) => (resource === 'cpu' ? printNumber(size) : sizeYaml(size));
  const sizes = [
    ...(proposal.cluster.kubernetes ? smallPodSizes[resource] : []),
    ...(resource === 'disk' && present % 2 ** 30 === 0 ? binaryDiskSizes : largerSizes[resource]),
  ];
  // Nobody replaces hardware for a few percent more.
  return sizes
    .filter((size) => size > 1.1 * present)
    .map((size) => () => {
      const written = control?.write?.(size);
      const edits = written
        ? written.ok
          ? written.result
          : undefined
        : roleEdits(proposal, role, resource, size / present, print(size));
      const args = { name: componentNames[role], count, old: print(present), size: print(size) };
      return (
        edits && {
          title: message(resource === 'disk' && count === 1 ? titles.oneDisk : titles[resource], args),
          drawback: resource === 'disk' ? undefined : message(drawbacks.restart, args),
          changes: [{ key: `hardware.${role}.${resource}`, value: resource === 'cpu' ? size : print(size) }],
          edits,
        }
      );
    });
}

/**
 * Returns the edits that multiply the cores, the memory or the disk of a role. `yaml` is the new size. Returns undefined
 * if the role shares machines, or if its machines have sizes of their own.
 */
function roleEdits(
  { cluster, plan }: Proposal,
  role: SizedRole,
  resource: Upgrade,
  factor: number,
  yaml: string,
): ControlEdits | undefined {
  if (cluster.kubernetes !== undefined) {
    if (resource === 'disk') return undefined;
    const sizes = cluster.kubernetes.podSets.flatMap(({ container, ...set }) =>
      set.role === role ? [container.limits[resource] ?? [], container.requests[resource] ?? []].flat() : [],
    );
    const edits = [...new Set(sizes)].flatMap((size) =>
      resource === 'memory'
        ? scaleQuantity(size, factor)
        : replaceScalar(
            size,
            `${Math.round((parseKubernetesQuantity(size.text) ?? 0) * factor * 1000) / 1000}`,
          ),
    );
    return edits.length === 0 ? undefined : { edits };
  }
  const machines = [...groupBy(cluster.instances, machineOf)].filter(([, instances]) =>
    instances.some((one) => one.role === role),
  );
  const areAlone = machines.every(([machine, [first, second]]) => {
    const own = plan?.hosts.get(machine);
    const { origin } =
      (resource === 'cpu' ? first.resources.cpuCores : first.resources[`${resource}Bytes`]) ?? {};
    return (
      second === undefined && origin === 'plan' && (own?.cpu ?? own?.memory ?? own?.disks[0]) === undefined
    );
  });
  return areAlone ? { entries: [{ path: ['hardware', role, resource], yaml }] } : undefined;
}
