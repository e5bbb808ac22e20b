/** This module defines the curves that a simulation measures over time. */

import { type Template, tr } from '#core/base';
import { hasKnownDisks, isInS3, type SimulateResult } from '#core/model';

/** A fraction over time, as a step function. `tMs` counts from the first event. */
export type Shares = readonly { readonly tMs: number; readonly share: number }[];

export interface Curve {
  readonly name: Template;
  /** The CSS classes, as in `Series`. */
  readonly look: string;
  readonly sharesOf: (result: SimulateResult) => Shares;
}

export const failedRequests: Curve = {
  name: tr('Waiting or failed requests'),
  look: 'failed area',
  sharesOf: ({ client }) => client.errors,
};

export const missingCopies: Curve = {
  name: tr('Regions missing a copy'),
  look: 'warning dashed',
  sharesOf: ({ curve }) => curve.map(({ tMs, underReplicated }) => ({ tMs, share: underReplicated })),
};

/**
 * Returns the used fraction of each store's disk at a time, in the order of `stores`. The data of all stores on that
 * disk counts, except data in S3.
 */
export function diskShares({ curve, stores }: SimulateResult, tMs: number): number[] {
  const { usedShare = [] } = curve.findLast((point) => point.tMs <= tMs) ?? curve[0] ?? {};
  const disks = stores.map(({ sharedDisk, address }) => sharedDisk ?? address);
  const sums = new Map<string, number>();
  const local = stores.map((store, at) => (isInS3(store) ? 0 : (usedShare[at] ?? 0)));
  for (const [at, disk] of disks.entries()) sums.set(disk, (sums.get(disk) ?? 0) + (local[at] ?? 0));
  return disks.map((disk) => sums.get(disk) ?? 0);
}

/** The curve of the fullest disk. It is empty if the amount of data or the size of a disk is only assumed. */
export const fullestDisk: Curve = {
  name: tr('Fullest disk'),
  look: 'information',
  sharesOf: (result) => {
    if (!hasKnownDisks(result)) return [];
    const { curve, series, absences } = result;
    const fullestAt = (tMs: number) =>
      series?.findLast((point) => point.tMs <= tMs)?.fullest ?? Math.max(0, ...diskShares(result, tMs));
    // A scenario fills a disk with other files, which the samples do not count.
    const filled = absences.filter(({ why }) => why === 'fullDisk');
    const times = [
      ...(series ?? curve).map(({ tMs }) => tMs),
      ...filled.flatMap(({ fromMs, toMs }) => [fromMs, toMs ?? fromMs]),
    ];
    return times
      .sort((a, b) => a - b)
      .map((tMs) => ({
        tMs,
        share: filled.some(({ fromMs, toMs }) => fromMs <= tMs && (toMs === null || tMs < toMs))
          ? 1
          : fullestAt(tMs),
      }));
  },
};

export const allCurves = [failedRequests, missingCopies, fullestDisk];

/** The smallest change of a fraction that is visible in a chart. */
const flatBelow = 0.002;

export function changes(shares: Shares, least = flatBelow): boolean {
  return shares.some(({ share }) => Math.abs(share - (shares[0]?.share ?? 0)) > least);
}
