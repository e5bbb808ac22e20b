/** Says why a stop is not safe, and what would make it safe. */

import { majority, spareMembers } from '../../base/facts/majority';
import { type Role, roleName } from '../../base/facts/roles';
import { type Message, message, type Template, tr } from '../../base/messages/message';
import { listOf, paragraph } from '../../base/messages/punctuation';
import { printShare } from '../../base/units/print';
import type { ConditionName } from '../../model/results/outcome';
import { busyShare } from '../../model/results/overload';
import { linkWords } from '../conditions/busy-link';
import { nodeNames, storesOf } from './machines';
import type { StopObstacle } from './obstacles/obstacle';
import type { JudgedStop, StopJudge } from './stops';

/** The frames for a clause: about the stop in question, two waves as one, the planned waves, and no stop at all. */
const frames = {
  stop: tr('During the stop, {why}.'),
  joined: tr('If both stop together, {why}.'),
  waves: tr('Even in these waves, {why}.'),
  always: tr('Even without a stop, {why}.'),
};

const harms = {
  both: tr('{share} of the Regions have a replica on both, and would be offline.'),
  offline: tr('{share} of the Regions would lose their majority, and be offline.'),
  ofPolicy: tr('{share} of the Regions placed by {names} would lose their majority, and be offline.'),
  pd: tr('PD needs {needed} of its {count} members, and would keep {left}. The whole cluster would stop.'),
  onlyPd: tr('The cluster serves nothing without its only PD.'),
  noServer: tr('No {role} would be left for the applications.'),
};

/** What follows from a warning, by its condition. */
const consequences: Partial<Record<ConditionName, Template>> = {
  load: tr('Above {limit}, requests begin to queue.'),
  links: tr('Above {limit}, requests begin to queue.'),
  synchrony: tr(
    'Some writes wait about a minute, until PD has switched to asynchronous replication. The DR site then lacks the latest writes until the stores are back.',
  ),
  tiflash: tr('Some data then has no TiFlash node to serve it. Transactions go on.'),
  changefeeds: tr('No TiCDC is left. The changefeeds go on from their checkpoints when one is back.'),
  disks: tr('The other stores keep the log for the stopped ones. How fast it grows is an estimate.'),
};

const lowSpace = tr('PD puts no more replicas on such a disk, and the Raft log grows while a store is off.');

const causes = {
  down: tr('These Regions also have replicas on {stores}, and those are down already.'),
  behind: tr('These Regions also have replicas on {stores}, and those have not caught up yet.'),
  noLabels: tr('PD has no location-labels, so any two stores may hold replicas of the same Region.'),
};

const cures = {
  bringBack: tr('Bring back {names} first.'),
  bringBackStores: tr('Bring back {names} first, or wait until PD has rebuilt those replicas.'),
  catchUp: tr('Wait for {names} to catch up. Then ask again, with new output of `pd-ctl region`.'),
  replicas: tr('Keep three replicas on three machines first.'),
  labels: tr(
    'Give the stores of each machine the same `host` label, and list it in location-labels. PD then spreads the replicas over three machines or more.',
  ),
  pd: tr('Run three PD members on three machines first.'),
  add: tr('Add a {role} on another machine first.'),
  load: tr('Add nodes first, or choose a time with less load.'),
  space: tr('Free some space on the full disks first, or grow them.'),
  shorter: tr('Make the stop shorter, or grow the disks first.'),
};

const downIn = ({ down }: StopJudge, role: Role) => [...down].filter((node) => node.role === role);

/** Returns what a breach would do, in whole sentences. */
export function harmOf(
  judge: StopJudge,
  stop: JudgedStop,
  { what, status, cause, why, harm }: StopObstacle,
  frame: keyof typeof frames = 'stop',
): Message {
  if (harm) return harm;
  if (what === 'writes' || frame === 'always') return message(frames.always, { why });
  if (status !== 'failed') return message(frames[frame], { why });
  if (cause === 'offline') return paragraph([offlineSentence(judge, stop), ...offlineCause(judge, stop)]);
  if (what === 'tidb' || what === 'tiproxy') return message(harms.noServer, { role: roleName(what) });
  if (what !== 'pd') return message(frames[frame], { why });
  const members = judge.models[0].byRole.pd;
  const stopped = new Set(stop.machines.flatMap(({ nodes }) => nodes));
  const left = members.filter((node) => !stopped.has(node) && !judge.down.has(node)).length;
  const count = members.length;
  return count === 1 ? message(harms.onlyPd) : message(harms.pd, { count, left, needed: majority(count) });
}

/** Returns what a warning means for the user, for a screen whose headline names it. */
export function consequenceOf({ after }: JudgedStop, { what, harm }: StopObstacle): Message | undefined {
  if (harm) return harm;
  const isDisk = what === 'load' && after.loss.load.busy[0]?.resource === 'disk-space';
  const template = isDisk ? lowSpace : consequences[what];
  return template && message(template, { limit: printShare(busyShare) });
}

function offlineSentence(judge: StopJudge, { machines, after }: JudgedStop): Message {
  const { offline, under = [] } = after.loss.quorums;
  const share = printShare(offline);
  if (under.length > 0) return message(harms.ofPolicy, { share, names: listOf(under) });
  const isPair =
    machines.length === 2 &&
    machines.every((machine) => storesOf([machine]).length === 1) &&
    spareMembers(judge.models[0].placed) === 1 &&
    downIn(judge, 'tikv').length + after.behind.length === 0;
  return message(isPair ? harms.both : harms.offline, { share });
}

function offlineCause(judge: StopJudge, { after }: JudgedStop): Message[] {
  const down = downIn(judge, 'tikv');
  if (after.behind.length > 0) return [message(causes.behind, { stores: nodeNames(after.behind) })];
  if (down.length > 0) return [message(causes.down, { stores: nodeNames(down) })];
  const [{ ruleParts, byRole, placed }] = judge.models;
  const lacksLabels = ruleParts.every(
    ({ rule }) => rule.locationLabels.length + rule.labelConstraints.length === 0,
  );
  return lacksLabels && byRole.stores.length > placed && placed > 2 ? [message(causes.noLabels)] : [];
}

/** Returns what would let a machine stop that cannot stop even alone. */
export function cureOf(
  judge: StopJudge,
  { machines, after }: JudgedStop,
  { what, cause, cure }: StopObstacle,
): Message {
  if (cure) return cure.title;
  if (what === 'writes' || cause === 'unwritable') return message(cures.space);
  if (what === 'disks') return message(cures.shorter);
  if (what === 'links' && after.loss.link) return linkWords(after.loss.link).cure;
  if (what === 'pd' || what === 'tidb' || what === 'tiproxy') {
    const down = downIn(judge, what);
    if (down.length > 0) return message(cures.bringBack, { names: nodeNames(down) });
    return what === 'pd' ? message(cures.pd) : message(cures.add, { role: roleName(what) });
  }
  if (what !== 'quorums')
    return message(after.loss.load.busy[0]?.resource === 'disk-space' ? cures.space : cures.load);
  const down = downIn(judge, 'tikv');
  if (after.behind.length > 0) return message(cures.catchUp, { names: nodeNames(after.behind) });
  if (down.length > 0) return message(cures.bringBackStores, { names: nodeNames(down) });
  const [{ byRole, placed }] = judge.models;
  const stores = storesOf(machines);
  const canSpread = placed > 2 && new Set(byRole.stores.map(({ machine }) => machine)).size > 2;
  return message(stores.length > 1 && canSpread ? cures.labels : cures.replicas);
}
