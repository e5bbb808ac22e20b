/** When each played Region is without a leader. The times are drawn from Raft groups that play the same loss. */

import { cached } from '../../base/collections/maps';
import { majority } from '../../base/facts/majority';
import { type RandomStream, randomStream } from '../../base/random';
import { type ElectionTimes, evenMix } from '../../engines/elections/distribution';
import { electionTimes } from '../../engines/elections/election-times';
import type { Loss } from '../../engines/elections/questions';
import type { Description } from '../../model/description/describe';
import type { Election } from '../pd/outage';
import type { Span } from './shares';

export interface Gap {
  /** The id of the played Region. */
  readonly region: number;
  /** Of all Regions. `Gaps.corrections` has what differed earlier. */
  share: number;
  readonly fromMs: number;
  /** Infinite while the Region has no quorum. */
  toMs: number;
  /** The same if the Region gets requests, where these wake it sooner. Else infinite. */
  askedMs: number;
  /** When half of the Regions that lost their leader with it, and get requests, have another. */
  halfMs: number;
  /** The Region had a quorum all along. */
  isElection: boolean;
  readonly loss: Loss;
  /** The store that led before, by its id. */
  readonly leader: number | undefined;
  /** When that store was back, if it is. */
  backMs: number;
}

/** Regions that elect alike. */
interface Group {
  readonly times: ElectionTimes;
  /** Of those that get requests, where they differ from the others. */
  readonly asked?: ElectionTimes;
  readonly gaps: Gap[];
}

const never = Number.POSITIVE_INFINITY;

export class Gaps {
  readonly all: Gap[] = [];
  /** Where the share of an open gap has changed: what it had more, or less, until then. */
  readonly corrections: Span[] = [];
  /** The last gap of each Region by its id, and how many voters were up in it. */
  private readonly last = new Map<number, { readonly gap: Gap; readonly up: number }>();
  private readonly random: RandomStream;

  constructor(
    private readonly cluster: Description,
    seed: number,
  ) {
    this.random = randomStream(seed, 'election times');
  }

  /** Opens, lengthens or ends gaps. A Region that loses its next leader during an election has one longer gap. */
  note(elections: readonly Election[], loss: Loss, nowMs: number): void {
    const settings = this.cluster.raftstore;
    // Thousands of Regions ask the same few questions.
    const known = new Map<string, Group>();
    for (const { before, share, hasQuorum, voters, up } of elections) {
      const last = this.last.get(before.id);
      const open = last !== undefined && last.gap.toMs > nowMs ? last : undefined;
      const gap = open?.gap ?? {
        region: before.id,
        share,
        fromMs: nowMs,
        toMs: never,
        askedMs: never,
        halfMs: never,
        isElection: true,
        loss,
        leader: before.leader?.storeId,
        backMs: never,
      };
      if (open === undefined) this.all.push(gap);
      else if (share !== gap.share) {
        this.corrections.push({ fromMs: gap.fromMs, toMs: nowMs, share: gap.share - share });
        gap.share = share;
      }
      this.last.set(before.id, { gap, up });
      if (!hasQuorum) {
        [gap.toMs, gap.askedMs, gap.halfMs] = [never, never, never];
        gap.isElection = false;
        continue;
      }
      // Behind a cut line all voters are up, and still the old leader is out of reach.
      const waited = Math.min(open?.up ?? 0, majority(voters) - 1);
      const isReturn = before.leader === null || voters < 3;
      const group = cached(known, `${isReturn} ${voters} ${up} ${waited} ${gap.loss}`, (): Group => {
        if (!isReturn) return this.failover(voters, Math.min(up, voters - 1), loss);
        const isPowerCut = gap.loss === 'power';
        const question = { settings, voters, survivors: waited, returning: up - waited, isPowerCut };
        return { gaps: [], times: electionTimes(question) };
      });
      group.gaps.push(gap);
    }
    for (const group of known.values()) this.end(group, nowMs);
  }

  private failover(voters: number, survivors: number, how: Loss): Group {
    const { raftstore: settings, requests } = this.cluster;
    const question = { settings, voters, survivors, how, latencyMs: requests.latencyMs };
    if (how !== 'hang') return { gaps: [], times: electionTimes(question) };
    const hanging = { ...question, hang: requests.hang };
    const asked = electionTimes({ ...hanging, quietShare: 0 });
    return { gaps: [], asked, times: evenMix(asked, electionTimes({ ...hanging, quietShare: 1 })) };
  }

  /** Deals the times out evenly, from the shortest to the longest: few Regions then show the distribution as many do. */
  private end({ gaps, times, asked }: Group, nowMs: number): void {
    const last = gaps.length - 1;
    for (let rank = 0; rank <= last; rank++) {
      const [gap] = gaps.splice(this.random.below(gaps.length), 1);
      if (gap === undefined) continue;
      const unit = last === 0 ? 0.5 : rank / last;
      gap.toMs = nowMs + times.at(unit);
      gap.askedMs = nowMs + (asked?.at(unit) ?? never);
      gap.halfMs = gap.isElection ? nowMs + (asked ?? times).at(0.5) : never;
    }
  }

  /** Stores are back: Regions that slept through the hang or the pause of their leader go on with it. */
  resume(isUp: (storeId: number) => boolean, nowMs: number): void {
    for (const { gap } of this.last.values()) {
      if (gap.leader === undefined || !isUp(gap.leader)) continue;
      gap.backMs = Math.min(gap.backMs, nowMs);
      if (gap.isElection && (gap.loss === 'hang' || gap.loss === 'pause'))
        gap.toMs = Math.min(gap.toMs, nowMs);
    }
  }
}
