/**
 * Divides the data into classes. A class is all data under one list of placement rules: the cluster's default, or
 * that of a policy or range.
 */

import { sum } from '../../base/collections/sum';
import type { RuleView } from '../../engines/placement/model/cluster-view';
import type { Config } from '../../engines/placement/model/config';
import type { Rule } from '../../engines/placement/model/rule';
import type { KeyRange } from '../../engines/placement/ranges';
import { defaultRules } from '../../engines/placement/rules/default-rules';
import type { RuleSet } from '../../engines/placement/rules/rule-set';
import type { Placement } from '../../input/cluster/placement';
import { policyPrefix } from './rules';
import { tableRange } from './table-range';
import { type DescribedTable, firstTableId } from './tables';

export interface DataClass {
  /** The policies or rule groups that distinguish this class. Empty for the main class. */
  readonly names: readonly string[];
  readonly rules: readonly Rule[];
  /** One key range under these rules. There may be others. */
  readonly range: KeyRange;
  /** The class's fraction of all data, from 0 to 1. */
  readonly share: number;
}

export interface ClassesAt {
  /** The classes. The first is the main class, whose range begins the key space. */
  readonly classes: readonly DataClass[];
  /** True if the sizes of the classes are unknown, and assumed to be equal. */
  readonly areSharesAssumed: boolean;
}

/** The assumed size of an unlisted table: about one Region, which is the minimum for a table. */
const smallTableBytes = 96 * 2 ** 20;

interface Building {
  readonly names: Set<string>;
  readonly rules: readonly Rule[];
  readonly range: KeyRange;
  readonly startKeys: string[];
}

/**
 * Returns one class for all ranges under equal rules. `dataBytesOf` returns the amount of all data. A measured amount
 * depends on the number of copies, so that function receives the classes as if the tables were all the data.
 */
export function classesOf(
  set: RuleSet | undefined,
  config: Config,
  tables: readonly DescribedTable[],
  placement: Placement | undefined,
  dataBytesOf: (byTables: readonly DataClass[]) => number,
): ClassesAt {
  const usual = defaultRules(config.replication, config.schedule.enableWitness);
  const found = new Map<string, Building>();
  const list = set?.list ?? [{ startKey: '', applied: usual }];
  list.forEach(({ startKey, applied }, at) => {
    const key = JSON.stringify(applied.map(contentOf));
    const range = { startKey, endKey: list[at + 1]?.startKey ?? '' };
    const known = found.get(key) ?? { names: new Set<string>(), rules: applied, range, startKeys: [] };
    for (const name of namesOf(applied, placement)) known.names.add(name);
    known.startKeys.push(startKey);
    found.set(key, known);
  });
  const classes = [...found.values()];
  const usualNames = classes[0]?.names ?? new Set();
  const withShares = (shares: readonly number[] | undefined) =>
    classes.map(({ names, rules, range }, at) => ({
      names: at === 0 ? [] : [...names].filter((name) => !usualNames.has(name)),
      rules,
      range,
      share: shares?.[at] ?? 1 / classes.length,
    }));
  const byTables = sharesOf(classes, tables, 0);
  const dataBytes = byTables === undefined ? 0 : dataBytesOf(withShares(byTables));
  const isSized = classes.length === 1 || dataBytes > 0 || tables.some(({ bytes }) => bytes !== undefined);
  const shares = isSized ? sharesOf(classes, tables, dataBytes) : undefined;
  return { classes: withShares(shares), areSharesAssumed: shares === undefined };
}

/** Returns each class's fraction of the data, by the plan's tables. Returns undefined if a table has no size. */
function sharesOf(
  classes: readonly Building[],
  tables: readonly DescribedTable[],
  dataBytes: number,
): readonly number[] | undefined {
  if (classes.length === 1) return [1];
  const classOf = new Map(classes.flatMap(({ startKeys }, at) => startKeys.map((key) => [key, at])));
  const bytes = classes.map(() => 0);
  for (const table of tables) {
    // Only a SQL statement names an unlisted table. Its rule counts, but its size is kept too small to affect any
    // disk.
    const own = table.isUnlisted && table.policy === undefined ? smallTableBytes : table.bytes;
    if (own === undefined) return undefined;
    // A table without its own rules belongs to the main class.
    const at = classOf.get(tableRange(table.id).startKey) ?? 0;
    bytes[at] = (bytes[at] ?? 0) + own;
  }
  const listed = sum(bytes);
  // All data outside the listed tables belongs to the main class.
  const rest = Math.max(0, dataBytes - listed);
  return listed === 0 ? undefined : bytes.map((part, at) => (part + (at === 0 ? rest : 0)) / (listed + rest));
}

/** Returns the index of the class of the plan's table at `index`. */
export function classOfTable(classes: readonly DataClass[], view: RuleView, index: number): number {
  const { startKey, endKey } = tableRange(firstTableId + index);
  const keyOf = (rules: readonly Rule[]) => JSON.stringify(rules.map(contentOf));
  const key = keyOf(view.rulesFor(startKey, endKey));
  return Math.max(
    0,
    classes.findIndex(({ rules }) => keyOf(rules) === key),
  );
}

/** Returns the fields of a rule that decide where copies are placed. */
function contentOf({ role, isWitness, count, labelConstraints, locationLabels, isolationLevel }: Rule) {
  return [role, isWitness, count, labelConstraints, locationLabels, isolationLevel];
}

function namesOf(rules: readonly Rule[], placement: Placement | undefined): readonly string[] {
  const policies = new Set(placement?.policies.map(({ name }) => name));
  return rules.flatMap(({ groupId, id }) => {
    if (groupId === 'pd') return id === 'default' || id === 'witness' ? [] : [`pd/${id}`];
    const policy = groupId.startsWith(policyPrefix) ? groupId.slice(policyPrefix.length) : '';
    return [policies.has(policy) ? policy : groupId];
  });
}

/** Returns true if a rule places copies on TiFlash. These learners do not vote, and cannot restore lost data. */
export function isForTiflash({ labelConstraints }: Rule): boolean {
  return labelConstraints.some(
    ({ key, op, values }) => key === 'engine' && op === 'in' && !values.includes('tikv'),
  );
}

/** Returns the number of voting copies of a Region under these rules. */
export function voterCount(rules: readonly Rule[]): number {
  return rules.reduce((sum, { role, count }) => (role === 'learner' ? sum : sum + count), 0);
}

/** Returns the number of copies of a Region that these rules put on TiKV, including learners. */
export function tikvCopies(rules: readonly Rule[]): number {
  return rules.reduce((sum, rule) => (isForTiflash(rule) ? sum : sum + rule.count), 0);
}

/** Returns a key that is equal for classes whose copies PD places alike on TiKV. */
export function tikvRulesKey({ rules }: DataClass): string {
  const tikv = rules.filter((rule) => !isForTiflash(rule));
  return JSON.stringify(
    tikv.map((rule) => [
      rule.role,
      rule.isWitness,
      rule.count,
      rule.labelConstraints,
      rule.locationLabels,
      rule.isolationLevel,
    ]),
  );
}
