/** Defines the curves that a simulation measures over time. */

import { type Template, tr } from '#core/base';
import { hasKnownDisks, hasOnlySlowDisks, isInS3, type SimulateResult } from '#core/model';

/** A fraction over time, as a step function. `tMs` counts from the first event. */
export type ShareCurve = readonly { readonly tMs: number; readonly share: number }[];

export interface ChartCurve {
  readonly name: Template;
  /** The CSS classes of the curve's line: a colour, and optionally `area` or `dashed`. */
  readonly cssClasses: string;
  readonly sharesOf: (result: SimulateResult) => ShareCurve;
}

export const failedRequests: ChartCurve = {
  name: tr('Waiting or failed requests'),
  cssClasses: 'failed area',
  sharesOf: ({ client }) => client.errors,
};

const slowRequestsName = tr('Requests that wait for a slow disk');

/** Returns the name of a curve in a chart of these runs. */
export function curveName(curve: ChartCurve, runs: readonly SimulateResult[]): Template {
  return curve === failedRequests && runs.every(hasOnlySlowDisks) ? slowRequestsName : curve.name;
}

export const missingCopies: ChartCurve = {
  name: tr('Regions missing a replica'),
  cssClasses: 'warning dashed',
  sharesOf: ({ curve }) => curve.map(({ tMs, underReplicated }) => ({ tMs, share: underReplicated })),
};

/**
 * Returns how full each store's disk is at `tMs`, in the order of `stores`. If stores share a disk, their data is added
 * up. Data in S3 does not count.
 */
export function diskShares({ curve, stores }: SimulateResult, tMs: number): number[] {
  const { usedShare = [] } = curve.findLast((point) => point.tMs <= tMs) ?? curve[0] ?? {};
  const usedByStore = stores.map((store, index) => (isInS3(store) ? 0 : (usedShare[index] ?? 0)));
  if (stores.every(({ sharedDisk }) => sharedDisk === undefined)) return usedByStore;
  const diskIdByStore = stores.map(({ sharedDisk, address }) => sharedDisk ?? address);
  const usedByDisk = new Map<string, number>();
  for (const [index, disk] of diskIdByStore.entries())
    usedByDisk.set(disk, (usedByDisk.get(disk) ?? 0) + (usedByStore[index] ?? 0));
  return diskIdByStore.map((disk) => usedByDisk.get(disk) ?? 0);
}

/** The curve of the fullest disk. It is empty if the amount of data or the size of a disk is only assumed. */
export const fullestDisk: ChartCurve = {
  name: tr('Fullest disk'),
  cssClasses: 'information',
  sharesOf: (result) => {
    if (!hasKnownDisks(result)) return [];
    const { curve, series, absences } = result;
    // A simulation of writes has `series`, which records the fullest disk directly.
    const fullestAt = (tMs: number) =>
      series?.findLast((point) => point.tMs <= tMs)?.fullest ?? Math.max(0, ...diskShares(result, tMs));
    // A scenario can fill a disk with other files, which the measured usage leaves out. Count that disk as full
    // during such a period.
    const fullDiskPeriods = absences.filter(({ why }) => why === 'fullDisk');
    const times = [
      ...(series ?? curve).map(({ tMs }) => tMs),
      ...fullDiskPeriods.flatMap(({ fromMs, toMs }) => [fromMs, toMs ?? fromMs]),
    ];
    return times
      .sort((a, b) => a - b)
      .map((tMs) => ({
        tMs,
        share: fullDiskPeriods.some(({ fromMs, toMs }) => fromMs <= tMs && (toMs === null || tMs < toMs))
          ? 1
          : fullestAt(tMs),
      }));
  },
};

export const allCurves = [failedRequests, missingCopies, fullestDisk];

/** The smallest change of a fraction that is visible in a chart. */
const minVisibleChange = 0.002;

/** Returns true if a curve ever differs from its first value by more than `minChange`. */
export function hasVisibleChange(shares: ShareCurve, minChange = minVisibleChange): boolean {
  return shares.some(({ share }) => Math.abs(share - (shares[0]?.share ?? 0)) > minChange);
}
