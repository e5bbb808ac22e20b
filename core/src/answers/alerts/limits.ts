/** Takes the limits of `size`, and converts them to the shares that Prometheus can measure. */

import { sum } from '../../base/collections/sum';
import { roleName } from '../../base/facts/roles';
import { type Message, message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import { type Result, refused } from '../../base/result';
import { printShare } from '../../base/units/print';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import type { ScrapedRole } from '../../input/import/prometheus/machines';
import { fleetInService } from '../../model/capacity/in-service';
import { tooFewOf } from '../../model/capacity/judge';
import { usagesOf } from '../../model/capacity/limit/search';
import { repairWayOf } from '../../model/capacity/losses/repair-way';
import type { Usage } from '../../model/capacity/usage';
import type { Description } from '../../model/description/describe';
import { instancesOf, machineOf } from '../../model/sizing/components';
import { corePools, coresOf } from '../../model/sizing/core-pools';
import { type Demand, demandOf } from '../../model/sizing/demand';
import { fileSystemShareOf, placeholderBytesOn } from '../../model/sizing/reserve';
import { withQps } from '../../model/sizing/scaled';
import { reserveShortageOf } from '../conditions/reserve-shortage';
import { fileSystemAssumptions } from '../size/disk-contents/file-system';
import { qpsLimitOf } from '../size/headroom';
import { nodesWithoutCores, storesWithoutDisk } from '../size/holds/assumed-hardware';
import { assumedHeadroomOf } from '../size/holds/holds';
import { limitReason } from '../size/holds/limit-reason';
import { diskLimitOf } from '../size/holds/room';
import { lostLevelOf } from '../size/needs';

const reasons = {
  disks: tr('The limit depends on the size of the disks. State hardware.tikv.disk in the plan file.'),
  cores: tr('The limit depends on the cores. State hardware.{role}.cpu in the plan file.'),
  textbook: tr('The profile textbook does not size TiKV’s CPU. Run this with --set profile=physical.'),
  noRoom: tr('These nodes have no capacity to watch.<cli> `regionwise size` says why.</cli>'),
};

const risks = {
  repair: tr('Above this limit, PD may lack the room to rebuild lost replicas.'),
  full: tr('Above this limit, the disks use up their headroom. A full disk stops writes.'),
  afterLoss: tr(
    'If one {lost} fails at this load, the CPU of a remaining {name} goes above {limit}, and queries may slow down.',
  ),
  shared: tr('TiDB and TiKV share machines, so this assumes that their loads rise together.'),
  allUp: tr(
    'At this load, the CPU of a {name} is above {limit} even without a failure, and queries may slow down.',
  ),
};

const notes = {
  equalDisks: tr(
    'No file gives the size of TiKV’s disks, so the limit assumes that they are equal and of the recommended size.',
  ),
  measure: tr(
    'This rule takes the mean of all disks, and counts reserved space as used, so it fires at {share}.',
  ),
  equalCores: tr('No file gives the cores of {name}, so the limit assumes that its nodes are equal.'),
  lastTidb: tr('One failure can stop every TiDB, whatever the load. No alert warns of that.'),
};

export interface AlertLimit {
  /** The share of all disks or cores of the component that may be taken, with all nodes up. */
  readonly share: number;
  /** The limit as the other answers show it, if Prometheus has another measure. */
  readonly shown?: number;
  /** What is at risk above it, in whole sentences. */
  readonly risk: Message;
  readonly assumptions: readonly Message[];
}

export interface CpuLimit extends AlertLimit {
  /** How many processes report each core as their own, on average. */
  readonly sharers: number;
  /** The mean request of Pods without a CPU limit. They report their Node's cores, but `size` counts only the request. */
  readonly requestedCores: number | undefined;
}

const rounded = (value: number) => Number(value.toPrecision(3));

/** Returns the share of TiKV's disks that is not available at `holds.usedBytes`, or the reason why it is unknown. */
export function diskAlertLimitOf(described: Description): Result<AlertLimit> {
  const { subject } = described.demand;
  const { equipped } = assumedHeadroomOf(described);
  const room = diskLimitOf(equipped);
  const guessed = storesWithoutDisk(subject, 'tikv').length;
  // A share needs no size only if the disks are equal.
  if (guessed > 0 && guessed < subject.shapes.tikv.count) return refused(reasons.disks);
  if (!room?.usedBytes || reserveShortageOf(described)) return refused(reasons.noRoom);
  // The metric also counts the files beside `usedBytes`. With saved output of pd-ctl, those bytes include the placeholders.
  const hasPlaceholders = room.found.demand.sheet.value('placeholder_share')?.mid === 0;
  const placeholderOn = (bytes: number) => (hasPlaceholders ? 0 : placeholderBytesOn(subject.cluster, bytes));
  const otherBytes = sum(room.allUp.map((one) => one.count * (one.otherBytes + placeholderOn(one.bytes))));
  const effect = room.found.usage.failure === undefined ? risks.full : risks.repair;
  const share = rounded((room.usedBytes + otherBytes) / room.diskBytes + fileSystemShareOf(subject));
  const measure = share === rounded(room.fill) ? [] : [message(notes.measure, { share: printShare(share) })];
  const result = {
    share,
    shown: room.fill,
    risk: paragraph([limitReason(equipped, room), message(effect), ...measure]),
    assumptions: [...(guessed > 0 ? [message(notes.equalDisks)] : []), ...fileSystemAssumptions(described)],
  };
  return { ok: true, result };
}

/** Returns the mean use of a component's cores at which its busiest node reaches the limit after the planned loss. */
export function cpuLimitOf(described: Description, role: ScrapedRole): Result<CpuLimit> {
  const { subject } = described.demand;
  const { equipped } = assumedHeadroomOf(described);
  const guessed = nodesWithoutCores(subject).filter((node) => node.role === role).length;
  const isCpu = ({ component, resource }: Usage) => component === role && resource === 'cpu';
  const found = qpsLimitOf(equipped, isCpu);
  const demand = found?.demand ?? withSomeQueries(equipped.demand);
  const usages = [...usagesOf(equipped, demand, 'mid', repairWayOf(subject)).values()].filter(isCpu);
  const [allUp] = usages;
  if (!allUp && role === 'tikv' && subject.profile === 'textbook') return refused(reasons.textbook);
  if (guessed > 0 && (guessed < subject.shapes[role].count || !allUp))
    return refused(reasons.cores, { role });
  if (!allUp?.mean || found?.scale === 0) return refused(reasons.noRoom);
  const { scalable, limit, failure } = usages.reduce((a, b) => (b.scalable > a.scalable ? b : a));
  const args = { name: roleName(role), limit: printShare(limit) };
  const losesAll = tooFewOf(fleetInService(equipped), demand).some(
    (shortage) => shortage.component === role && shortage.failure !== undefined,
  );
  const result = {
    share: rounded((allUp.mean * limit) / scalable),
    risk: paragraph([
      failure === undefined
        ? message(risks.allUp, args)
        : message(risks.afterLoss, { ...args, lost: lostLevelOf(equipped, role, failure) ?? args.name }),
      ...(tidbSharesMachines(subject.cluster) ? [message(risks.shared)] : []),
    ]),
    assumptions: [
      ...(losesAll ? [message(notes.lastTidb)] : []),
      ...(guessed > 1 ? [message(notes.equalCores, args)] : []),
    ],
    ...reportedCoresOf(instancesOf(equipped.demand.subject.cluster, role)),
  };
  return { ok: true, result };
}

/** A load that cannot be scaled has no limit on the QPS. Any load then shows how much a loss raises the use. */
function withSomeQueries(demand: Demand): Demand {
  const { subject } = demand;
  return subject.plan && !subject.workload.knowsQueries
    ? demandOf(withQps(subject, subject.plan, 10_000))
    : demand;
}

function tidbSharesMachines(cluster: Cluster): boolean {
  const machines = new Set(instancesOf(cluster, 'tikv').map(machineOf));
  return instancesOf(cluster, 'tidb').some((node) => machines.has(machineOf(node)));
}

/** Relates the cores that the processes report to those that `size` counts. Each reports all that it may run on. */
function reportedCoresOf(nodes: readonly Instance[]): Pick<CpuLimit, 'sharers' | 'requestedCores'> {
  const counted = sum(coresOf(nodes).map((cores) => cores ?? Number.NaN));
  if (Number.isNaN(counted)) return { sharers: 1, requestedCores: undefined };
  const reported = sum(nodes.map((node) => Math.min(...corePools(node).map(({ cores }) => cores))));
  const hasOnlyRequests = nodes.some(
    ({ resources }) => resources.requestedCores && !resources.cpuCores && !resources.machineCores,
  );
  return {
    sharers: rounded(reported / counted),
    requestedCores: hasOnlyRequests ? rounded(counted / nodes.length) : undefined,
  };
}
