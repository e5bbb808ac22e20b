/** Works out what the nodes that a change adds are good for. `compare`, `change` and the hint of an edit all ask here. */

import { type Message, message, tr } from '../../../base/messages/message';
import { paragraph } from '../../../base/messages/punctuation';
import type { Steps } from '../../../base/steps';
import { printNumber } from '../../../base/units/print';
import { isMachineLevel } from '../../../input/cluster/level-names';
import { copyRulesOf } from '../../../model/capacity/copy-rules';
import type { Description } from '../../../model/description/describe';
import { domainOf, type Node } from '../../../model/description/nodes';
import {
  assumesDisks,
  notableShare,
  roomFigure,
  roomText,
  withoutRepair,
} from '../../../model/results/proposal/room-text';
import { differsInSpace } from '../../../model/results/proposal/space-ratio';
import { dataUnitOf } from '../../../model/sizing/data-unit';
import { storingOf } from '../../../model/sizing/engine';
import { judgingSelfRepair, type SelfRepair } from '../../judge/self-repair';
import { holdsOf } from '../../size/holds/holds';
import { fullestStores, type RoomObstacle, roomObstacleOf } from './obstacle';

const messages = {
  room: tr('With the new TiKV, the cluster has room for {room} instead of {before}.'),
  stays: tr('The room for data stays at {room}.'),
  repair: tr('With the new TiKV, PD can rebuild a lost store. That leaves room for {room}.'),
  orMore: tr(
    'With the new TiKV, the cluster has room for {most} instead of {before}. To leave space for the automatic repair of a lost store, stay below {room}.',
  ),
  assumedDisks: tr('{room} (assumed disks)'),
  qps: tr('With the new {role}, the cluster can serve about {qps} QPS instead of {before}.'),
};

export interface Gain {
  /** What the nodes buy. `other` is for stores that replace others, or that come with other rules, a new zone or a safer repair. */
  readonly what: 'room' | 'repair' | 'qps' | 'other' | 'nothing';
  /** A sentence with the figures. */
  readonly sentence: Message;
  /** Set if the nodes buy nothing. */
  readonly obstacle?: RoomObstacle;
}

const nodesOf = ({ nodes }: Description, wanted: Node['role']) => nodes.filter(({ role }) => role === wanted);

/** Returns what the new TiKV buy, or else the new TiDB. It is undefined without such nodes, or if no figure shows it. */
export function* judgingGain(before: Description, after: Description): Steps<Gain | undefined> {
  const oldIds = new Set(before.nodes.map(({ id }) => id));
  const added = nodesOf(after, 'tikv').filter(({ id }) => !oldIds.has(id));
  const ofStores = added.length > 0 ? yield* judgingStores(before, after, added) : undefined;
  const addsTidb = nodesOf(after, 'tidb').length > nodesOf(before, 'tidb').length;
  return ofStores ?? (addsTidb ? qpsGain(before, after, 'TiDB') : undefined);
}

function* judgingStores(
  before: Description,
  after: Description,
  added: readonly Node[],
): Steps<Gain | undefined> {
  // With other replicas or another compression, the space on disk does not show how much data fits.
  if (before.demand.subject.copies !== after.demand.subject.copies) return undefined;
  if (differsInSpace(storingOf(before.demand), storingOf(after.demand))) return undefined;
  const [was, is] = [holdsOf(before), holdsOf(after)];
  if (!was.usedBytes || !is.usedBytes) return undefined;
  yield;
  const unit = { family: dataUnitOf(before.demand).family, asData: false };
  const room = roomText(is, unit);
  const args = {
    room: assumesDisks(is) ? message(messages.assumedDisks, { room }) : room,
    before: roomFigure(was, unit),
  };
  const stays = roomFigure(is, unit) === args.before;
  const sentence = message(stays ? messages.stays : messages.room, args);
  // Without its cause, a room that the disks do not set looks like a mistake.
  const explained = is.limit && fullestStores(after).size === 0 ? paragraph([sentence, is.limit]) : sentence;
  const addedShare = nodesOf(after, 'tikv').length / nodesOf(before, 'tikv').length - 1;
  const gainedShare = is.usedBytes / was.usedBytes - 1;
  // A gain below a tenth of the stores' share comes from rounding, and from the Raft logs of the new stores.
  const gainsRoom = addedShare > 0 && gainedShare >= Math.min(1, addedShare) / 10;
  if (gainsRoom) return { what: 'room', sentence: explained };
  const [oldRepair, repair] = [yield* judgingSelfRepair(before), yield* judgingSelfRepair(after)];
  if (canRepair(repair) && !canRepair(oldRepair)) {
    const most = roomFigure(withoutRepair(is), unit);
    const template = most === roomFigure(is, unit) ? messages.repair : messages.orMore;
    return { what: 'repair', sentence: message(template, { ...args, most }) };
  }
  // Nobody expects more room from a store that only replaces another.
  if (addedShare <= 0 && stays) return undefined;
  const repairsApart = oldRepair?.apart?.when === 'never' && repair?.apart?.when === 'with-room';
  if (
    addedShare <= 0 ||
    repairsApart ||
    placementOf(before) !== placementOf(after) ||
    spreadsWider(before, after)
  )
    return { what: 'other', sentence: explained };
  return (
    qpsGain(before, after, 'TiKV') ?? { what: 'nothing', sentence, obstacle: roomObstacleOf(after, added) }
  );
}

const canRepair = (repair: SelfRepair | undefined) => (repair?.store ?? 'blocked') !== 'blocked';

function qpsGain(before: Description, after: Description, role: string): Gain | undefined {
  const [was, is] = [before, after].map((one) => holdsOf(one).qps?.mid);
  if (!was || !is || is < was * (1 + notableShare)) return undefined;
  const [qps = '', old = ''] = [is, was].map((one) => printNumber(Number(one.toPrecision(2))));
  return { what: 'qps', sentence: message(messages.qps, { role, qps, before: old }) };
}

function placementOf(described: Description): string {
  return JSON.stringify(
    copyRulesOf(described).map((rule) => [
      rule.count,
      rule.labelConstraints,
      rule.locationLabels,
      rule.isolationLevel,
    ]),
  );
}

/** Returns true if the stores get a zone or machine that keeps replicas apart, or a spare zone in which to rebuild a lost one. */
function spreadsWider(before: Description, after: Description): boolean {
  const { copies } = after.demand.subject;
  const [widest] = after.levels;
  const grows = (placeOf: (node: Node) => unknown, enough: number) => {
    const [was = 0, is = 0] = [before, after].map((one) => new Set(nodesOf(one, 'tikv').map(placeOf)).size);
    return was < enough && is > was;
  };
  return (
    grows(({ machine }) => machine, copies) ||
    after.levels.some((level) =>
      grows((node) => domainOf(node, level), copies + Number(level === widest && !isMachineLevel(level))),
    )
  );
}
