import type { Terminal } from './terminal';

/** The time after which the first progress line is printed. */
const firstLineDelayMs = 5000;

/** Reports the progress of a long task on standard error. Without a ticker, as in a log, it prints lines at doubling intervals. */
export class ProgressLine {
  private readonly startMs: number;
  /** The time since the start at which the next line is due. */
  private nextLineMs = firstLineDelayMs;
  private fractionDone: number | undefined;

  constructor(
    private readonly label: string,
    private readonly terminal: Pick<Terminal, 'err' | 'nowMs' | 'ticker'>,
  ) {
    this.startMs = terminal.nowMs();
  }

  /** Works like `report`. A terminal shows both numbers instead of their ratio, unless there is only one item. */
  count(done: number, total: number): void {
    if (total > 1) this.terminal.ticker?.count(done, total);
    this.report(done / total);
  }

  /**
   * Records the completed fraction, from 0 to 1, and prints it if a line is due. The fraction never decreases, and
   * stays the same without `newFraction`. If no fraction is known, the elapsed time is printed.
   */
  report(newFraction?: number): void {
    const fraction =
      newFraction === undefined ? this.fractionDone : Math.max(newFraction, this.fractionDone ?? 0);
    this.fractionDone = fraction;
    this.terminal.ticker?.report(fraction ?? 0);
    const spentMs = this.terminal.nowMs() - this.startMs;
    if (this.terminal.ticker || spentMs < this.nextLineMs) return;
    this.nextLineMs = spentMs * 2;
    const progressText =
      fraction === undefined ? `${Math.round(spentMs / 1000)} s …` : `${Math.floor(fraction * 100)} %`;
    this.terminal.err(`${this.label}: ${progressText}\n`);
  }
}
