import type { Terminal } from './terminal';

/** Nothing is said of what takes less. */
const quietMs = 5000;

/** Says on standard error how far something is that takes long: a plain line, and ever fewer of them. */
export class Progress {
  private readonly startMs: number;
  private nextMs = quietMs;
  private share: number | undefined;

  constructor(
    private readonly what: string,
    private readonly terminal: Pick<Terminal, 'err' | 'nowMs'>,
  ) {
    this.startMs = terminal.nowMs();
  }

  /** `told`: the share that is done, from 0 to 1; without it, as before. Where nobody knows how much is left, the time spent is told. */
  reached(stated?: number): void {
    const share = stated === undefined ? this.share : Math.max(stated, this.share ?? 0);
    this.share = share;
    const spentMs = this.terminal.nowMs() - this.startMs;
    if (spentMs < this.nextMs) return;
    this.nextMs = spentMs * 2;
    const done = share === undefined ? `${Math.round(spentMs / 1000)} s …` : `${Math.floor(share * 100)} %`;
    this.terminal.err(`${this.what}: ${done}\n`);
  }
}
