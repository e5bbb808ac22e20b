/**
 * Replays the record of one Region. One pass writes both its states and its story, so the two agree.
 *
 * The simulator applies an election or a move at once, and notes when it ends. Here each takes effect at its end.
 */

import { majority } from '../../../base/facts/majority';
import { type MessageArguments, message, type Template, tr } from '../../../base/messages/message';
import { listOf } from '../../../base/messages/punctuation';
import type { Unrendered } from '../../../base/messages/rendered';
import type { Region } from '../../../engines/placement/model/region';
import { beforeMs, type RegionLogEntry, type RegionState } from '../../../model/results/simulation/course';
import { isLost } from '../../../simulator/pd/outage';
import type { Gap } from '../../../simulator/simulation/gaps';
import {
  type FailedStores,
  type RegionChange,
  type RegionHistory,
  type RegionRecord,
  voterStores,
} from '../../../simulator/simulation/region-history';
import type { SimulationRun } from '../../../simulator/simulation/simulation';
import { electionStory } from './election-story';
import { blockedEntries, moveMessage, waitEntries } from './repair-story';
import { storeName } from './store-names';

const messages = {
  alreadyDown: tr('Already down: {names}.'),
  leaderStops: tr('Its leader on {stores} stops answering.'),
  followerStops: tr('Its follower on {stores} stops answering.'),
  followersStop: tr('Its followers on {stores} stop answering.'),
  cutOff: tr('Its leader on {stores} no longer reaches a majority.'),
  back: tr('Its replica on {stores} is back.'),
  severalBack: tr('Its replicas on {stores} are back.'),
  serves: tr('{leader} still leads, because {up} of {count} replicas are a majority.'),
  noMajority: tr('With {up} of {count} replicas up, it is offline: a leader needs {needed} votes.'),
  noneUp: tr('No replica is up, so it is offline.'),
  noCandidate: tr('No replica can win a majority, so it is offline.'),
  lost: tr('No replica is left. Its data is lost unless one of these disks returns.'),
  elected: tr('{leader} is elected as the leader.'),
  continues: tr('{leader} still leads, because no election has ended.'),
  transferred: tr('The leadership is handed to {leader}.'),
  forced: tr('Unsafe recovery makes {leader} the leader. It may lack confirmed writes.'),
  emptied: tr('Unsafe recovery creates the Region anew on {leader}, without its data.'),
  untouched: tr('None of its replicas is on a store that goes down.'),
};

type Entry = Unrendered<RegionLogEntry>;

/** A move or a leader transfer, or else a change of the failed stores with the election that it causes. */
type Happening =
  | { readonly tMs: number; readonly change: RegionChange }
  | { readonly tMs: number; readonly failed: FailedStores; readonly region: Region };

/** Returns the states and the log of a Region, both in the order of time. */
export function storyOf(
  record: RegionRecord,
  run: SimulationRun,
  history: RegionHistory,
): { states: RegionState[]; log: Entry[] } {
  const gaps = run.stage.gaps.all.filter(({ regionId }) => regionId === record.start.id);
  const replay = new Replay(record.start, run, history.downAtStart, gaps);
  const happenings = happeningsOf(record, history, gaps, run.horizonMs);
  for (const [index, happening] of happenings.entries()) {
    replay.endElectionBefore(happening.tMs);
    if ('change' in happening) replay.change(happening.change, happening.tMs);
    else replay.fail(happening.failed, happening.region, happenings[index + 1]?.tMs ?? run.horizonMs);
  }
  replay.endElectionBefore(run.horizonMs + 1);
  const { states, region } = replay;
  const opening: Entry[] =
    record.fate === 'unaffected' ? [{ tMs: 0, by: 'failure', text: message(messages.untouched) }] : [];
  const log = [...opening, ...waitEntries(run, states), ...replay.log].sort((a, b) => a.tMs - b.tMs);
  const blocked = record.fate === 'unaffected' ? [] : blockedEntries(run, region, log.at(-1)?.tMs ?? 0);
  return { states, log: [...log, ...blocked] };
}

/** Returns what happens to a Region, in the simulator's order. */
function happeningsOf(
  { start, changes }: RegionRecord,
  history: RegionHistory,
  gaps: readonly Gap[],
  horizonMs: number,
): Happening[] {
  const happenings: Happening[] = [];
  let [region, down] = [start, history.downAtStart];
  for (const [index, failed] of [undefined, ...history.failures].entries()) {
    const own = changes.filter(({ afterFailures }) => afterFailures === index);
    if (failed !== undefined) {
      const elected = own[0]?.isElection ? own.shift()?.region : undefined;
      region = elected ?? region;
      const isTouched = voterStores(region).some((id) => down.has(id) !== failed.down.has(id));
      if (elected || isTouched || (region.leader === null && gaps[0]?.fromMs === failed.tMs))
        happenings.push({ tMs: failed.tMs, failed, region });
      down = failed.down;
    }
    for (const change of own) {
      const endsMs = Math.round(change.operator?.endsMs ?? change.atMs);
      happenings.push({ tMs: Math.max(endsMs, happenings.at(-1)?.tMs ?? 0), change });
      region = change.region;
    }
  }
  // The simulator counts a move as complete when the next failure comes, or when the run ends.
  let latestMs = horizonMs;
  return happenings
    .toReversed()
    .map((happening) => {
      latestMs = Math.min(latestMs, happening.tMs);
      return { ...happening, tMs: latestMs };
    })
    .reverse();
}

class Replay {
  readonly states: RegionState[] = [];
  readonly log: Entry[] = [];
  private gone: ReadonlySet<number> = new Set();
  /** The id of the store that leads now. During an election, `region` already has the winner. */
  private leader: number | undefined;
  /** The election in progress. `entries` tell it, if it was run message by message. */
  private election: { readonly endsMs: number; readonly entries?: readonly Entry[] } | undefined;

