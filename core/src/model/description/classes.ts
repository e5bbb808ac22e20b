/**
 * Divides the data into classes. A class is all data under one list of placement rules. The main class holds the start
 * of the key space, and all data without rules of its own.
 */

import { sum } from '../../base/collections/sum';
import type { RuleView } from '../../engines/placement/model/cluster-view';
import type { Config } from '../../engines/placement/model/config';
import type { PdRule } from '../../engines/placement/model/rule';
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
  readonly rules: readonly PdRule[];
  /** One key range under these rules. There may be others. */
  readonly range: KeyRange;
  /** The class's fraction of all data, from 0 to 1. */
  readonly share: number;
}

export interface DataClasses {
  /** The classes, with the main class first. */
  readonly classes: readonly DataClass[];
  /** True if the sizes of the classes are unknown, and assumed to be equal. */
  readonly areSharesAssumed: boolean;
}

/**
 * The assumed size of an unlisted table, which appears in a SQL statement but not in the plan. It is about one Region,
 * the minimum for a table.
 */
const smallTableBytes = 96 * 2 ** 20;

/** A class whose ranges are still being collected. `startKeys` has the start of each range. */
interface ClassDraft {
  readonly names: Set<string>;
  readonly rules: readonly PdRule[];
  readonly range: KeyRange;
  readonly startKeys: string[];
}

/**
 * Groups the key ranges by their placement rules, and returns a class for each group. The shares are computed twice.
 * The first pass counts only the sizes of `tables`. From these preliminary classes, `dataBytesOf` estimates the mean
 * number of copies, and thus the total amount of data. The second pass uses that total.
 */
export function classesOf(
  ruleSet: RuleSet | undefined,
  config: Config,
  tables: readonly DescribedTable[],
  placement: Placement | undefined,
  dataBytesOf: (preliminaryClasses: readonly DataClass[]) => number,
): DataClasses {
  const pdDefaultRules = defaultRules(config.replication, config.schedule.enableWitness);
  const draftByRules = new Map<string, ClassDraft>();
  const ranges = ruleSet?.list ?? [{ startKey: '', applied: pdDefaultRules }];
  ranges.forEach(({ startKey, applied }, index) => {
    const key = JSON.stringify(applied.map(placementFieldsOf));
    const range = { startKey, endKey: ranges[index + 1]?.startKey ?? '' };
    const draft = draftByRules.get(key) ?? { names: new Set<string>(), rules: applied, range, startKeys: [] };
    for (const name of namesOf(applied, placement)) draft.names.add(name);
    draft.startKeys.push(startKey);
    draftByRules.set(key, draft);
  });
  const classes = [...draftByRules.values()];
  const mainClassNames = classes[0]?.names ?? new Set();
  const withShares = (shares: readonly number[] | undefined) =>
    classes.map(({ names, rules, range }, index) => ({
      names: index === 0 ? [] : [...names].filter((name) => !mainClassNames.has(name)),
      rules,
      range,
      share: shares?.[index] ?? 1 / classes.length,
    }));
  const classIndexByStartKey = new Map(
    classes.flatMap(({ startKeys }, classIndex) => startKeys.map((key) => [key, classIndex])),
  );
  const groups = classes.map((): DescribedTable[] => []);
  // A table without its own rules belongs to the main class.
  for (const table of classes.length > 1 ? tables : [])
    groups[classIndexByStartKey.get(tableRange(table.id).startKey) ?? 0]?.push(table);
  const preliminaryShares = sharesByBytes(groups, 0);
  const shares = preliminaryShares && sharesOf(groups, dataBytesOf(withShares(preliminaryShares)));
  return { classes: withShares(shares), areSharesAssumed: shares === undefined };
}

type TableGroups = readonly (readonly DescribedTable[])[];

/**
 * Returns each group's fraction of the data, or undefined if a size is unknown. The first group also has all data
 * outside the tables. `dataBytes` is one copy of all data before compression, or 0 if that is unknown.
 */
export function sharesOf(groups: TableGroups, dataBytes: number): readonly number[] | undefined {
  const isAnySizeKnown = dataBytes > 0 || groups.flat().some(({ bytes }) => bytes !== undefined);
  return groups.length === 1 || isAnySizeKnown ? sharesByBytes(groups, dataBytes) : undefined;
}

function sharesByBytes(groups: TableGroups, dataBytes: number): readonly number[] | undefined {
  if (groups.length === 1) return [1];
  // Give an unlisted table a small size, so that its rule counts but hardly affects the disks.
  const bytesOf = ({ isUnlisted, policy, bytes = Number.NaN }: DescribedTable) =>
    isUnlisted && policy === undefined ? smallTableBytes : bytes;
  const bytes = groups.map((tables) => sum(tables.map(bytesOf)));
  const listedBytes = sum(bytes);
  if (listedBytes === 0 || Number.isNaN(listedBytes)) return undefined;
  const remainingBytes = Math.max(0, dataBytes - listedBytes);
  return bytes.map(
    (part, index) => (part + (index === 0 ? remainingBytes : 0)) / (listedBytes + remainingBytes),
  );
}

/** Returns the index of the class that a table belongs to. `tableIndex` is the table's position in the plan. */
export function classOfTable(classes: readonly DataClass[], view: RuleView, tableIndex: number): number {
  const { startKey, endKey } = tableRange(firstTableId + tableIndex);
  const keyOf = (rules: readonly PdRule[]) => JSON.stringify(rules.map(placementFieldsOf));
  const key = keyOf(view.rulesFor(startKey, endKey));
  return Math.max(
    0,
    classes.findIndex(({ rules }) => keyOf(rules) === key),
  );
}

/** Returns the fields of a rule that decide where copies are placed. */
function placementFieldsOf({
  role,
  isWitness,
  count,
  labelConstraints,
  locationLabels,
  isolationLevel,
}: PdRule) {
  return [role, isWitness, count, labelConstraints, locationLabels, isolationLevel];
}

/**
 * Returns the names that users know these rules by: the placement policy, or else the rule group. PD's default rules
 * have none.
 */
function namesOf(rules: readonly PdRule[], placement: Placement | undefined): readonly string[] {
  const policies = new Set(placement?.policies.map(({ name }) => name));
  return rules.flatMap(({ groupId, id }) => {
    if (groupId === 'pd') return id === 'default' || id === 'witness' ? [] : [`pd/${id}`];
    const policy = groupId.startsWith(policyPrefix) ? groupId.slice(policyPrefix.length) : '';
    return [policies.has(policy) ? policy : groupId];
  });
}

/** Returns true if a rule places copies on TiFlash. These learners do not vote, and cannot restore lost data. */
export function isForTiflash({ labelConstraints }: PdRule): boolean {
  return labelConstraints.some(
    ({ key, op, values }) => key === 'engine' && op === 'in' && !values.includes('tikv'),
  );
}

/** Returns the number of voting copies of a Region under these rules. */
export function voterCount(rules: readonly PdRule[]): number {
  return rules.reduce((sum, { role, count }) => (role === 'learner' ? sum : sum + count), 0);
}

/** Returns the number of copies of a Region that these rules put on TiKV, including learners. */
export function tikvCopies(rules: readonly PdRule[]): number {
  return rules.reduce((sum, rule) => (isForTiflash(rule) ? sum : sum + rule.count), 0);
}

/** Returns a key for comparing classes. Two classes have the same key if they have the same rules for TiKV. */
export function tikvRulesKey({ rules }: Pick<DataClass, 'rules'>): string {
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
