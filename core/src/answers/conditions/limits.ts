/**
 * Judges whether the plan's load exceeds a limit of the cluster, such as disk speed, TiDB's CPU or the network. The
 * commands `size`, `design` and `simulate --writes` share these conditions.
 */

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
  smallTikv: {
    ...tr('TiKV has less than the {cores} cores and {memory} that even a test needs'),
    short: tr('The machines of TiKV are too small'),
  },
};

type WorkFilter = (work: Pick<Work, 'component' | 'resource'>) => boolean;

/** The limits that the capacity model computes, by the name of their condition. Each selects the work that it applies to. */
const limits = {
  'disk-speed': ({ component, resource }) =>
    component === 'tikv' && (resource === 'iops' || resource === 'disk-bandwidth'),
  'tidb-cpu': ({ component, resource }) => component === 'tidb' && resource === 'cpu',
  network: ({ resource }) => resource === 'network',
  'pd-load': ({ component, resource }) =>
    component === 'pd' && (resource === 'cpu' || resource === 'timestamps'),
} satisfies Record<string, WorkFilter>;

/**
 * Returns one condition for each limit that the plan puts a load on, with all nodes up, for the next `months`. A
 * condition fails if the load exceeds the full capacity today. It warns if the load exceeds the part that may be
 * used, now or later. Disks of unknown speed are judged only for `speedMonths`, after which stores are added.
 */
export function limitChecks(cluster: Description, months: number, speedMonths = months): Check[] {
  if (cluster.demand.subject.plan === undefined) return [];
  const checkOf = (what: keyof typeof limits) => modelledLimitCheck(cluster, what, limits[what], months);
  return [
    hotRegionCheck(cluster, months),
    worseOf(checkOf('disk-speed'), unknownSpeedCheck(cluster, speedMonths)),
    checkOf('tidb-cpu'),
    checkOf('network'),
    checkOf('pd-load'),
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

/**
 * Returns the condition for the entry of `limits` that is named `what`, or undefined if the plan puts no load on it.
 */
function modelledLimitCheck(
  cluster: Description,
  what: string,
  isOfLimit: WorkFilter,
  months: number,
): Check | undefined {
  const { demand } = cluster;
  if (!demand.works.some(isOfLimit)) return undefined;
  // Reduce the demand to the resources of this limit. Keep all components, because they can share machines. Keep disk
  // space too, because it decides where the copies are.
  const resources = new Set([
    'disk-space',
    ...demand.works.filter(isOfLimit).map(({ resource }) => resource),
  ]);
  const reducedDemand = { ...demand, works: demand.works.filter(({ resource }) => resources.has(resource)) };
  const worstExcessIn = (month: number) =>
    usagesAllUp(placedFleetOf(cluster), reducedDemand, { month, end: 'mid' })
      .filter((usage) => isOfLimit(usage) && isBeyond(usage.use, usage.limit))
      .sort((a, b) => b.use - a.use)[0];
  // Find the first month in which the limit is exceeded.
  const month = fewest((candidateMonth) => worstExcessIn(candidateMonth) !== undefined, months, months);
  const usage = month === undefined ? undefined : worstExcessIn(month);
  if (month === undefined || usage === undefined) return { what };
  const limitTrouble = troubleOf(usage, month);
  const role = roleOf(usage.component);
  // The result is certain unless the capacity is a guess for a machine whose cores are unknown. In that case the
  // status is `unknown`, and `rests` names the key of the plan that would settle it.
  if (!usage.isAssumed || demand.subject.shapes[role].cpuCores !== undefined)
    return { what, trouble: limitTrouble };
  const rests = [{ sources: [`hardware.${role}.cpu`] }];
  return { what, trouble: { ...limitTrouble, status: 'unknown' }, rests };
}

/**
 * Returns the trouble for an exceeded limit: the reason why its condition is not `ok`. The trouble with the highest
 * weight gives the headline. This weight is low, so that the advice to add nodes wins.
 */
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

/**
 * Warns about machines below the documented minimum. A plan with `survive: nothing` describes a test cluster, which
 * is exempt.
 */
function machinesCheck({ demand: { subject } }: Description): Check | undefined {
  const { cluster, shapes, plan } = subject;
  const isHardwareKnown = [shapes.tikv, shapes.tiflash].some(
    (one) => (one.cpuCores ?? one.memoryBytes) !== undefined,
  );
  if (!isHardwareKnown || plan?.objectives.survive?.unit === 'nothing') return undefined;
  const belowMinimumMessage = (template: Template, { cpuCores, memoryBytes }: Omit<NodeShape, 'diskBytes'>) =>
    message(template, { cores: cpuCores, memory: printBytes(memoryBytes) });
  const warning = smallStoresOf(cluster)[0]?.isBelowTestMinimum
    ? belowMinimumMessage(messages.smallTikv, testShapes.tikv)
    : smallTiflashOf(cluster).length > 0 && belowMinimumMessage(messages.smallTiflash, leastTiflash);
  return {
    what: 'least-machines',
    trouble: warning ? { ...trouble('warning', warning), weight: -2 } : undefined,
  };
}
