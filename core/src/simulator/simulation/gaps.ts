/** Records "gaps": the periods in which a simulated Region has no leader. Their lengths come from the election engine. */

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
  /** The id of the simulated Region. */
  readonly region: number;
  /** The Region's current share of all Regions. `Gaps.corrections` accounts for earlier values. */
  share: number;
  readonly fromMs: number;
  /** The end of the gap. Infinite while the Region has no quorum. */
  toMs: number;
  /** The end of the gap if requests wake the Region sooner, as in a hang. Otherwise infinite. */
  askedMs: number;
  /** The median end of the gaps of Regions that lost their leader in the same way and receive requests. */
  halfMs: number;
  /** True if the Region kept its quorum throughout. */
  isElection: boolean;
  readonly loss: Loss;
  /** The id of the previous leader's store. */
  readonly leader: number | undefined;
  /** The time at which the previous leader's store came back. Infinite if it has not. */
  backMs: number;
}

/** Regions whose elections follow the same distribution. */
interface Group {
  readonly times: ElectionTimes;
  /** The times of Regions that receive requests, if they differ from the others. */
  readonly asked?: ElectionTimes;
  readonly gaps: Gap[];
}

const never = Number.POSITIVE_INFINITY;

export class Gaps {
  readonly all: Gap[] = [];
  /** For each change of an open gap's share, the difference that applied until that change. */
  readonly corrections: Span[] = [];
  /** The last gap of each Region by its id, and the number of voters that were up in it. */
  private readonly last = new Map<number, { readonly gap: Gap; readonly up: number }>();
  private readonly random: RandomStream;

  constructor(
    private readonly cluster: Description,
    seed: number,
  ) {
    this.random = randomStream(seed, 'election times');
  }

  /** Opens, extends or ends gaps. A Region that loses its next leader during an election has one longer gap. */
  note(elections: readonly Election[], loss: Loss, nowMs: number): void {
    const settings = this.cluster.raftstore;
    // Thousands of Regions share the same few distributions.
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
      // In a partition all voters are up, but the old leader is still unreachable.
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

  /** Ends the gaps at evenly spaced quantiles in random order, so that a few Regions show the whole distribution. */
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

  /** Records that stores are back. A Region that hibernated through its leader's hang or pause keeps that leader. */
  resume(isUp: (storeId: number) => boolean, nowMs: number): void {
    for (const { gap } of this.last.values()) {
      if (gap.leader === undefined || !isUp(gap.leader)) continue;
      gap.backMs = Math.min(gap.backMs, nowMs);
      if (gap.isElection && (gap.loss === 'hang' || gap.loss === 'pause'))
        gap.toMs = Math.min(gap.toMs, nowMs);
    }
  }
}