  constructor(
    public region: Region,
    private readonly run: SimulationRun,
    private down: ReadonlySet<number>,
    private readonly gaps: readonly Gap[],
  ) {
    this.leader = region.leader?.storeId;
    const stopped = voterStores(region).filter((id) => down.has(id));
    if (stopped.length > 0) this.say(0, 'failure', messages.alreadyDown, { names: this.names(stopped) });
    this.keepState(beforeMs);
  }

  /** Applies a change of the failed stores. Nothing else happens to the Region until `quietUntilMs`. */
  fail({ tMs, down, gone }: FailedStores, region: Region, quietUntilMs: number): void {
    const voters = voterStores(region);
    const { leader } = this;
    const followers = voters.filter((id) => down.has(id) && !this.down.has(id) && id !== leader);
    const back = voters.filter((id) => !down.has(id) && this.down.has(id));
    const up = voters.filter((id) => !down.has(id));
    const [hasElected, needed] = [
      region.leader?.storeId !== this.region.leader?.storeId,
      majority(voters.length),
    ];
    const tell = (ids: readonly number[], one: Template, several = one) => {
      if (ids.length > 0)
        this.say(tMs, 'failure', ids.length > 1 ? several : one, { stores: this.names(ids) });
    };
    [this.region, this.down, this.gone] = [region, down, gone];
    const isLeaderDown = leader !== undefined && down.has(leader);
    if (isLeaderDown) tell([leader], messages.leaderStops);
    else if (leader !== undefined && hasElected && followers.length === 0) tell([leader], messages.cutOff);
    tell(followers, messages.followerStops, messages.followersStop);
    tell(back, messages.back, messages.severalBack);

    const counts = { up: up.length, count: voters.length, needed };
    const gap = this.gaps.findLast(({ fromMs }) => fromMs <= tMs);
    if (region.leader === null || up.length < needed) {
      [this.leader, this.election] = [undefined, undefined];
      const offline = up.length < needed ? messages.noMajority : messages.noCandidate;
      this.say(
        tMs,
        'raft',
        this.isLost ? messages.lost : up.length === 0 ? messages.noneUp : offline,
        counts,
      );
    } else if (leader !== undefined && !isLeaderDown && !hasElected) {
      if (followers.length > 0) this.say(tMs, 'raft', messages.serves, counts);
    } else if (gap?.hasKeptQuorum && gap.toMs === tMs && gap.leaderBackMs === tMs) {
      [this.leader, this.election] = [gap.leaderStoreId, undefined];
      this.say(tMs, 'raft', messages.continues);
    } else {
      const isFailover =
        isLeaderDown && gap?.fromMs === tMs && gap.hasKeptQuorum && gap.toMs < gap.leaderBackMs;
      const told = isFailover ? electionStory(this.run, gap, region, up, quietUntilMs) : undefined;
      [this.leader, this.election] = [
        undefined,
        told ?? { endsMs: Math.max(tMs, Math.round(gap?.toMs ?? 0)) },
      ];
    }
    this.keepState(tMs);
  }

  /** Applies a move, a leader transfer or an unsafe recovery. */
  change(change: RegionChange, tMs: number): void {
    const [before, { region }] = [this.region, change];
    const [from, to] = [voterStores(before), voterStores(region)];
    this.region = region;
    // PD places a replica only on a store that is up.
    this.down = new Set([...this.down].filter((id) => from.includes(id)));
    const move = before.leader && moveMessage(this.run.stage, before, change);
    if (move) this.log.push({ tMs, by: 'pd', text: move });
    if (this.election === undefined && region.leader?.storeId !== this.leader) {
      this.leader = region.leader?.storeId;
      const recovery = before.peers.some(({ storeId }) => to.includes(storeId))
        ? messages.forced
        : messages.emptied;
      this.say(tMs, 'pd', before.leader === null ? recovery : messages.transferred);
    }
    this.keepState(tMs);
  }

  /** Ends the election in progress, if it ends before `tMs`. */
  endElectionBefore(tMs: number): void {
    const [{ election }, winner] = [this, this.region.leader?.storeId];
    if (election === undefined || election.endsMs >= tMs || winner === undefined || this.down.has(winner))
      return;
    [this.leader, this.election] = [winner, undefined];
    if (election.entries) this.log.push(...election.entries);
    else this.say(election.endsMs, 'raft', messages.elected);
    this.keepState(election.endsMs);
  }

  private get isLost(): boolean {
    return isLost(this.region, (id) => this.gone.has(id));
  }

  private keepState(tMs: number): void {
    const { leader, down, states } = this;
    const voters = voterStores(this.region);
    const addressOf = (id: number) =>
      this.run.stage.script.described.storeById.get(id)?.node.id ?? String(id);
    const withoutLeader = this.election ? 'electing' : this.isLost ? 'lost' : 'offline';
    if (states.at(-1)?.tMs === tMs) states.pop();
    states.push({
      tMs,
      leader: leader === undefined ? null : addressOf(leader),
      stores: voters.filter((id) => !down.has(id)).map(addressOf),
      down: voters.filter((id) => down.has(id)).map(addressOf),
      service: leader === undefined ? withoutLeader : 'online',
    });
  }

  private say(tMs: number, by: Entry['by'], template: Template, args: MessageArguments = {}): void {
    const leader = this.names(this.leader === undefined ? [] : [this.leader]);
    this.log.push({ tMs, by, text: message(template, { leader, ...args }) });
  }

  private names(ids: readonly number[]) {
    return listOf(ids.toSorted((a, b) => a - b).map((id) => storeName(this.run.stage.script.described, id)));
  }
}
