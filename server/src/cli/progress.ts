import type { Terminal } from './terminal';

/** The time after which the first progress line is printed. */
const quietMs = 5000;

/** Reports the progress of long work on standard error, as plain lines at doubling intervals. */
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

  /**
   * Records the completed fraction, from 0 to 1, and prints it if a line is due. Without `stated`, the last fraction
   * is kept. If no fraction is known, the elapsed time is printed.
   */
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
