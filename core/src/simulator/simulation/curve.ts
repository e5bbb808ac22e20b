/** The state of a repair at one moment: the share of under-replicated Regions, and the used bytes of each store. */
export interface RepairSample {
  readonly tMs: number;
  readonly underReplicated: number;
  readonly usedBytes: readonly number[];
}

type Timed<Figures> = Figures & { readonly tMs: number };

const maxSamples = 160;

/**
 * Records some figures at regular intervals, for a duration that is not known in advance. When there are too many
 * samples, it drops every other one and doubles the spacing.
 */
export class CurveRecorder<Figures> {
  private samples: Timed<Figures>[] = [];
  private readonly pinned: Timed<Figures>[] = [];
  private spacingMs = 1000;
  private nextMs = 0;
  private latestMs = 0;

  /** Adds a sample that is never dropped. */
  pin(sample: Timed<Figures>): void {
    if (this.pinned.at(-1)?.tMs === sample.tMs) this.pinned.pop();
    this.pinned.push(sample);
    this.latestMs = Math.max(this.latestMs, sample.tMs);
  }

  /** Calls `take` and records the result only if a sample is due. */
  offer(tMs: number, take: () => Figures): void {
    if (tMs < this.nextMs) return;
    this.samples.push({ tMs, ...take() });
    this.latestMs = Math.max(this.latestMs, tMs);
    if (this.samples.length >= maxSamples) {
      this.samples = this.samples.filter((_, index) => index % 2 === 0);
      this.spacingMs *= 2;
    }
    this.nextMs = tMs + this.spacingMs;
  }

  /** Applies `change` to the samples after `tMs`, for an event that was not known when they were taken. */
  amend(tMs: number, change: (sample: Timed<Figures>) => Figures): void {
    if (tMs >= this.latestMs) return;
    for (const samples of [this.samples, this.pinned]) {
      samples.forEach((sample, index) => {
        if (sample.tMs > tMs) samples[index] = { ...change(sample), tMs: sample.tMs };
      });
    }
  }

  /** Returns all samples in order, with a final sample of the end state even if none is due. */
  finish(tMs: number, take: () => Figures): readonly Timed<Figures>[] {
    const lastMs = this.samples.at(-1)?.tMs ?? 0;
    if (lastMs >= tMs) this.samples.pop();
    const endMs = Math.max(tMs, lastMs);
    this.samples.push({ tMs: endMs, ...take() });
    const pinned = this.pinned.filter((sample) => sample.tMs !== endMs);
    const pinnedAt = new Set(pinned.map((sample) => sample.tMs));
    const others = this.samples.filter((sample) => !pinnedAt.has(sample.tMs));
    return [...pinned, ...others].sort((a, b) => a.tMs - b.tMs);
  }
}
