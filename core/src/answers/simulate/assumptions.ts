/** Lists what a simulation assumes beyond the description of its cluster. */

import { type Message, message, tr } from '../../base/messages/message';
import { printDuration, printShare } from '../../base/units/print';
import { isSilent, lossNoticeRangeMs } from '../../engines/elections/questions';
import { defaultKeepalive } from '../../engines/raft/tikv/settings';
import { loadAssumptions } from '../../model/capacity/load-assumptions';
import { surplusAssumption } from '../../model/description/describe';
import { healthyWriteMs } from '../../simulator/simulation/blocked-requests';
import { restartMs } from '../../simulator/simulation/operations';
import type { Ending } from './ending';
import { writeAssumptions } from './write-assumptions';

const messages = {
  openRules: tr(
    'TiFlash replicas whose rules were not given stay where they are. Their repair and their moves are not simulated.',
  ),
  fill: tr('Disks are assumed to be {fill} full.'),
  expected: tr(
    'The output of `pd-ctl region` was not given: the Regions are assumed to be where PD’s rules and balancing put them.',
  ),
  equalShares: tr(
    'It is not known how much data is under each policy or rule: each is assumed to have an equal part. The plan file can give the sizes of all tables.',
  ),
  weight: tr('{played} of the {all} Regions are simulated. Each stands for those that are like it.'),
  idle: tr('Half of the Regions are assumed to be idle at that moment.'),
  keepalive: tr(
    'With TiKV’s grpc-keepalive-time and grpc-keepalive-timeout, Regions without requests notice a silent machine after {from} to {to}.',
  ),
  // The keys from here on are selected by name: `hang` applies if the script has a hang, and so on.
  shifted: tr('Times count from the first event, which the scenario has at {time}.'),
  power: tr(
    'A power cut loses only what was not synced. TiKV syncs its Raft log before it answers, so no confirmed write is lost if the disks honour fsync.',
  ),
  clock: tr('If a PD member has the wrong clock, it is assumed to lead.'),
  hang: tr(
    'A hang is a stuck raftstore with open connections; `pause` is a stopped process. The longest time is that of a Region which neither requests nor PD wake.',
  ),
  cut: tr(
    'The network is assumed to find no other route around the cut. That PD may miss the heartbeats of some stores is not simulated.',
  ),
  slowDisk: tr('A write to a healthy disk is assumed to take up to {write} ms.'),
  fullDisk: tr('Whatever filled the disk is assumed to stop growing.'),
  restart: tr(
    'A process is assumed to take {restart} s to restart. A store takes 1 s more for each 1,000 peers.',
  ),
  applied: tr(
    '`apply` adds and removes nodes, sets the replication, and restarts the nodes for a new version. Other differences of the file are not simulated.',
  ),
} as const;

export function simulationAssumptionsOf(ending: Ending): Message[] {
  const { script, layout, healsMs, stage } = ending;
  const { described } = script;
  const { assumptions, dumps, areSharesAssumed, classes, data, version } = described;
  // `regions` are the simulated Regions, each of which stands for `weight` real ones. `isDumped` is true if they come
  // from a dump.
  const { regions, weight, isDumped } = layout;
  const simulationAssumptions = [
    ...(data.assumedFill ? [message(messages.fill, { fill: printShare(data.assumedFill) })] : []),
    ...(dumps.length > 0 && !isDumped ? [message(messages.expected)] : []),
    ...(areSharesAssumed && classes.length > 1 && !isDumped ? [message(messages.equalShares)] : []),
    ...(described.standings.rules === 'unknown' ? [message(messages.openRules)] : []),
    ...(weight > 1 ? [message(messages.weight, { all: data.regions, played: regions.length })] : []),
    // Stores that return after a repair bring back surplus peers. Say how PD is assumed to remove them.
    ...(healsMs !== undefined && described.regions === undefined ? surplusAssumption(version) : []),
    // Whether a Region is idle matters only for the length of a gap, a time in which the Region has no leader.
    ...(stage.gaps.all.length > 0 ? [message(messages.idle)] : []),
    ...keepaliveAssumption(ending),
    ...stepAssumptions(ending),
    ...writeAssumptions(ending),
    ...loadAssumptions(described),
  ];
  return [...assumptions, ...simulationAssumptions];
}

/** Names TiKV's keepalive if it is not the default, and the stores have had to wait for it. */
function keepaliveAssumption({ script, stage }: Ending): Message[] {
  const { raftstore } = script.described;
  const range = lossNoticeRangeMs('silence', raftstore);
  const isDefault = range.join() === lossNoticeRangeMs('silence', defaultKeepalive).join();
  return isDefault || !raftstore.hibernateRegions || !stage.gaps.all.some(({ loss }) => isSilent(loss))
    ? []
    : [message(messages.keepalive, { from: printDuration(range[0]), to: printDuration(range[1]) })];
}

/** Returns the assumptions for the kinds of failures and operations that the script has. */
function stepAssumptions({ script, failures, operations }: Ending): Message[] {
  const firstMs = script.file?.firstMs ?? 0;
  const kinds = new Set<string>([
    ...failures.map(({ how, cut }) => (cut === undefined ? how.kind : 'cut')),
    ...operations.map(({ operation: { what } }) =>
      what === 'apply' && script.file !== undefined ? 'applied' : what,
    ),
    // An `apply` operation also counts as a restart if it has `nodes` to restart.
    ...operations.flatMap(({ operation }) =>
      operation.what === 'apply' && operation.nodes.length > 0 ? 'restart' : [],
    ),
    ...(firstMs > 0 ? ['shifted'] : []),
  ]);
  const args = { time: printDuration(firstMs), write: healthyWriteMs, restart: restartMs.process / 1000 };
  return Object.entries(messages).flatMap(([kind, template]) =>
    kinds.has(kind) ? [message(template, args)] : [],
  );
}
