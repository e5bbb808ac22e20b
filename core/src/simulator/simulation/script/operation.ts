/** Builds the script of a common operation, for users without a scenario file. */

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

/** Returns the script of a scenario with a single `do` event. */
export function operationScript(
  cluster: Description,
  { operation, store, seed }: OneOperation,
): Result<Script> {
  const found = store === undefined ? undefined : resolveFailure(cluster, `store=${store}`);
  if (found?.ok === false) return found;
  const nodes =
    found === undefined ? cluster.nodes.filter(({ role }) => role === 'tikv') : nodesIn(found.result);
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
    result: { start: cluster, cluster, steps: [step], untilMs: undefined, expectations: [], seed },
  };
}
