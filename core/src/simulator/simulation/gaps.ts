/**
 * Records gaps: the periods in which a simulated Region has no leader. Their lengths come from the model of Raft's
 * elections. A `StoreFailure` is the way in which the leader was lost, such as a crash or a hang.
 */

import { cached } from '../../base/collections/maps';
import { majority } from '../../base/facts/majority';
import { type RandomStream, randomStream } from '../../base/random';
import { type ElectionTimes, evenMix } from '../../engines/elections/distribution';
import { electionTimes } from '../../engines/elections/election-times';
import { lossNoticeRangeMs, type StoreFailure } from '../../engines/elections/questions';
import { defaultKeepalive } from '../../engines/raft/tikv/settings';
import type { Description } from '../../model/description/describe';
import { electionMessageMs } from '../../model/network/waits';
import type { Election } from '../pd/outage';
import type { TimedShare } from './shares';

export interface Gap {
  /** The id of the simulated Region. */
  readonly regionId: number;
  /**
   * The Region's current share of all Regions. If the share changes during the gap, `Gaps.corrections` has the
   * difference.
   */
  share: number;
  readonly fromMs: number;
  /** The end of the gap. Infinite while the Region has no quorum. */
  toMs: number;
  /**
   * When the gap would end if the Region received requests, which wake it from hibernation. It is computed only for a
   * leader that hangs or whose loss TiDB notices first, and is infinite otherwise.
   */
  wokenEndMs: number;
  /** When such a gap typically ends: the median for Regions that receive requests. Infinite if the quorum was lost. */
  medianEndMs: number;
  /** True if the Region kept its quorum throughout. */
  hasKeptQuorum: boolean;
  readonly loss: StoreFailure;
  /** The id of the previous leader's store. */
  readonly leaderStoreId: number | undefined;
  /** The time at which the previous leader's store came back. Infinite if it has not. */
  leaderBackMs: number;
}

/** Regions whose elections follow the same distribution. */
interface Group {
  readonly times: ElectionTimes;
  /** The election times if requests keep the Regions from hibernating. Absent if they equal `times`. */
  readonly wokenTimes?: ElectionTimes;
  readonly gaps: Gap[];
}

const never = Number.POSITIVE_INFINITY;

export class Gaps {
  readonly all: Gap[] = [];
  /**
   * The corrections for shares that changed during a gap. Each is the old share minus the new one, from the gap's
   * start until the change.
   */
  readonly corrections: TimedShare[] = [];
  /** By Region id: the Region's latest gap, and the number of voters that were up during that gap. */
  private readonly last = new Map<number, { readonly gap: Gap; readonly up: number }>();
  private readonly random: RandomStream;

  constructor(
    private readonly described: Description,
    seed: number,
  ) {
    this.random = randomStream(seed, 'election times');
  }

