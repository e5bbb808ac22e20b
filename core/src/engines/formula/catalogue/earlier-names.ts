/**
 * Keeps the formulas for TiDB's memory that plan files of earlier releases may override. No other formula uses them. If a
 * plan overrides one, `earlierOverrides` connects it to the formulas that count today.
 */
import { tr } from '../../../base/messages/message';
import { assumedSource, type Formula } from '../formula';
import { tidbMemoryFormulas } from './tidb-memory';

const ofPlans = {
  title: tr('Cached execution plans'),
  explanation: tr(
    'This counts only if the plan file sets such a formula. It then replaces `session_memory`.',
  ),
  source: assumedSource,
};

export const earlierFormulas: readonly Formula[] = [
  { name: 'plans_per_session', unit: 'count', expression: { low: '0', mid: '10', high: '100' }, ...ofPlans },
  {
    name: 'plan_memory',
    unit: 'B',
    expression: { low: '13 KiB', mid: '20 KiB', high: '100 kB' },
    ...ofPlans,
  },
  {
    name: 'cached_plans',
    unit: 'count',
    expression: 'connections * min(plans_per_session, 100)',
    ...ofPlans,
  },
  { name: 'all_plans_memory', unit: 'B', expression: 'cached_plans * plan_memory', ...ofPlans },
  {
    name: 'session_plans',
    unit: 'count',
    expression: 'open_connections * min(plans_per_session, 100)',
    ...ofPlans,
  },
  { name: 'plan_caches', unit: 'B', expression: 'session_plans * plan_memory', ...ofPlans },
  {
    name: 'heap_factor',
    unit: 'factor',
    expression: '1',
    title: tr('Factor on TiDB’s statements and caches'),
    explanation: tr('This counts only if the plan file sets it.'),
    source: assumedSource,
  },
];

/** Returns the expressions through which the overridden `names` take effect, by the name of today's formula. */
export function earlierOverrides(names: readonly string[]): [name: string, expression: string][] {
  const setsAny = (...wanted: string[]) => wanted.some((name) => names.includes(name));
  const overrides: [string, string][] = [];
  if (setsAny('plans_per_session', 'plan_memory', 'cached_plans', 'all_plans_memory'))
    overrides.push(['session_memory', 'all_plans_memory / max(connections, 1)']);
  if (setsAny('session_plans', 'plan_caches')) overrides.push(['tidb_sessions', 'plan_caches']);
  if (setsAny('heap_factor'))
    for (const { name, expression } of tidbMemoryFormulas)
      if (name === 'tidb_queries' || name === 'tidb_caches')
        overrides.push([name, `(${expression}) * heap_factor`]);
  return overrides.filter(([name]) => !names.includes(name));
}
