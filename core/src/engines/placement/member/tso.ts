/**
 * PD's timestamps: a physical part in milliseconds and 18 bits that count within it, never beyond a bound that etcd has.
 * Source: tikv/pd pkg/tso/tso.go and pkg/utils/tsoutil.
 */

/** Timestamps for one physical part. */
export const logicalLimit = 1 << 18;
/** From half of them on the physical part moves ahead of the clock. */
const logicalHalf = logicalLimit / 2;
const guardMs = 1;

export interface TsoConfig {
  readonly updateIntervalMs: number;
  /** How far ahead of the physical part the bound in etcd is. */
  readonly saveIntervalMs: number;
}

export const defaultTso: TsoConfig = { updateIntervalMs: 50, saveIntervalMs: 5000 };

export interface TsoState {
  readonly physicalMs: number;
  readonly logical: number;
  /** What etcd holds: no timestamp reaches it, whoever leads. */
  readonly savedMs: number;
}

/** A member that becomes the leader goes on after what etcd holds, whatever its clock says. */
export function startTso(savedMs: number, nowMs: number, config = defaultTso): TsoState {
  const physicalMs = Math.max(nowMs, savedMs + guardMs);
  return { physicalMs, logical: 0, savedMs: physicalMs + config.saveIntervalMs };
}

export interface TsoUpdate {
  readonly state: TsoState;
  /** The bound was moved: etcd has had to take it. */
  readonly saves: boolean;
}

/** The periodic update. A clock that goes back changes nothing. */
export function updateTso(state: TsoState, nowMs: number, config = defaultTso): TsoUpdate {
  const physicalMs = nextPhysical(state, nowMs);
  if (physicalMs === state.physicalMs) return { state, saves: false };
  const saves = state.savedMs - physicalMs <= guardMs;
  const savedMs = saves ? physicalMs + config.saveIntervalMs : state.savedMs;
  return { state: { physicalMs, logical: 0, savedMs }, saves };
}

function nextPhysical({ physicalMs, logical }: TsoState, nowMs: number): number {
  if (nowMs - physicalMs > guardMs) return nowMs;
  return logical > logicalHalf ? physicalMs + 1 : physicalMs;
}
