/** Turns a scenario's `write`, `delete`, `drop` and `split` events into changes of the plan's tables. */

import { nearestWords } from '../../../base/collections/nearest-words';
import { type Message, message, tr } from '../../../base/messages/message';
import type { Place } from '../../../base/text/tree/node';
import { tableMatcher } from '../../../input/cluster/table-names';
import type { DoEvent } from '../../../input/formats/scenario/scenario';
import type { Description } from '../../../model/description/describe';
import type { ScriptedDataChange } from './script';

const messages = {
  noTables: tr('The plan file has no tables. Describe {table} under `workload.tables`.'),
  unknown: tr('The plan file has no table {table}. Use one of {names}, or add it to `workload.tables`.'),
  noWrites: tr(
    'The plan file has no writes. Give it `workload.growth`, `workload.qps` or `observed.ingest`.',
  ),
  dropped: tr('{table} has been dropped by this time. Move the event before the drop.'),
};

/** The change, or the key that the event lacks, or a problem with its table. */
export type DataChangeResult =
  ScriptedDataChange | { readonly lacks: string } | { readonly at: Place; readonly problem: Message };

/**
 * Returns an event's data change, or undefined if it has none. `dropped` has the names of the tables that earlier
 * events dropped. If this event drops a table, its name is added.
 */
export function dataChangeOf(
  event: DoEvent,
  { demand }: Description,
  dropped: Set<string>,
): DataChangeResult | undefined {
  const { action, rate, forMs, share, regions } = event;
  if (action !== 'write' && action !== 'delete' && action !== 'drop' && action !== 'split') return undefined;
  const names = demand.subject.workload.tables.map(({ name }) => name);
  const table = event.table && tableNamed(event.table.value, names);
  if (event.table !== undefined && (table === undefined || dropped.has(table))) {
    const { value, at = event.place } = event.table;
    const similarNames = nearestWords(value, names);
    const template =
      table !== undefined ? messages.dropped : names.length === 0 ? messages.noTables : messages.unknown;
    return {
      at,
      problem: message(template, {
        table: value,
        names: (similarNames.length > 0 ? similarNames : names).slice(0, 5).join(', '),
      }),
    };
  }
  if (action === 'write') {
    if (rate === undefined || forMs === undefined) return { lacks: rate === undefined ? 'rate' : 'for' };
    return { kind: action, table, bytesPerSecond: rate.value, forMs: forMs.value };
  }
  if (table === undefined) return { lacks: 'table' };
  if (action === 'delete')
    return share === undefined ? { lacks: 'share' } : { kind: action, table, share: share.value };
  if (action === 'split')
    return regions === undefined
      ? { lacks: 'regions' }
      : { kind: action, table, regions: Math.round(regions.value) };
  dropped.add(table);
  return { kind: action, table };
}

/** Returns the reason why the plan's writes cannot be simulated, or undefined if they can. */
export function noPlannedWrites({ demand }: Description): Message | undefined {
  const { plan, workload } = demand.subject;
  const hasWrites = workload.knowsQueries || (plan?.workload.growth ?? plan?.observed.ingest) !== undefined;
  return hasWrites ? undefined : message(messages.noWrites);
}

/** Finds a table by name, ignoring case. The database may be omitted if only one database has such a table. */
function tableNamed(name: string, names: readonly string[]): string | undefined {
  const [only, second] = tableMatcher(names)(name);
  return second === undefined ? only : undefined;
}
