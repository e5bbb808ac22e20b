import type { Operator, PriorityLevel } from '../model/operator';
import type { BuildErrorCode } from '../trace';

/** Why no operator could be built. There is one code for each point at which PD's builder fails. */
export interface BuildError {
  readonly code: BuildErrorCode;
  readonly storeId?: number;
}

export type BuildResult =
  { readonly ok: true; readonly operator: Operator } | { readonly ok: false; readonly error: BuildError };

/** Returns the result with another priority for its operator. An error is returned unchanged. */
export function withPriority(result: BuildResult, priority: PriorityLevel): BuildResult {
  return result.ok ? { ok: true, operator: { ...result.operator, priority } } : result;
}
