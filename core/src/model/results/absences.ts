/** Defines the absences of nodes in a simulation. The diagram of the cluster and the editor's annotations both use them. */

/** A period in which a node is not a healthy member of the cluster. */
export interface Absence {
  /** The id of a node, or `s3` for TiFlash's bucket. */
  readonly id: string;
  /**
   * The cause. These values need an explanation:
   * - `power`: the node has lost power.
   * - `hang`: its raftstore is stuck.
   * - `pause`: its process stands still.
   * - `clock`: its clock is wrong.
   * - `partition`: it is cut off from the network.
   * - `cut`: only some of its links are cut.
   */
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
  /** Null if the absence does not end. */
  readonly toMs: number | null;
}

/**
 * `failed`: the node does not answer. `impaired`: it runs, but not normally. `outside`: it is not a member of the
 * cluster.
 */
export type AbsenceKind = 'failed' | 'impaired' | 'outside';

export const absenceKinds: Readonly<Record<Absence['why'], AbsenceKind>> = {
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

/** Returns the ids of the nodes that have an absence of this kind at `tMs`, in ms from the first event. */
export function idsIn(absences: readonly Absence[], kind: AbsenceKind, tMs: number): Set<string> {
  const current = absences.filter(
    ({ why, fromMs, toMs }) => absenceKinds[why] === kind && fromMs <= tMs && (toMs === null || tMs < toMs),
  );
  return new Set(current.map(({ id }) => id));
}
