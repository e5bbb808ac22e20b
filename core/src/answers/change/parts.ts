/**
 * Divides the data into parts. Each part has one list of placement rules today and one in the wanted cluster. A
 * simulated Region belongs to one part, so no step has to split it.
 */

import type { RuleView } from '../../engines/placement/model/cluster-view';
import type { Rule } from '../../engines/placement/model/rule';
import { defaultRules, tiflashRule } from '../../engines/placement/rules/default-rules';
import { type DataClass, isForTiflash } from '../../model/description/classes';
import type { Description } from '../../model/description/describe';
import { holdsRegions } from '../../model/description/stores';
import { tableRange } from '../../model/description/table-range';
import { tablesOf } from '../../model/description/tables';
import type { TiflashSetting } from '../../model/description/tiflash/replicas';
import { knownIsolation } from '../../model/description/unknown-labels';
import { tableBytes } from '../../model/sizing/tables/bytes';
import type { Side, Sides } from './sides';

export interface Placed extends TiflashSetting {
  /** The placement rules for the copies on TiKV. */
  readonly rules: readonly Rule[];
}

export interface Part {
  /** The names of the part's tables. Empty for data for which no file names a table. */
  readonly tables: string[];
  /** A key inside the part, for looking up today's rules. */
  readonly key: string;
  /** The part's fraction of all data, 0..1. */
  share: number;
  /** The placement after the steps written so far. */
  now: Placed;
  readonly wanted: Placed;
}

/** Returns the number of TiFlash nodes that hold replicas. */
export function tiflashNodes({ description }: Side): number {
  return description.nodes.filter((node) => node.role === 'tiflash' && holdsRegions(node)).length;
}

/** Returns the parts, with shares by the sizes of the plan's tables. If a size is unknown, all shares are equal. */
export function partsOf({ today, wanted }: Sides): Part[] {
  const [was, is] = [tablesIn(today), tablesIn(wanted)];
  const ofTables = [...new Map([...was, ...is])].map(([key, { name, bytes }]) => {
    const now = placedAt(today.description, was.get(key)?.startKey);
    const tiflash = Math.min(was.get(key)?.tiflash ?? 0, tiflashNodes(today));
    const [old, next] = [was.get(key), is.get(key)];
    // Replicas that a statement has set stay, unless the wanted files say otherwise.
    const isPlanned = wanted.hasOwnPlan && next?.isTiflashPlanned === true;
    const stays = old?.tiflashLabels !== undefined && next?.tiflashLabels === undefined && !isPlanned;
    const then = {
      ...placedAt(wanted.description, next?.startKey),
      tiflash: stays ? tiflash : (next?.tiflash ?? tiflash),
      tiflashLabels: next?.tiflashLabels ?? old?.tiflashLabels,
    };
    const first = { ...now, tiflash, tiflashLabels: old?.tiflashLabels };
    return { tables: [name], key: '', bytes, now: first, wanted: then };
  });
  const tableKeys = new Set([...was.values(), ...is.values()].map(({ startKey }) => startKey));
  const keys = new Set(
    [today, wanted].flatMap(({ description }) => description.classes.map(({ range }) => range.startKey)),
  );
  const ofRanges = [...keys]
    .filter((key) => !tableKeys.has(key))
    .map((key) => {
      const now = placedAt(today.description, key);
      const bytes = key === '' && ofTables.length > 0 ? 0 : undefined;
      const then = { ...now, rules: placedAt(wanted.description, key).rules };
      return { tables: [], key, bytes, now, wanted: then };
    });
  const all = [...ofRanges, ...ofTables];
  const bytes = all.reduce((sum, part) => sum + (part.bytes ?? Number.NaN), 0);
  const parts = new Map<string, Part>();
  for (const one of all) {
    const identity = JSON.stringify([one.now, one.wanted], (key, value) =>
      ['id', 'startKey', 'endKey'].includes(key) ? undefined : value,
    );
    const { key, now, wanted: then } = one;
    const part = parts.get(identity) ?? { tables: [], key, share: 0, now, wanted: then };
    part.tables.push(...one.tables);
    part.share += (one.bytes ?? 0) / bytes;
    parts.set(identity, part);
  }
  return [...parts.values()].map((part) => (bytes > 0 ? part : { ...part, share: 1 / parts.size }));
}

function tablesIn({ cluster, plan }: Side) {
  const tables = tablesOf(cluster, plan, (table) => tableBytes(table)?.mid);
  return new Map(
    tables.map((table, at) => {
      const isTiflashPlanned = plan?.workload.tables[at]?.tiflash !== undefined;
      return [table.name.toLowerCase(), { ...table, ...tableRange(table.id), isTiflashPlanned }];
    }),
  );
}

function placedAt({ rules, classes }: Description, key = ''): Placed {
  const applied = rules?.list.findLast(({ startKey }) => startKey <= key)?.applied ?? classes[0]?.rules ?? [];
  return {
    rules: applied.filter((rule) => !isForTiflash(rule)),
    tiflash: applied.find(isForTiflash)?.count ?? 0,
    tiflashLabels: applied.find(isForTiflash)?.locationLabels,
  };
}

/** Returns the cluster with one data class for each part, under the part's current rules. */
export function withParts(cluster: Description, parts: readonly Part[]): Description {
  const classes = parts.map(({ tables, share, now }, at): DataClass => {
    const range = tableRange(at + 1);
    const learners =
      now.tiflash === 0
        ? []
        : [tiflashRule(tables[0] ?? 'tables', range, now.tiflash, now.tiflashLabels ?? cluster.levels)];
    return { names: tables, share, range, rules: [...now.rules, ...learners] };
  });
  const byKey = new Map(classes.map(({ range, rules }) => [range.startKey, rules]));
  const rules: RuleView = { rulesFor: (startKey) => byKey.get(startKey) ?? [], splitKeys: () => [] };
  return { ...cluster, classes, regions: undefined, view: { ...cluster.view, rules } };
}

/** Returns true if the rules come from a placement policy. TiDB writes such rules itself. */
function isOfPolicy({ rules }: Placed): boolean {
  return rules.some(({ groupId }) => groupId.startsWith('TiDB_'));
}

/** Applies the wanted rules to the parts that have a policy today or in the wanted cluster. */
export function takeWantedPolicies(parts: readonly Part[]): void {
  for (const part of parts)
    if (isOfPolicy(part.now) || isOfPolicy(part.wanted)) part.now = { ...part.now, rules: part.wanted.rules };
}

/** Applies PD's current rules to the parts without a policy. Isolation by labels that no file has is ignored. */
export function followRules(parts: readonly Part[], cluster: Description, unknown: readonly string[]): void {
  const { config, rules } = knownIsolation(cluster.view.config, cluster.rules, unknown);
  for (const part of parts) {
    const held =
      rules === undefined
        ? { ...part.now, rules: defaultRules(config.replication, false) }
        : placedAt({ ...cluster, rules }, part.key);
    if (!isOfPolicy(part.now) && !isOfPolicy(held)) part.now = { ...part.now, rules: held.rules };
  }
}
