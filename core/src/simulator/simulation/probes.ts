/** Measures the metrics of expectations while a simulation runs, because the result's curve is too coarse to judge them. */
import type { ScriptExpectation } from './script/script';
import type { SharePoint } from './shares';
import type { Stage } from './stage';

export class Probes {
  private readonly readings = new Map<ScriptExpectation, SharePoint[]>();

  constructor(private readonly stage: Stage) {
    for (const expectation of stage.script.expectations) {
      const share = this.measure(expectation);
      if (share !== undefined) this.readings.set(expectation, [{ tMs: Number.NEGATIVE_INFINITY, share }]);
    }
  }

  /** The next time that an expectation names. */
  get nextMs(): number {
    const { script, writing } = this.stage;
    const times = [...(writing === undefined ? this.readings.keys() : script.expectations)]
      .flatMap(({ at, fromMs }) => [at, fromMs])
      .filter((ms) => typeof ms === 'number');
    return Math.min(...times.filter((ms) => ms > this.stage.nowMs));
  }

  read(): void {
    for (const [expectation, points] of this.readings) {
      const share = this.measure(expectation) ?? 0;
      if (points.at(-1)?.share !== share) points.push({ tMs: this.stage.nowMs, share });
    }
  }

  /** Returns the recorded curve of an expectation on `lost`, `degraded` or `usedShare`. */
  of(expectation: ScriptExpectation): readonly SharePoint[] {
    return this.readings.get(expectation) ?? [];
  }

  private measure({ metric, stores }: ScriptExpectation): number | undefined {
    const { stage } = this;
    if (metric === 'lost') return stage.periods.at(-1)?.lost ?? 0;
    if (metric === 'degraded') return stage.ledger.missingShare;
    if (metric !== 'usedShare') return undefined;
    return Math.max(0, ...stage.storesOf(stores).map(({ place }) => stage.world.usedShare(place)));
  }
}
