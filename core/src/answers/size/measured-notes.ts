/** Says under which conditions the plan's measurements were made, where that decides an answer of `size`. */

import { sum } from '../../base/collections/sum';
import { roleName } from '../../base/facts/roles';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import { printBytes, printMostShare, printShare } from '../../base/units/print';
import { undeployedStores } from '../../input/cluster/as-running';
import { type MeasuredRole, measuredRoles, measuresRole } from '../../input/formats/plan/plan';
import type { Description } from '../../model/description/describe';
import { isUseEstimated } from '../../model/description/stores';
import { storeDisks, storedSizeOf } from '../../model/disks/account/store-disks';
import { diskFills, fullestInService } from '../../model/disks/fills';
import { roleOf } from '../../model/sizing/components';
import { coresOf } from '../../model/sizing/core-pools';
import { higherQpsOf } from '../../model/sizing/measured/higher-qps';
import { countedRoles, runningNodes } from '../../model/sizing/measured/measured-on';
import { wasNearlyIdle } from '../../model/sizing/measured/nearly-idle';
import { statedFillOf } from '../../model/sizing/measured/stated-fill';
import type { Subject } from '../../model/sizing/subject';
import { shownLimitOf } from './holds/holds';
import type { Order } from './order';

const messages = {
  statedFill: tr('TiKV’s disks are {fill} full. With equal disks, the limit is {limit}.'),
  placeholder: tr(
    'TiKV’s placeholder files (storage.reserve-space) take {files} of the {used} in use. They do not grow with the data.',
  ),
  compression: tr(
    'The data of {store} compresses worse, so its disk reaches the limit first. PD then puts further replicas on the other stores.',
  ),
  unstated: tr(
    'Your measurements are assumed to be from today’s {nodes}. If you added or removed nodes after measuring, set observed.nodes to the earlier count.',
  ),
  shared: tr(
    'The measurements were made on {nodes}, and their load is spread over the present nodes. When you measure again, set observed.nodes to the nodes that run then.',
  ),
  firstNodes: tr(
    'The nodes differ in cores, and the first {nodes} in the files count as the measured ones. Otherwise give observed.cores.',
  ),
  nearlyIdle: tr(
    'The CPU was measured at nearly no load, when background jobs take most of it. It gives no limit of QPS, and overstates what more queries need. Measure again under load.',
  ),
  skewed: tr(
    'The busiest {name} uses {skew} times the mean CPU, and the count assumes that this stays so. If one table or client causes that, spread its load instead.',
  ),
  undeployed: tr(
    'The files have {count} stores that the pd-ctl output lacks, and they are not counted. If they are still to be deployed, write the number of running stores in observed.nodes.',
  ),
};

/** Compares a stated share of disks of unknown size with their limit. */
export function statedFillNotes(described: Description): Message[] {
  const { subject } = described.demand;
  const room = statedFillOf(subject) && shownLimitOf(described);
  const fullest = room && diskFills(described).find(({ node }) => node.role === 'tikv');
  if (!room || !fullest) return [];
  return [message(messages.statedFill, { fill: printShare(fullest.fill), limit: printMostShare(room.fill) })];
}

/** Returns a note if the placeholder files are at least a quarter of the measured space, as in a new cluster. */
export function placeholderNotes(described: Description): Message[] {
  if (described.data.isAssumed || !storedSizeOf(described).includesPlaceholder) return [];
  const disks = described.stores.flatMap(
    ({ node }) => (node.role === 'tikv' && storeDisks(described).get(node.id)) || [],
  );
  const files = sum(disks.map(({ placeholderBytes }) => placeholderBytes));
  const used = sum(disks.map(({ ownBytes }) => ownBytes));
  return files > used / 4
    ? [message(messages.placeholder, { files: printBytes(files), used: printBytes(used) })]
    : [];
}

/** Returns a note if the fullest disk stays fuller than the others, however PD balances them. */
export function compressionNotes(described: Description): Message[] {
  const store = fullestInService(described, 'tikv')?.scope;
  return store && storeDisks(described).get(store)?.compressesWorse && !described.stores.some(isUseEstimated)
    ? [message(messages.compression, { store })]
    : [];
}

function noteOn({ measuredOn }: Subject, template: Template, roles: readonly MeasuredRole[]): Message[] {
  return roles.length === 0 ? [] : [message(template, { nodes: countedRoles(measuredOn, roles) })];
}

function isOrderedIn(orders: readonly Order[], role: string): boolean {
  return orders.some(({ component, short }) => short && roleOf(component) === role);
}

/** Returns the roles whose means count, split into those without `observed.nodes` and those where it differs from today. */
function countedRolesOf({ cluster, plan, measuredOn, measured }: Subject) {
  // A dump of the stores outranks `observed.storeUsed`.
  const roles = measuredRoles.filter((role) =>
    role === 'tikv' && measured.usedBytes?.isCounted ? plan?.observed.tikvCpu : measuresRole(plan, role),
  );
  const unstated = roles.filter((role) => plan?.observed.nodes?.[role] === undefined);
  const outdated = roles.filter((role) => measuredOn[role].count !== runningNodes(cluster, role).length);
  return { unstated, outdated };
}

/** Returns what the first screen must say: at which QPS and on how many nodes the measurements count. */
export function measuredPremises({ demand: { subject } }: Description, orders: readonly Order[]): Message[] {
  const { unstated, outdated } = countedRolesOf(subject);
  const higher = higherQpsOf(subject.plan);
  return [
    ...(higher ? [higher.note] : []),
    ...noteOn(
      subject,
      messages.unstated,
      unstated.filter((role) => isOrderedIn(orders, role)),
    ),
    ...noteOn(subject, messages.shared, outdated),
  ];
}

/** Returns the other notes on the measurements that an order rests on. */
export function measuredNodesNotes(
  { demand: { subject } }: Description,
  orders: readonly Order[],
): Message[] {
  const { cluster, plan } = subject;
  const isOrdered = (role: string) => isOrderedIn(orders, role);
  const hasUnequalCores = (role: MeasuredRole) =>
    plan?.observed[`${role}Cpu`] !== undefined &&
    plan.observed.cores?.[role] === undefined &&
    new Set(coresOf(runningNodes(cluster, role))).size > 1;
  const undeployed = undeployedStores(cluster).filter(({ role }) => isOrdered(role));
  return [
    ...noteOn(subject, messages.firstNodes, countedRolesOf(subject).outdated.filter(hasUnequalCores)),
    ...(wasNearlyIdle(plan) ? [message(messages.nearlyIdle)] : []),
    ...measuredRoles.flatMap((role) => {
      const skew = plan?.observed.cpuSkew?.[role]?.value.mid ?? 1;
      return skew > 1.2 && isOrdered(role) ? message(messages.skewed, { name: roleName(role), skew }) : [];
    }),
    ...(undeployed.length === 0 ? [] : [message(messages.undeployed, { count: undeployed.length })]),
  ];
}
