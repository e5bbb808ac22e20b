/** Names the cache that makes TiKV's "other caches" large on a machine that lacks memory. */

import { type Message, message, tr } from '../../../base/messages/message';
import { printBytes } from '../../../base/units/print';
import { memoryBudgetsOf } from '../../../model/budgets/memory/loaded';
import type { Description } from '../../../model/description/describe';
import { worstExcesses } from '../../../model/sizing/memory/machines';
import { blobCacheKey, inMemoryKey } from '../../../model/sizing/memory/settings';

const caches = [
  {
    formula: 'in_memory_engine',
    key: inMemoryKey,
    text: tr('Among the other caches, TiKV’s in-memory engine takes {bytes}. `{key}` sets that size.'),
  },
  {
    formula: 'blob_cache',
    key: blobCacheKey,
    text: tr('Among the other caches, Titan’s own cache takes {bytes}. `{key}` sets that size.'),
  },
];

/** A cache is named if it takes this share of what its process needs. */
const notableShare = 0.1;

/** Returns a sentence for each such cache on the machine that lacks the most memory today. */
export function largeCacheNotes(described: Description): Message[] {
  const [worst] = worstExcesses(memoryBudgetsOf(described, 0));
  if (worst?.status !== 'failed') return [];
  const processes = worst.capped ? [worst.capped] : worst.budget.processes;
  const needs = processes.find(({ instance }) => instance.role === 'tikv')?.needs;
  return caches.flatMap(({ formula, key, text }) => {
    const bytes = needs?.sheet.value(formula)?.mid ?? 0;
    return needs && bytes > notableShare * needs.bytes
      ? message(text, { key, bytes: printBytes(bytes, 'binary') })
      : [];
  });
}
