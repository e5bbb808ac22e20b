/** Judges a cluster's limits under the plan's load. `size`, `design` and `simulate --writes` share these conditions. */

import { fewest } from '../../base/collections/fewest';
import { type NodeShape, testShapes } from '../../base/facts/hardware';
import { message, type Template, tr } from '../../base/messages/message';
import { printBytes, printShare } from '../../base/units/print';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { usagesAllUp } from '../../model/capacity/judge';
import { leastTiflash, smallStoresOf, smallTiflashOf } from '../../model/capacity/limit/small-stores';
import { isBeyond, type Usage } from '../../model/capacity/usage';
import type { Description } from '../../model/description/describe';
import { resourceNames } from '../../model/results/resource';
import { type Check, type Trouble, trouble } from '../../model/results/verdict';
import { componentNames, roleOf } from '../../model/sizing/components';
import type { Work } from '../../model/sizing/work';
import { unknownSpeedCheck } from './disk-speed';
import { hotRegionCheck } from './hot-region';

const messages = {
  now: tr('{name} needs {use} of its {resource}'),
  later: tr('{name} is limited by {resource} from month {month}'),
  smallTiflash: {
    ...tr('TiFlash has less than the {cores} cores and {memory} that are documented as its least'),
    short: tr('The machines of TiFlash are too small'),
  },
  small: {
    ...tr('TiKV has less than the {cores} cores and {memory} that even a test needs'),
    short: tr('The machines of TiKV are too small'),
  },
};

type Limit = (work: Pick<Work, 'component' | 'resource'>) => boolean;

/** The limits that the capacity model computes, by the name of their condition. */
const limits = {
  'disk-speed': ({ component, resource }) =>
    component === 'tikv' && (resource === 'iops' || resource === 'disk-bandwidth'),
  'tidb-cpu': ({ component, resource }) => component === 'tidb' && resource === 'cpu',
  network: ({ resource }) => resource === 'network',
  'pd-load': ({ component, resource }) =>
    component === 'pd' && (resource === 'cpu' || resource === 'timestamps'),
} satisfies Record<string, Limit>;

/**
 * Returns one condition for each limit that the plan puts a load on, with all nodes up, over `months`. A limit fails
 * if it is exceeded today, and warns if its reserve is used. `speedMonths` is the number of months until stores are
 * added.
 */
export function limitChecks(cluster: Description, months: number, speedMonths = months): Check[] {
  if (cluster.demand.subject.plan === undefined) return [];
  const counted = (what: keyof typeof limits) => countedCheck(cluster, what, limits[what], months);
  return [
    hotRegionCheck(cluster, months),
    worseOf(counted('disk-speed'), unknownSpeedCheck(cluster, speedMonths)),
    counted('tidb-cpu'),
    counted('network'),
    counted('pd-load'),
    machinesCheck(cluster),
  ].filter((check) => check !== undefined);
}

/** Merges the conditions for known and unknown disk speeds, because a plan may give only one of a disk's two speeds. */
function worseOf(known: Check | undefined, unknown: Check | undefined): Check | undefined {
  if (known === undefined || unknown === undefined) return known ?? unknown;
  return {
    ...unknown,
    trouble: known.trouble?.status === 'failed' ? known.trouble : (unknown.trouble ?? known.trouble),
  };
}

function countedCheck(cluster: Description, what: string, isOwn: Limit, months: number): Check | undefined {
  const { demand } = cluster;
  if (!demand.works.some(isOwn)) return undefined;
  // Keep the other components' use of these resources, since they share machines, and disk space, which places
  // copies.
  const resources = new Set(['disk-space', ...demand.works.filter(isOwn).map(({ resource }) => resource)]);
  const own = { ...demand, works: demand.works.filter(({ resource }) => resources.has(resource)) };
  const beyondIn = (month: number) =>
    usagesAllUp(placedFleetOf(cluster), own, { month, end: 'mid' })
      .filter((usage) => isOwn(usage) && isBeyond(usage.use, usage.limit))
      .sort((a, b) => b.use - a.use)[0];
  const month = fewest((tried) => beyondIn(tried) !== undefined, months, months);
  const usage = month === undefined ? undefined : beyondIn(month);
  if (month === undefined || usage === undefined) return { what };
  const found = troubleOf(usage, month);
  const role = roleOf(usage.component);
  if (!usage.isAssumed || demand.subject.shapes[role].cpuCores !== undefined) return { what, trouble: found };
  const rests = [{ sources: [`hardware.${role}.cpu`] }];
  return { what, trouble: { ...found, status: 'unknown' }, rests };
}

/** Returns the trouble for an exceeded limit. Its weight is low, since an order for nodes makes a more useful headline. */
function troubleOf({ component, resource, use }: Usage, month: number): Trouble {
  const args = {
    name: componentNames[component],
    resource: message(resourceNames[resource]),
    use: printShare(use),
    month,
  };
  return {
    status: month === 0 && isBeyond(use, 1) ? 'failed' : 'warning',
    headlines: [message(month === 0 ? messages.now : messages.later, args)],
    weight: -2,
    amount: use,
  };
}

/** Warns about machines below the documented minimum. A plan that must survive nothing is a test, and is exempt. */
function machinesCheck({ demand: { subject } }: Description): Check | undefined {
  const { cluster, shapes, plan } = subject;
  const isKnown = [shapes.tikv, shapes.tiflash].some(
    (one) => (one.cpuCores ?? one.memoryBytes) !== undefined,
  );
  if (!isKnown || plan?.objectives.survive?.unit === 'nothing') return undefined;
  const below = (template: Template, { cpuCores, memoryBytes }: Omit<NodeShape, 'diskBytes'>) =>
    message(template, { cores: cpuCores, memory: printBytes(memoryBytes) });
  const small = smallStoresOf(cluster)[0]?.isBelowTests
    ? below(messages.small, testShapes.tikv)
    : smallTiflashOf(cluster).length > 0 && below(messages.smallTiflash, leastTiflash);
  return {
    what: 'least-machines',
    trouble: small ? { ...trouble('warning', small), weight: -2 } : undefined,
  };
}
