/** When each played Region is without a leader. The times are drawn from Raft groups that play the same loss. */

import { cached } from '../../base/collections/maps';
import { type RandomStream, randomStream } from '../../base/random/random';
import {
  type ElectionTimes,
  electionTimes,
  type Loss,
  servingAgain,
} from '../../engines/elections/election-times';
import type { Description } from '../../model/description/describe';
import type { Election } from '../pd/outage';

export interface Gap {
  /** The id of the played Region. */
  readonly region: number;
  /** Of all Regions, when the gap began. */
  readonly share: number;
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
  /** The last gap of each Region by its id, and how many voters were up in it. */
  private readonly last = new Map<number, { readonly gap: Gap; readonly up: number }>();
  private readonly random: RandomStream;

  constructor(
    private readonly cluster: Description,
    private readonly seed: number,
  ) {
    this.random = randomStream(seed, 'election times');
  }

  /** Opens, lengthens or ends gaps. A Region that loses its next leader during an election has one longer gap. */
  note(elections: readonly Election[], loss: Loss, nowMs: number): void {
    const { raftstore: settings, requests } = this.cluster;
    const asked = { settings, seed: this.seed };
    // Thousands of Regions ask the same few questions.
    const known = new Map<string, ElectionTimes>();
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
      this.last.set(before.id, { gap, up });
      if (!hasQuorum) {
        gap.toMs = never;
        gap.isElection = false;
        continue;
      }
      // Behind a cut line all voters are up, and still the old leader is out of reach.
      const waited = Math.min(open?.up ?? 0, Math.floor(voters / 2));
      const isReturn = before.leader === null || voters < 3;
      const times = cached(known, `${isReturn} ${voters} ${up} ${waited} ${gap.loss}`, () =>
        isReturn
          ? servingAgain({
              ...asked,
              voters,
              survivors: waited,
              returning: up - waited,
              isPowerCut: gap.loss === 'power',
            })
          : electionTimes({
              ...asked,
              voters,
              survivors: Math.min(up, voters - 1),
              how: loss,
              latencyMs: requests.latencyMs,
            }),
      );
      gap.toMs = nowMs + times.at(this.random.unit());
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
