/** Lists the "parts", the key ranges that writes go to: the rows and indexes of the plan's tables, and all other data. */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { classOfTable } from '../../model/description/classes';
import type { Description } from '../../model/description/describe';
import { indexCount, indexEntryBytes, isClustered } from '../../model/sizing/tables/bytes';
import { shardsOf } from '../../model/sizing/tables/hot-table';
import type { SizedTable } from '../../model/sizing/tables/regions';
import type { Costs } from './costs';

/** The value of `tails` for a range whose inserts are spread over all its keys. */
export const everywhere = Number.POSITIVE_INFINITY;

/** With more tails than this, none receives 0.4 % of the inserts, so the inserts count as spread evenly. */
const tailsMost = 256;

/** The number of largest tables that keep their key patterns, besides those in the scenario. Others count as random keys. */
const tablesMost = 24;

/** The initial state of a key range. Bytes are of one copy before compression. */
export interface Part {
  /** Undefined for the data that no table describes. */
  readonly table: string | undefined;
  readonly isRows: boolean;
  /** The index of the class of data whose rules place the range. */
  readonly dataClass: number;
  readonly entryBytes: number;
  /** Entries for each row of the table. */
  readonly entries: number;
  /** The number of "tails", the points where rising keys arrive: one for each shard of each partition. Or `everywhere`. */
  readonly tails: number;
  readonly partitions: number;
  readonly bytes: number;
  readonly regions: number;
}

/** Returns the parts. `named` has the scenario's tables. `hasClasses` is false for a dump, which has no classes of data. */
export function partsOf(
  cluster: Description,
  costs: Costs,
  named: ReadonlySet<string>,
  hasClasses: boolean,
): Part[] {
  const { tables } = cluster.demand.subject.workload;
  const bytesOf = ({ rows, indexes }: SizedTable) => rows.bytes + indexes.bytes;
  const largest = new Set(tables.toSorted((a, b) => bytesOf(b) - bytesOf(a)).slice(0, tablesMost));
  const rowBytes = costs.figure('row_bytes');
  const ofTables = tables.flatMap((table, at) =>
    largest.has(table) || named.has(table.name)
      ? tableParts(table, hasClasses ? classOfTable(cluster.classes, cluster.view.rules, at) : 0, rowBytes)
      : [],
  );
  const byClass = groupBy(ofTables, ({ dataClass }) => dataClass);
  // A scenario's `state` and the dumps take precedence over the plan, whose tables are scaled proportionally.
  const moreBytes = costs.dataBytes / (costs.figure('data') || costs.dataBytes || 1);
  const moreRegions = cluster.data.regions / (costs.figure('regions_count') || cluster.data.regions);
  return (hasClasses ? cluster.classes : [{ share: 1 }]).flatMap(({ share }, dataClass) => {
    const own = byClass.get(dataClass) ?? [];
    const bytes = share * costs.dataBytes;
    const fit = Math.min(1, bytes / (moreBytes * sum(own.map((part) => part.bytes)) || 1));
    const parts = own.map((part) => ({
      ...part,
      bytes: part.bytes * moreBytes * fit,
      regions: Math.max(1, Math.round(part.regions * moreRegions * fit)),
    }));
    const rest = {
      bytes: Math.max(0, bytes - sum(parts.map((part) => part.bytes))),
      regions: Math.max(1, Math.round(share * cluster.data.regions - sum(parts.map((part) => part.regions)))),
    };
    if (parts.length > 0 && rest.bytes <= 1e-9 * bytes) return parts;
    const keys = { entryBytes: rowBytes, entries: 1, tails: everywhere, partitions: 1 };
    return [...parts, { table: undefined, isRows: true, dataClass, ...keys, ...rest }];
  });
}

/** Returns a table's parts. Secondary indexes count as random. A non-clustered primary key is an index that may rise. */
function tableParts({ table, name, rows, indexes }: SizedTable, dataClass: number, rowBytes: number): Part[] {
  const partitions = table.partitions?.value ?? 1;
  const tailsOf = (shards: number) => (shards * partitions > tailsMost ? everywhere : shards * partitions);
  const common = { table: name, dataClass, partitions };
  const all = indexCount(table);
  const primary = table.primary?.value;
  const rising = !isClustered(table) && (primary === 'auto_increment' || primary === 'sequential') ? 1 : 0;
  const index = (entries: number, tails: number): Part => ({
    ...common,
    isRows: false,
    entryBytes: indexEntryBytes.mid,
    entries,
    tails,
    bytes: (indexes.bytes * entries) / all,
    regions: (indexes.regions * entries) / all,
  });
  return [
    {
      ...common,
      isRows: true,
      entryBytes: Math.max(1, rows.entryBytes ?? rowBytes),
      entries: 1,
      tails: tailsOf(shardsOf(table) ?? everywhere),
      bytes: rows.bytes,
      regions: rows.regions,
    },
    ...(rising > 0 ? [index(rising, tailsOf(1))] : []),
    ...(all > rising ? [index(all - rising, everywhere)] : []),
  ];
}
