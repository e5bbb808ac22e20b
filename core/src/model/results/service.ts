/** Describes which of PD, TiDB, TiProxy and TiFlash still serve after a failure. */

export interface Service {
  readonly pd: 'quorum' | 'lost' | 'unknown';
  /**
   * The fraction of the TiDB servers that certainly survive. If the cluster lists no TiDB, the fraction is 1, and the
   * answer lists that as an assumption.
   */
  readonly tidb: number;
  /** The fraction of the TiDB servers that may or may not be in a failed domain. Absent if there are none. */
  readonly tidbUnknown?: number;
  /** The fraction of the TiFlash nodes that survive. Absent without TiFlash. */
  readonly tiflash?: number;
  /** The equivalents of `tidb` and `tidbUnknown` for TiProxy. Absent without TiProxy. */
  readonly tiproxy?: number;
  readonly tiproxyUnknown?: number;
  /** True if the plan says that applications connect through TiProxy. */
  readonly needsTiproxy?: true;
  /** True if it is certain that PD and TiDB still serve, every Region has a quorum, and nothing is overloaded. */
  readonly ok: boolean;
}

/** Returns the component whose loss stops all queries, or undefined if no such component is certainly lost. */
export function stoppedPart(service: Omit<Service, 'ok'>): 'pd' | 'tidb' | 'tiproxy' | undefined {
  const { pd, tidb, tidbUnknown = 0, tiproxy = 1, tiproxyUnknown = 0, needsTiproxy } = service;
  if (pd === 'lost') return 'pd';
  if (tidb + tidbUnknown === 0) return 'tidb';
  return needsTiproxy && tiproxy + tiproxyUnknown === 0 ? 'tiproxy' : undefined;
}

/** Returns true if no query can succeed, because PD, TiDB or TiProxy is certainly lost. */
export function stopsService(service: Omit<Service, 'ok'>): boolean {
  return stoppedPart(service) !== undefined;
}
