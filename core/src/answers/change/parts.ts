/**
 * Divides the data into parts for simulating a change. All data in a part has the same placement rules today, and the
 * same rules in the wanted cluster. Each simulated Region lies within one part, so no step of the runbook has to split
 * a Region.
 */

import { groupBy } from '../../base/collections/maps';
import type { RuleView } from '../../engines/placement/model/cluster-view';
import type { PdRule } from '../../engines/placement/model/rule';
import { defaultRules, tiflashRule } from '../../engines/placement/rules/default-rules';
import { tableQualifier } from '../../input/cluster/table-names';
import { type DataClass, isForTiflash, sharesOf } from '../../model/description/classes';
import { logicalBytesOf } from '../../model/description/data';
import type { Description } from '../../model/description/describe';
import { holdsRegions } from '../../model/description/stores';
import { tableRange } from '../../model/description/table-range';
import { type DescribedTable, tablesOf } from '../../model/description/tables';
import type { TiflashSetting } from '../../model/description/tiflash/replicas';
import { knownIsolation } from '../../model/description/unknown-labels';
import { tableBytes } from '../../model/sizing/tables/bytes';
import type { ChangeSide, Sides } from './sides';

/** Where a part's copies go. The inherited fields give the number of TiFlash replicas and their location labels. */
export interface PartPlacement extends TiflashSetting {
  /** The placement rules for the copies on TiKV. */
  readonly rules: readonly PdRule[];
}

export interface DataPart {
  /** The part's tables. Empty if the files list none of them. */
  readonly tables: readonly DescribedTable[];
  /** A key inside the part, for looking up today's rules. */
  readonly key: string;
  /** The part's fraction of all data, 0..1. */
  readonly share: number;
  /** The placement after the runbook's steps so far. */
  now: PartPlacement;
  readonly wanted: PartPlacement;
}

/** Returns the number of TiFlash nodes that hold replicas. */
export function tiflashStoreCount({ described }: ChangeSide): number {
  return described.nodes.filter((node) => node.role === 'tiflash' && holdsRegions(node)).length;
}

/** Returns the parts. They share today's data as the classes of a description do, or equally if a size is unknown. */
export function partsOf({ today, wanted, hasNewPlan }: Sides): DataPart[] {
  const [oldList, newList] = [tablesIn(today), tablesIn(wanted)];
  const qualified = tableQualifier([...oldList, ...newList].map(({ name }) => name));
  const [oldTables, newTables] = [byFullName(oldList, qualified), byFullName(newList, qualified)];
  // Start with one candidate part for each table on either side. Equal candidates are merged at the end.
  const tableParts = [...new Map([...oldTables, ...newTables])].map(([key, table]) => {
    const now = placementAtKey(today.described, oldTables.get(key)?.startKey);
    const tiflash = Math.min(oldTables.get(key)?.tiflash ?? 0, tiflashStoreCount(today));
    const [oldTable, newTable] = [oldTables.get(key), newTables.get(key)];
    // A table has `tiflashLabels` if an SQL statement has set its TiFlash replicas. Those replicas stay, unless the
    // wanted files have a statement or a plan entry for the table.
    const isPlanned = hasNewPlan && newTable?.isTiflashPlanned === true;
    const keepsTiflash =
      oldTable?.tiflashLabels !== undefined && newTable?.tiflashLabels === undefined && !isPlanned;
    const wantedPlacement = {
      ...placementAtKey(wanted.described, newTable?.startKey),
      tiflash: keepsTiflash ? tiflash : (newTable?.tiflash ?? tiflash),
      tiflashLabels: newTable?.tiflashLabels ?? oldTable?.tiflashLabels,
    };
    const startPlacement = { ...now, tiflash, tiflashLabels: oldTable?.tiflashLabels };
    const sized = table.bytes === undefined && oldTable?.bytes !== undefined ? oldTable : table;
    return {
      tables: [{ ...sized, name: table.name }],
      key: '',
      now: startPlacement,
      wanted: wantedPlacement,
    };
  });
  // Add a candidate for each data class whose key range does not belong to a table.
  const tableKeys = new Set([...oldTables.values(), ...newTables.values()].map(({ startKey }) => startKey));
  const keys = new Set(
    [today, wanted].flatMap(({ described }) => described.classes.map(({ range }) => range.startKey)),
  );
  const rangeParts = [...keys]
    .filter((key) => !tableKeys.has(key))
    .map((key) => {
      const now = placementAtKey(today.described, key);
      const wantedPlacement = { ...now, rules: placementAtKey(wanted.described, key).rules };
      return { tables: [], key, now, wanted: wantedPlacement };
    });
  // Candidates merge if their placements are equal apart from the ids and key ranges of the rules. The first candidate
  // is the main class, which has all data outside the tables.
  const groups = groupBy([...rangeParts, ...tableParts], (candidate) =>
    JSON.stringify([candidate.now, candidate.wanted], (key, value) =>
      ['id', 'startKey', 'endKey'].includes(key) ? undefined : value,
    ),
  );
  const parts = [...groups.values()].map((group) => ({
    ...group[0],
    tables: group.flatMap(({ tables }) => tables),
  }));
  const shares = sharesOf(
    parts.map(({ tables }) => tables),
    logicalBytesOf(today.described.demand) || logicalBytesOf(wanted.described.demand),
  );
  return parts.map((part, index) => ({ share: shares?.[index] ?? 1 / parts.length, ...part }));
}

