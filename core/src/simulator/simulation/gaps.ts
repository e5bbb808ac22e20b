/** When each played Region is without a leader. The times are drawn from Raft groups that play the same loss. */

import { cached } from '../../base/collections/maps';
import { type RandomStream, randomStream } from '../../base/random';
import type { ElectionTimes } from '../../engines/elections/distribution';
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
  /** The Region had a quorum all along. */
  isElection: boolean;
  readonly loss: Loss;
  /** The store that led before, by its id. */
  readonly leader: number | undefined;
  /** When that store was back, if it is. */
  backMs: number;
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
    const { raftstore: settings, requests } = this.cluster;
    // Thousands of Regions ask the same few questions.
    const known = new Map<string, { readonly times: ElectionTimes; readonly gaps: Gap[] }>();
    for (const { before, share, hasQuorum, voters, up } of elections) {
      const last = this.last.get(before.id);
      const open = last !== undefined && last.gap.toMs > nowMs ? last : undefined;
      const gap = open?.gap ?? {
        region: before.id,
        share,
        fromMs: nowMs,
        toMs: never,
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
        gap.toMs = never;
        gap.isElection = false;
        continue;
      }
      // Behind a cut line all voters are up, and still the old leader is out of reach.
      const waited = Math.min(open?.up ?? 0, Math.floor(voters / 2));
      const isReturn = before.leader === null || voters < 3;
      const group = cached(known, `${isReturn} ${voters} ${up} ${waited} ${gap.loss}`, () => ({
        gaps: [],
        times: electionTimes(
          isReturn
            ? {
                settings,
                voters,
                survivors: waited,
                returning: up - waited,
                isPowerCut: gap.loss === 'power',
              }
            : {
                settings,
                voters,
                survivors: Math.min(up, voters - 1),
                how: loss,
                latencyMs: requests.latencyMs,
              },
        ),
      }));
      group.gaps.push(gap);
    }
    for (const { times, gaps } of known.values()) this.end(gaps, times, nowMs);
  }

  /** Deals the times out evenly, from the shortest to the longest: few Regions then show the distribution as many do. */
  private end(gaps: Gap[], times: ElectionTimes, nowMs: number): void {
    const last = gaps.length - 1;
    for (let rank = 0; rank <= last; rank++) {
      const [gap] = gaps.splice(this.random.below(gaps.length), 1);
      if (gap !== undefined) gap.toMs = nowMs + times.at(last === 0 ? 0.5 : rank / last);
    }
  }

  /** Stores are back: Regions that slept through the hang of their leader go on with it. */
  resume(isUp: (storeId: number) => boolean, nowMs: number): void {
    for (const { gap } of this.last.values()) {
      if (gap.leader === undefined || !isUp(gap.leader)) continue;
      gap.backMs = Math.min(gap.backMs, nowMs);
      if (gap.isElection && gap.loss === 'hang') gap.toMs = Math.min(gap.toMs, nowMs);
    }
  }
}
