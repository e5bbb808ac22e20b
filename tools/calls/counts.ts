/** Compares counts of calls with the stored ones. */

/** `all` counts the calls of every function, ours and those of the libraries. The other keys name single functions. */
export type Counts = Readonly<Record<string, number>>;

/** The share by which a count may exceed the stored one. */
export const tolerance = 0.05;

export interface Comparison {
  /** A sentence for each count that has grown too much. */
  readonly faults: readonly string[];
  /** True if the stored total is so high that it would hide a later growth. */
  readonly hasFallen: boolean;
}

/** Compares the counts of one workload. A count that is not stored is taken as 0. */
export function compared(counts: Counts, stored: Counts = {}): Comparison {
  const faults = Object.entries(counts).flatMap(([name, count]) => {
    const before = stored[name] ?? 0;
    return count > before * (1 + tolerance)
      ? `The calls of ${name === 'all' ? 'all functions' : name} rose from ${printed(before)} to ${printed(count)}.`
      : [];
  });
  return { faults, hasFallen: (counts.all ?? 0) < (stored.all ?? 0) * (1 - tolerance) };
}

export function printed(count: number): string {
  return count.toLocaleString('en');
}
