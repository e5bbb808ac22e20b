/**
 * Records the metrics for a scenario's expectations while the simulation runs. The curve in the result is too coarse
 * for checking them.
 */
import type { ScriptExpectation } from './script/script';
import type { SharePoint } from './shares';
import type { Stage } from './stage';

export class Probes {
  private readonly curves = new Map<ScriptExpectation, SharePoint[]>();

  constructor(private readonly stage: Stage) {
    for (const expectation of stage.script.expectations) {
      const share = this.measure(expectation);
      if (share !== undefined) this.curves.set(expectation, [{ tMs: Number.NEGATIVE_INFINITY, share }]);
    }
  }

  /**
   * The next time at which the simulation must pause for an expectation. It pauses for the expectations in `curves`, or
   * for all expectations if writes are simulated.
   */
  get nextMs(): number {
    const { script, writing } = this.stage;
    const times = [...(writing === undefined ? this.curves.keys() : script.expectations)]
      .flatMap(({ at, fromMs }) => [at, fromMs])
      .filter((ms) => typeof ms === 'number');
    return Math.min(...times.filter((ms) => ms > this.stage.nowMs));
  }

  /** Records the current value of each measured expectation, if it has changed. */
  recordValues(): void {
    for (const [expectation, points] of this.curves) {
      const share = this.measure(expectation) ?? 0;
      if (points.at(-1)?.share !== share) points.push({ tMs: this.stage.nowMs, share });
    }
  }

  /** Returns the recorded curve of an expectation on `lost`, `degraded` or `usedShare`. */
  curveOf(expectation: ScriptExpectation): readonly SharePoint[] {
    return this.curves.get(expectation) ?? [];
  }

  /** Returns the current value of an expectation's metric, or undefined for a metric that is not measured here. */
  private measure({ metric, stores }: ScriptExpectation): number | undefined {
    const { stage } = this;
    if (metric === 'lost') return stage.periods.at(-1)?.lost ?? 0;
    if (metric === 'degraded') return stage.ledger.missingShare;
    if (metric !== 'usedShare') return undefined;
    return Math.max(
      0,
      ...stage.storesOf(stores).map(({ storeIndex }) => stage.world.space.usedShare(storeIndex)),
    );
  }
}