  /** Opens, extends or ends gaps. A further loss during an open gap extends that gap. */
  note(elections: readonly Election[], loss: StoreFailure, nowMs: number): void {
    const settings = this.described.raftstore;
    // Thousands of Regions share the same few distributions.
    const groups = new Map<string, Group>();
    for (const { before, share, hasQuorum, voters, liveVoters } of elections) {
      const last = this.last.get(before.id);
      const openGap = last !== undefined && last.gap.toMs > nowMs ? last : undefined;
      const gap = openGap?.gap ?? {
        regionId: before.id,
        share,
        fromMs: nowMs,
        toMs: never,
        wokenEndMs: never,
        medianEndMs: never,
        hasKeptQuorum: true,
        loss,
        leaderStoreId: before.leader?.storeId,
        leaderBackMs: never,
      };
      if (openGap === undefined) this.all.push(gap);
      else if (share !== gap.share) {
        this.corrections.push({ fromMs: gap.fromMs, toMs: nowMs, share: gap.share - share });
        gap.share = share;
      }
      this.last.set(before.id, { gap, up: liveVoters });
      if (!hasQuorum) {
        [gap.toMs, gap.wokenEndMs, gap.medianEndMs] = [never, never, never];
        gap.hasKeptQuorum = false;
        continue;
      }
      // An election after the return of stores depends on how many voters stayed up during the open gap. That number is
      // capped at a minority, because in a partition all voters are up but no majority is connected.
      const survivors = Math.min(openGap?.up ?? 0, majority(voters) - 1);
      // An election is either a failover, or follows the return of stores. It follows a return if the Region had no
      // quorum before, or if it has fewer than three voters and so needs all of them.
      const followsReturn = before.leader === null || voters < 3;
      const group = cached(
        groups,
        `${followsReturn} ${voters} ${liveVoters} ${survivors} ${gap.loss}`,
        (): Group => {
          if (!followsReturn) return this.failover(voters, Math.min(liveVoters, voters - 1), loss);
          const isPowerCut = gap.loss === 'power';
          const inputs = { settings, voters, survivors, returning: liveVoters - survivors, isPowerCut };
          return { gaps: [], times: electionTimes(inputs) };
        },
      );
      group.gaps.push(gap);
    }
    for (const group of groups.values()) this.end(group, nowMs);
  }

  /**
   * Returns an empty group for Regions that lose their leader but keep their quorum. If the leader hangs, half of these
   * Regions are assumed to be idle and hibernating.
   */
  private failover(voters: number, survivors: number, how: StoreFailure): Group {
    const { raftstore: settings, requests } = this.described;
    const inputs = { settings, voters, survivors, how, latencyMs: electionMessageMs(this.described.network) };
    if (how !== 'hang') {
      const times = electionTimes(inputs);
      const [, noticeMs] = lossNoticeRangeMs(how, settings);
      const [, clientsNoticeMs] = lossNoticeRangeMs(how, defaultKeepalive);
      if (noticeMs <= clientsNoticeMs) return { gaps: [], times };
      // TiDB notices the loss before the stores do, and its requests wake the followers.
      const wokenTimes = electionTimes({ ...inputs, settings: { ...settings, ...defaultKeepalive } });
      return { gaps: [], times, wokenTimes };
    }
    const hanging = { ...inputs, hang: requests.hang };
    const wokenTimes = electionTimes({ ...hanging, idleShare: 0 });
    return {
      gaps: [],
      wokenTimes,
      times: evenMix(wokenTimes, electionTimes({ ...hanging, idleShare: 1 })),
    };
  }

  /** Ends the gaps at evenly spaced quantiles in random order, so that a few Regions show the whole distribution. */
  private end({ gaps, times, wokenTimes }: Group, nowMs: number): void {
    const lastRank = gaps.length - 1;
    for (let rank = 0; rank <= lastRank; rank++) {
      const [gap] = gaps.splice(this.random.below(gaps.length), 1);
      if (gap === undefined) continue;
      const quantile = lastRank === 0 ? 0.5 : rank / lastRank;
      gap.toMs = nowMs + times.quantile(quantile);
      gap.wokenEndMs = nowMs + (wokenTimes?.quantile(quantile) ?? never);
      gap.medianEndMs = gap.hasKeptQuorum ? nowMs + (wokenTimes ?? times).quantile(0.5) : never;
    }
  }

  /**
   * Records that stores are back. If a leader only hung or paused, and no election has finished, for example because
   * the Region hibernates, the old leader continues and the gap ends now.
   */
  resume(isUp: (storeId: number) => boolean, nowMs: number): void {
    for (const { gap } of this.last.values()) {
      if (gap.leaderStoreId === undefined || !isUp(gap.leaderStoreId)) continue;
      gap.leaderBackMs = Math.min(gap.leaderBackMs, nowMs);
      if (gap.hasKeptQuorum && (gap.loss === 'hang' || gap.loss === 'pause'))
        gap.toMs = Math.min(gap.toMs, nowMs);
    }
  }
}
