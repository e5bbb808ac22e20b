/**
 * Judges whether the plan's load exceeds a limit of the cluster, such as disk speed, TiDB's CPU or the network. The
 * commands `size`, `design` and `simulate --writes` share these conditions.
 */

import { type Message, message, tr } from '../../base/messages/message';
import { printBytes, printShare } from '../../base/units/print';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { usagesAllUp } from '../../model/capacity/judge';
import { leastShapes, rolesWithMinimum, smallNodesOf } from '../../model/capacity/limit/small-stores';
import { isBeyond, type Usage } from '../../model/capacity/usage';
import type { Description } from '../../model/description/describe';
import { resourceNames } from '../../model/results/resource';
import { type Check, type Trouble, trouble } from '../../model/results/verdict';
import { componentNames, roleOf } from '../../model/sizing/components';
import { deadlineText, firstTimeOf } from '../../model/sizing/forecast/deadline';
import type { Work } from '../../model/sizing/work';
import { busyLinkCheck } from './busy-link';
import { unknownSpeedCheck } from './disk-speed';
import { judgedByStanding } from './guesses';
import { hotRegionCheck } from './hot-region';

const messages = {
  now: tr('{name} needs {use} of its {resource}'),
  later: tr('{name} is limited by {resource} from {when}'),
  small: {
    ...tr('{name} is too small. Even for tests, {cores} cores and {memory} are recommended'),
    short: tr('The machines of {name} are too small'),
  },
};

type WorkFilter = (work: Pick<Work, 'component' | 'resource'>) => boolean;

/** The limits that the capacity model computes. Each has a filter that selects the relevant component and resources. */
const limits = {
  'disk-speed': ({ component, resource }) =>
    component === 'tikv' && (resource === 'iops' || resource === 'disk-bandwidth'),
  'tidb-cpu': ({ component, resource }) => component === 'tidb' && resource === 'cpu',
  network: ({ resource }) => resource === 'network',
  'pd-load': ({ component, resource }) =>
    component === 'pd' && (resource === 'cpu' || resource === 'timestamps'),
} satisfies Record<string, WorkFilter>;

/**
 * Returns one condition for each limit that the plan's load can reach. It looks `months` ahead, with all nodes up.
 * - The condition fails if today's load exceeds 100 % of the capacity.
 * - It warns if the load exceeds the allowed utilisation, now or later.
 * Disks of unknown speed are judged only `speedMonths` ahead, because stores will be added by then.
 */
export function limitChecks(
  described: Description,
  months: number,
  speedMonths = months,
  today?: string,
): Check[] {
  if (described.demand.subject.plan === undefined) return [];
  const checkOf = (what: keyof typeof limits, one = described) =>
    modelledLimitCheck(one, what, limits[what], months, today);
  const cpuCheckOf = (what: 'tidb-cpu' | 'pd-load') => {
    const check = checkOf(what);
    const troubleIn = (one: Description) => (one === described ? check : checkOf(what, one))?.trouble;
    return check && { ...check, trouble: judgedByStanding(described, ['cpu', 'tidb'], troubleIn) };
  };
  return [
    hotRegionCheck(described, months, today),
    diskSpeedCheck(described, months, speedMonths, today),
    cpuCheckOf('tidb-cpu'),
    checkOf('network'),
    busyLinkCheck(described.demand),
    cpuCheckOf('pd-load'),
    machinesCheck(described),
  ].filter((check) => check !== undefined);
}

/**
 * Returns the condition `disk-speed`, with the months of `limitChecks`. It merges the known and the unknown speeds,
 * because a plan may give only IOPS or only bandwidth.
 */
export function diskSpeedCheck(
  described: Description,
  months: number,
  speedMonths: number,
  today?: string,
): Check | undefined {
  const known = modelledLimitCheck(described, 'disk-speed', limits['disk-speed'], months, today);
  const unknown = unknownSpeedCheck(described, speedMonths);
  if (known === undefined || unknown === undefined) return known ?? unknown;
  return {
    ...unknown,
    trouble: known.trouble?.status === 'failed' ? known.trouble : (unknown.trouble ?? known.trouble),
  };
}

/** Returns the condition for one of `limits`, or undefined if the plan has no such load. `what` is its name. */
function modelledLimitCheck(
  described: Description,
  what: keyof typeof limits,
  isOfLimit: WorkFilter,
  months: number,
  today: string | undefined,
): Check | undefined {
  const { demand } = described;
  if (!demand.works.some(isOfLimit)) return undefined;
  // Reduce the demand to the resources of this limit. Keep all components, because they can share machines. Keep disk
  // space too, because it decides where the copies are.
  const resources = new Set([
    'disk-space',
    ...demand.works.filter(isOfLimit).map(({ resource }) => resource),
  ]);
  const reducedDemand = { ...demand, works: demand.works.filter(({ resource }) => resources.has(resource)) };
  const worstExcessIn = (month: number) =>
    usagesAllUp(placedFleetOf(described), reducedDemand, { month, end: 'mid' })
      .filter((usage) => isOfLimit(usage) && isBeyond(usage.use, usage.limit))
      .sort((a, b) => b.use - a.use)[0];
  // Find the first month in which the limit is exceeded.
  const isOver = (time: number) => worstExcessIn(time) !== undefined;
  const first = firstTimeOf(isOver, demand.forecast, months);
  const usage = first && worstExcessIn(first.month);
  if (first === undefined || usage === undefined) return { what };
  const limitTrouble = troubleOf(
    usage,
    first.month === 0 ? undefined : deadlineText(first, demand.forecast, today),
  );
  const role = roleOf(usage.component);
  if (!usage.isAssumed || demand.subject.shapes[role].cpuCores !== undefined)
    return { what, trouble: limitTrouble };
  // The machine's cores are unknown, so its capacity is a guess. Name the plan key on which the answer rests.
  const rests = [{ sources: [`hardware.${role}.cpu`] }];
  return { what, trouble: { ...limitTrouble, status: 'unknown' }, rests };
}

/** Describes an exceeded limit with a status and a headline. `when` is undefined if it is exceeded today. */
function troubleOf({ component, resource, use }: Usage, when: Message | undefined): Trouble {
  const args = {
    name: componentNames[component],
    resource: message(resourceNames[resource]),
    use: printShare(use),
    when: when ?? '',
  };
  return {
    status: when === undefined && isBeyond(use, 1) ? 'failed' : 'warning',
    headlines: [message(when === undefined ? messages.now : messages.later, args)],
    // The highest weight supplies the verdict's headline. A low weight lets the advice to add nodes win.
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
  const knownRoles = rolesWithMinimum.filter(
    (role) => (shapes[role].cpuCores ?? shapes[role].memoryBytes) !== undefined,
  );
  if (knownRoles.length === 0 || plan?.objectives.survive?.unit === 'nothing') return undefined;
  const what = 'least-machines';
  const smallRole = knownRoles.find((role) => smallNodesOf(cluster, role).length > 0);
  if (smallRole === undefined) return { what };
  const { cpuCores, memoryBytes } = leastShapes[smallRole];
  const args = { name: componentNames[smallRole], cores: cpuCores, memory: printBytes(memoryBytes) };
  return { what, trouble: { ...trouble('warning', message(messages.small, args)), weight: -2 } };
}
