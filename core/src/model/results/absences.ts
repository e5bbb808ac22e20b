/** Defines the absences of nodes in a simulation. The drawing and the annotations in a file both read them here. */

/**
 * A period in which a node is not a healthy member. With `slowDisk`, `fullDisk`, `clock`, `cut` and `leaving` it
 * still runs.
 */
export interface Absence {
  /** The id of a node, or `s3` for TiFlash's bucket. */
  readonly id: string;
  readonly why:
    | 'crash'
    | 'power'
    | 'hang'
    | 'pause'
    | 'partition'
    | 'restart'
    | 'notJoined'
    | 'removed'
    | 'slowDisk'
    | 'fullDisk'
    | 'clock'
    | 'cut'
    | 'leaving';
  readonly fromMs: number;
  readonly toMs: number | null;
}

/**
 * `failed`: the node does not answer. `impaired`: it runs, but not normally. `outside`: it is not a member of the
 * cluster.
 */
export type AbsenceKind = 'failed' | 'impaired' | 'outside';

export const conditions: Readonly<Record<Absence['why'], AbsenceKind>> = {
  crash: 'failed',
  power: 'failed',
  hang: 'failed',
  pause: 'failed',
  partition: 'failed',
  restart: 'failed',
  slowDisk: 'impaired',
  fullDisk: 'impaired',
  clock: 'impaired',
  cut: 'impaired',
  leaving: 'impaired',
  notJoined: 'outside',
  removed: 'outside',
};

/** Returns the ids of the nodes that are in a condition at `tMs`, in ms from the first event. */
export function idsIn(absences: readonly Absence[], condition: AbsenceKind, tMs: number): Set<string> {
  const now = absences.filter(
    ({ why, fromMs, toMs }) =>
      conditions[why] === condition && fromMs <= tMs && (toMs === null || tMs < toMs),
  );
  return new Set(now.map(({ id }) => id));
}
