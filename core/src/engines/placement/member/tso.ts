/**
 * Models PD's timestamp oracle (TSO). A timestamp has a physical part in milliseconds and an 18-bit logical counter.
 * The physical part stays below a bound that is saved in etcd. Source: tikv/pd pkg/tso/tso.go and pkg/utils/tsoutil.
 */

/** The number of timestamps for one physical value. */
export const logicalLimit = 1 << 18;
/** Above this logical count, the physical part advances even if the clock has not. */
const logicalHalf = logicalLimit / 2;
/** PD's safety margin for comparing the physical part with the clock or with the saved bound. */
const guardMs = 1;

export interface TsoConfig {
  readonly updateIntervalMs: number;
  /** How far ahead of the physical part PD saves the bound in etcd. */
  readonly saveIntervalMs: number;
}

export const defaultTso: TsoConfig = { updateIntervalMs: 50, saveIntervalMs: 5000 };

export interface TsoState {
  readonly physicalMs: number;
  readonly logical: number;
  /** The bound that is saved in etcd. No leader issues a timestamp that reaches it. */
  readonly savedMs: number;
}

/** Returns the state of a new leader, which starts after the saved bound even if its own clock is behind. */
export function startTso(savedMs: number, nowMs: number, config = defaultTso): TsoState {
  const physicalMs = Math.max(nowMs, savedMs + guardMs);
  return { physicalMs, logical: 0, savedMs: physicalMs + config.saveIntervalMs };
}

export interface TsoUpdate {
  readonly state: TsoState;
  /** True if the bound moved, which needs a write to etcd. */
  readonly saves: boolean;
}

/** Performs the periodic update. Timestamps never go back, even if the clock does. */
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
