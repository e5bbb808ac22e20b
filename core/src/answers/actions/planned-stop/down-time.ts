/** Chooses the `max-store-down-time` for a planned stop. Source: docs.pingcap.com, pd-configuration-file. */

/** PD should wait this many times the planned duration, because maintenance takes longer than planned. */
const safetyFactor = 1.5;
const tenMinutesMs = 600_000;

/** Returns a higher value in whole tens of minutes, or undefined if the stop takes less than two thirds of `presentMs`. */
export function longerDownTimeMs(forMs: number, presentMs: number): number | undefined {
  const wantedMs = forMs * safetyFactor;
  if (wantedMs < presentMs) return undefined;
  return Math.ceil(Math.max(wantedMs, presentMs + 1) / tenMinutesMs) * tenMinutesMs;
}

/** Returns the arguments of pd-ctl that set the value. */
export function setDownTime(ms: number): string {
  return `config set max-store-down-time ${ms % 60_000 === 0 ? `${ms / 60_000}m` : `${ms / 1000}s`}`;
}
