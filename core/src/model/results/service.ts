/** What is left of the components that every query needs, after a failure. */

export interface Service {
  readonly pd: 'quorum' | 'lost' | 'unknown';
  /** Share of TiDB servers left for certain; 1 where the cluster lists none (then `assumptions` says so). */
  readonly tidb: number;
  /** Share of TiDB servers of which nothing says whether they stand in a failed domain; absent where there is none. */
  readonly tidbUnknown?: number;
  /** Share of TiFlash nodes left; absent without TiFlash. */
  readonly tiflash?: number;
  /** The same for TiProxy as `tidb` and `tidbUnknown`; absent without TiProxy. */
  readonly tiproxy?: number;
  readonly tiproxyUnknown?: number;
  /** The plan says that applications connect through TiProxy. */
  readonly needsTiproxy?: true;
  /** For certain: PD and TiDB still serve, no Region is without a quorum, and nothing is overloaded. */
  readonly ok: boolean;
}

/** Returns the component without which no query succeeds, if it is gone for certain. */
export function stoppedPart(service: Omit<Service, 'ok'>): 'pd' | 'tidb' | 'tiproxy' | undefined {
  const { pd, tidb, tidbUnknown = 0, tiproxy = 1, tiproxyUnknown = 0, needsTiproxy } = service;
  if (pd === 'lost') return 'pd';
  if (tidb + tidbUnknown === 0) return 'tidb';
  return needsTiproxy && tiproxy + tiproxyUnknown === 0 ? 'tiproxy' : undefined;
}

/** Returns whether no query succeeds, because PD, TiDB or TiProxy is gone for certain. */
export function stopsService(service: Omit<Service, 'ok'>): boolean {
  return stoppedPart(service) !== undefined;
}
