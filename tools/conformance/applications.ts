/** The CPU time that `size` expects of an application against measured ones. `measurements/README.md` describes the runs. */

import { type QueryRole, queryRoles } from '#core/base/facts/query-costs';
import { expectedMicros, geometricMean, machineFactor, type Run } from '../calibrate/applications/runs';
import type { Aim, Note, Suite } from './suite';

/** The measurements may lie above the estimate, because the measuring machine was small. */
const [ratioLeast, ratioMost] = [1, 1.5];
const [inRangeLeast, widthMost] = [0.8, 8];

export const applications: Suite = {
  kind: 'aims',
  endings: ['.json'],
  run: (files) => {
    const runs = files.flatMap(({ text }): Run[] => JSON.parse(text));
    return runs.some(({ kind }) => kind === 'application')
      ? queryRoles.flatMap((role) => aimsOf(runs, role))
      : [];
  },
};

function aimsOf(runs: readonly Run[], role: QueryRole): (Aim | Note)[] {
  const machine = machineFactor(runs, role);
  const rows = runs
    .filter(({ kind }) => kind === 'application')
    .map((run) => ({ name: run.name, took: run.micros[role] / machine, ...expectedMicros(run, role) }));
  const ratio = geometricMean(rows.map(({ took, mid }) => took / mid));
  const width = geometricMean(rows.map(({ low, high }) => high / low));
  const inRange = rows.filter(({ took, low, high }) => took >= low && took <= high).length;
  return [
    ...rows.map(({ name, took, low, mid, high }) => ({
      note: `${role}, ${name}: took ${took.toFixed(0)} µs, expected ${mid.toFixed(0)} (${low.toFixed(0)} to ${high.toFixed(0)})`,
    })),
    {
      name: `${role}: measured ÷ middle estimate`,
      wanted: `${ratioLeast} to ${ratioMost}`,
      got: ratio.toFixed(2),
      ok: ratio >= ratioLeast && ratio <= ratioMost,
    },
    {
      name: `${role}: applications in range`,
      wanted: `at least ${100 * inRangeLeast} %`,
      got: `${inRange} of ${rows.length}`,
      ok: inRange >= inRangeLeast * rows.length,
    },
    {
      name: `${role}: high ÷ low end of the range`,
      wanted: `at most ${widthMost}`,
      got: width.toFixed(1),
      ok: width <= widthMost,
    },
  ];
}