/** Returns today's cluster. If it has no data in TiFlash, the wanted cluster says how well TiFlash compresses. */
export function withTiflashSize({
  today: { described: today },
  wanted: { described: wanted },
}: Sides): Description {
  if (today.data.tiflashCopyBytes !== undefined || wanted.data.tiflashCopyBytes === undefined) return today;
  const regionBytes = ({ demand, data }: Description) => logicalBytesOf(demand) / data.regions;
  const tiflashCopyBytes = (wanted.data.tiflashCopyBytes * regionBytes(today)) / regionBytes(wanted);
  return tiflashCopyBytes > 0 ? { ...today, data: { ...today.data, tiflashCopyBytes } } : today;
}

/** Returns the tables of one side with their key ranges. */
function tablesIn({ cluster, plan }: ChangeSide) {
  const tables = tablesOf(cluster, plan, (table) => tableBytes(table)?.mid);
  return tables.map((table, index) => {
    const isTiflashPlanned = plan?.workload.tables[index]?.tiflash !== undefined;
    return { ...table, ...tableRange(table.id), isTiflashPlanned };
  });
}

/** Returns the tables by a name that both sides share. If one side lists `orders` and `shop.orders`, they are two tables. */
function byFullName(tables: ReturnType<typeof tablesIn>, qualified: (name: string) => string) {
  const listed = new Set(tables.map(({ name }) => name.toLowerCase()));
  return new Map(
    tables.map((table) => {
      const fullName = qualified(table.name).toLowerCase();
      return [listed.has(fullName) ? table.name.toLowerCase() : fullName, table];
    }),
  );
}

function placementAtKey({ rules, classes }: Description, key = ''): PartPlacement {
  const applied = rules?.list.findLast(({ startKey }) => startKey <= key)?.applied ?? classes[0]?.rules ?? [];
  return {
    rules: applied.filter((rule) => !isForTiflash(rule)),
    tiflash: applied.find(isForTiflash)?.count ?? 0,
    tiflashLabels: applied.find(isForTiflash)?.locationLabels,
  };
}

/** Returns the cluster with one data class for each part, under the part's current rules. */
export function withParts(described: Description, parts: readonly DataPart[]): Description {
  const classes = parts.map(({ tables, share, now }, index): DataClass => {
    const range = tableRange(index + 1);
    const learners =
      now.tiflash === 0
        ? []
        : [
            tiflashRule(
              tables[0]?.name ?? 'tables',
              range,
              now.tiflash,
              now.tiflashLabels ?? described.levels,
            ),
          ];
    return { names: tables.map(({ name }) => name), share, range, rules: [...now.rules, ...learners] };
  });
  const byKey = new Map(classes.map(({ range, rules }) => [range.startKey, rules]));
  const rules: RuleView = { rulesFor: (startKey) => byKey.get(startKey) ?? [], splitKeys: () => [] };
  return {
    ...described,
    classes,
    regions: undefined,
    fewCopies: undefined,
    view: { ...described.view, rules },
  };
}

/** Returns true if the rules come from a placement policy. TiDB writes such rules itself. */
function isOfPolicy({ rules }: PartPlacement): boolean {
  return rules.some(({ groupId }) => groupId.startsWith('TiDB_'));
}

/** Applies the wanted rules to the parts that have a policy today or in the wanted cluster. */
export function takeWantedPolicies(parts: readonly DataPart[]): void {
  for (const part of parts)
    if (isOfPolicy(part.now) || isOfPolicy(part.wanted)) part.now = { ...part.now, rules: part.wanted.rules };
}

/**
 * Applies PD's current rules to the parts without a policy. `unknownLabels` are the label keys whose values are not in
 * any file. A rule's isolation level is ignored if it is such a key.
 */
export function followRules(
  parts: readonly DataPart[],
  described: Description,
  unknownLabels: readonly string[],
): void {
  const { config, rules } = knownIsolation(described.view.config, described.rules, unknownLabels);
  for (const part of parts) {
    const pdPlacement =
      rules === undefined
        ? { ...part.now, rules: defaultRules(config.replication, false) }
        : placementAtKey({ ...described, rules }, part.key);
    if (!isOfPolicy(part.now) && !isOfPolicy(pdPlacement))
      part.now = { ...part.now, rules: pdPlacement.rules };
  }
}
