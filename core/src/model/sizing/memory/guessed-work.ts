/** Adds the guessed memory of TiDB's working connections to its load, for a count that must allow for it. `size` adds no nodes for that guess. */

import type { Demand } from '../demand';
import type { Work } from '../work';
import { defaultLimitShare } from './sessions';

/** Returns TiDB's memory work with the middle of the guess, scaled so that it fits into TiDB's own limit. Other works stay. */
export function withGuessedSessions(work: Work, { sheet, growing }: Demand): Work {
  if (work.component !== 'tidb' || work.resource !== 'memory') return work;
  const bytes =
    (sheet.value('all_sessions_memory')?.mid ?? 0) - (sheet.value('least_sessions_memory')?.mid ?? 0);
  if (bytes <= 0) return work;
  return {
    ...work,
    amount: (outlook, stores) =>
      (work.amount(outlook, stores) + bytes * growing.queries(outlook.month, 'mid')) / defaultLimitShare,
  };
}
