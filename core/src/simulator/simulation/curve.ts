/** The world at one moment. Bytes a store, in the order of the stores; a share of the Regions. */
export interface Sample {
  readonly tMs: number;
  readonly underReplicated: number;
  readonly usedBytes: readonly number[];
}

type Timed<Figures> = Figures & { readonly tMs: number };

const samplesMax = 160;

/**
 * Keeps samples at even distances without knowing beforehand how long it will take: when there are too many, every other one goes
 * and the distance doubles.
 */
export class Curve<Figures> {
  private samples: Timed<Figures>[] = [];
  private readonly pinned: Timed<Figures>[] = [];
  private distanceMs = 1000;
  private nextMs = 0;
  private latestMs = 0;

  /** A moment that every picture of it must have. */
  pin(sample: Timed<Figures>): void {
    if (this.pinned.at(-1)?.tMs === sample.tMs) this.pinned.pop();
    this.pinned.push(sample);
    this.latestMs = Math.max(this.latestMs, sample.tMs);
  }

  /** Asks for a sample only when one is due. */
  offer(tMs: number, take: () => Figures): void {
    if (tMs < this.nextMs) return;
    this.samples.push({ tMs, ...take() });
    this.latestMs = Math.max(this.latestMs, tMs);
    if (this.samples.length >= samplesMax) {
      this.samples = this.samples.filter((_, index) => index % 2 === 0);
      this.distanceMs *= 2;
    }
    this.nextMs = tMs + this.distanceMs;
  }

  /** Something changes at `tMs` that was not known when the samples of later moments were taken. */
  amend(tMs: number, change: (sample: Timed<Figures>) => Figures): void {
    if (tMs >= this.latestMs) return;
    for (const samples of [this.samples, this.pinned]) {
      for (const [index, sample] of samples.entries())
        if (sample.tMs > tMs) samples[index] = { ...change(sample), tMs: sample.tMs };
    }
  }

  /** The samples, with a last one at the end whether due or not: what is there then, and not what was when it was sent. */
  finish(tMs: number, take: () => Figures): readonly Timed<Figures>[] {
    const last = this.samples.at(-1)?.tMs ?? 0;
    if (last >= tMs) this.samples.pop();
    const endMs = Math.max(tMs, last);
    this.samples.push({ tMs: endMs, ...take() });
    const pinned = this.pinned.filter((sample) => sample.tMs !== endMs);
    const pinnedAt = new Set(pinned.map((sample) => sample.tMs));
    const others = this.samples.filter((sample) => !pinnedAt.has(sample.tMs));
    return [...pinned, ...others].sort((a, b) => a.tMs - b.tMs);
  }
}
