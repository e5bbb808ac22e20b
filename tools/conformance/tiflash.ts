/** The CPU time of analytic queries against published times. `measurements/README.md` describes the points. */

import { groupBy } from '#core/base/collections/maps';
import type { CostPerQuery } from '#core/base/facts/query-costs';
import { allInputs, formulasByProfile } from '#core/engines/formula/catalogue';
import { Sheet } from '#core/engines/formula/sheet';
import { quantile } from '../calibrate/errors';
import type { Suite } from './suite';

interface Point {
  readonly report: string;
  readonly role: string;
  readonly seconds: number;
  readonly inputs: { readonly kind: CostPerQuery } & Readonly<
    Record<'rows' | 'nodes' | 'cores' | 'atOnce', number>
  >;
}

const [medianErrorMost, inRangeLeast] = [2.2, 0.7];

export const tiflash: Suite = {
  kind: 'aims',
  endings: ['.json'],
  run: (files) => {
    const sheet = new Sheet(formulasByProfile.physical, allInputs, new Map());
    const { low = 1, high = 1 } = sheet.value('scan_time_error') ?? {};
    const rows = files
      .flatMap(({ text }) => (JSON.parse(text) as { points: Point[] }).points)
      .filter(({ role }) => role === 'predict')
      .map(({ report, seconds, inputs: { kind, rows: scanned, nodes, cores, atOnce } }) => {
        const cpuSeconds = ((sheet.value(`${kind}_scan_time`)?.mid ?? 0) * scanned) / 1e6;
        const ratio = seconds / ((cpuSeconds * atOnce) / (nodes * cores));
        return { report, error: Math.max(ratio, 1 / ratio), isInRange: ratio >= low && ratio <= high };
      });
    if (rows.length === 0) return [];
    const figuresOf = (own: typeof rows) => ({
      error: quantile(
        own.map(({ error }) => error),
        0.5,
      ),
      inRange: own.filter(({ isInRange }) => isInRange).length,
    });
    const all = figuresOf(rows);
    return [
      ...[...groupBy(rows, ({ report }) => report)].map(([report, own]) => {
        const { error, inRange } = figuresOf(own);
        return {
          note: `${report}: median error a factor of ${error.toFixed(1)}, ${inRange} of ${own.length} in range`,
        };
      }),
      {
        name: 'median error',
        wanted: `a factor of at most ${medianErrorMost}`,
        got: all.error.toFixed(2),
        ok: all.error <= medianErrorMost,
      },
      {
        name: 'points in range',
        wanted: `at least ${100 * inRangeLeast} %`,
        got: `${all.inRange} of ${rows.length}`,
        ok: all.inRange >= inRangeLeast * rows.length,
      },
    ];
  },
};
