/** Builds the simulation script for a restart or a scale-in, for users without a scenario file. */

import type { Result } from '../../../base/result';
import type { Description } from '../../../model/description/describe';
import { resolveFailure } from '../../../model/description/failures/failure-domain';
import { nodesIn, type Operation, type Script } from './script';

export interface OneOperation {
  readonly operation: 'restart' | 'scaleIn';
  /** The store's address. If it is absent, the operation applies to all TiKV stores. */
  readonly store?: string;
  readonly seed: number;
}

/** Returns a script whose only step is the operation. */
export function operationScript(
  described: Description,
  { operation, store, seed }: OneOperation,
): Result<Script> {
  const resolved = store === undefined ? undefined : resolveFailure(described, `store=${store}`);
  if (resolved?.ok === false) return resolved;
  const nodes =
    resolved === undefined ? described.nodes.filter(({ role }) => role === 'tikv') : nodesIn(resolved.result);
  const step: Operation = {
    kind: 'do',
    atMs: 0,
    what: operation,
    subject: store ?? 'tikv',
    joins: [],
    leaves: operation === 'scaleIn' ? nodes : [],
    nodes: operation === 'restart' ? nodes : [],
  };
  return {
    ok: true,
    result: { start: described, described, steps: [step], untilMs: undefined, expectations: [], seed },
  };
}
