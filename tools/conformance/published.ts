/**
 * Checks the fit of `tools/calibrate` against published measurements. Each report is judged by a fit to all others.
 * Only the last aim runs `size`, with the shipped coefficients. The others judge the predictor, which does not ship.
 */
import { cpuLimit } from '#core/engines/formula/catalogue/compute';
import { errorsOf } from '../calibrate/errors';
import { capacityRatio, type HeldOut, holdOut, kinds, ratioOf } from '../calibrate/held-out';
import { fittedRuns, readPoints, runsOf } from '../calibrate/points';
import { sizedCapacity } from '../calibrate/sized-capacity';
import type { Aim, Suite } from './suite';

/** Absolute errors in percent. `beside` is quoted from the survey that gathered the reports, not computed here. */
const aims = [
  {
    kind: 'seen',
    name: 'throughput, known environment',
    median: 8,
    p90: 22,
    beside: 'repeated runs 2.3 / 9.3 %, nearest neighbour 10 / 46 %, simple two-tier model 8 / 27 %',
  },
  { kind: 'unseen', name: 'throughput, new environment', median: 20, p90: 50 },
  { kind: 'p95', name: 'p95', median: 13, p90: 29, beside: 'repeated runs 3.6 / 19.7 %' },
  { kind: 'pointP95', name: 'p95 of point gets', median: 20, p90: 40 },
  { kind: 'cpu', name: 'CPU time of a query', median: 10, p90: 20 },
] as const;

export const published: Suite = {
  kind: 'aims',
  endings: ['.json'],
  run: (files) => {
    const points = files.flatMap(({ text }) => readPoints(text));
    const runs = runsOf(points);
    const known = new Map([...fittedRuns(), ...runs].map((run) => [JSON.stringify(run), run]));
    const heldOut = holdOut(runs, [...known.values()]);
    const held = heldOut.filter(
      ({ predicted: { low, high }, measured }) => low <= measured && measured <= high,
    );
    return [
      ...shareAim('points predicted', runs.length, points.length, 100, 100),
      ...aims.flatMap((aim) => errorAim(aim, heldOut.filter(kinds[aim.kind]))),
      ...shareAim('figures within the 80 % interval', held.length, heldOut.length, 70, 90),
      ...peakAim(
        'peaks below the load that a fit without their report allows',
        heldOut.filter(kinds.peak).map(capacityRatio),
      ),
      ...peakAim(
        'peaks below the load that size allows',
        runs.flatMap((run) => (run.isPeak && run.throughput ? sizedCapacity(run) / run.throughput : [])),
      ),
    ];
  },
};

/** `ratios` are the predicted capacities divided by the measured peaks. */
function peakAim(name: string, ratios: readonly number[]): Aim[] {
  const overloaded = ratios.filter((ratio) => ratio * cpuLimit > 1);
  return shareAim(name, overloaded.length, ratios.length, 0, 10).map((aim) => ({
    ...aim,
    got: `${aim.got}; its capacity errs by ${printErrors(ratios)}`,
  }));
}

function errorAim(aim: (typeof aims)[number], judged: readonly HeldOut[]): Aim[] {
  if (judged.length === 0) return [];
  const ours = judged.map(ratioOf);
  const nearest = judged.flatMap(({ neighbour, measured }) =>
    neighbour === undefined ? [] : [neighbour / measured],
  );
  const { median, p90 } = errorsOf(ours);
  const beside = 'beside' in aim ? `; quoted for comparison: ${aim.beside}` : '';
  return [
    {
      name: `${aim.name} (median / 90th percentile)`,
      wanted: `${aim.median} / ${aim.p90} %`,
      got: `${printErrors(ours)}; nearest neighbour ${printErrors(nearest)}${beside}`,
      ok: median <= aim.median && p90 <= aim.p90,
    },
  ];
}

function printErrors(ratios: readonly number[]): string {
  const { points, median, p90 } = errorsOf(ratios);
  return points === 0 ? 'none' : `${median.toFixed(1)} / ${p90.toFixed(1)} % on ${points} points`;
}

/** `least` and `most` in percent. */
function shareAim(name: string, some: number, all: number, least: number, most: number): Aim[] {
  const share = (100 * some) / all;
  const wanted = least === most ? `${most} %` : `${least}–${most} %`;
  return all === 0
    ? []
    : [
        {
          name,
          wanted,
          got: `${share.toFixed(1)} % (${some} of ${all})`,
          ok: least <= share && share <= most,
        },
      ];
}
