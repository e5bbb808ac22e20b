/**
 * Builds the placement rules that PD holds: its defaults, and the rules from files, dumps, placement policies and
 * TiFlash replicas. A bundle is PD's term for a rule group together with its rules.
 */

import { groupBy } from '../../base/collections/maps';
import { type Message, type MessageArguments, message, type Template } from '../../base/messages/message';
import type { Config } from '../../engines/placement/model/config';
import type { PdRule, RuleGroup } from '../../engines/placement/model/rule';
import type { Store } from '../../engines/placement/model/store';
import {
  type BatchStep,
  changeRules,
  type RuleBundle,
  type RuleChange,
} from '../../engines/placement/rules/change';
import { defaultRules, tiflashGroup, tiflashRule } from '../../engines/placement/rules/default-rules';
import { type RuleSet, ruleSet } from '../../engines/placement/rules/rule-set';
import type { RuleValidationContext } from '../../engines/placement/rules/validate';
import type { Cluster } from '../../input/cluster/cluster';
import type { PlacementPolicy, RuleFile } from '../../input/cluster/placement';
import { messages } from './messages';
import { ruleErrors } from './rule-errors';
import { tableRange } from './table-range';
import type { DescribedTable } from './tables';
import { rangePolicy, undefinedPolicies } from './tables';

export interface RulesWithAssumptions {
  /** The rules. Undefined if placement rules are switched off. */
  readonly set: RuleSet | undefined;
  readonly assumptions: readonly Message[];
}

/** The prefix of TiDB's rule group for a table with a policy. Source: pingcap/tidb pkg/ddl/placement/bundle.go. */
export const policyPrefix = 'TiDB_DDL_';
/** The index that TiDB gives such a group. PD applies the groups in the order of their indexes. */
const policyGroupIndex = 40;

/**
 * Returns the cluster's rules. PD refuses a new rule that matches none of `stores`. Pass no stores if their labels
 * are unknown, to skip that check.
 */
export function rulesOf(
  cluster: Cluster,
  tables: readonly DescribedTable[],
  config: Config,
  stores: readonly Store[] = [],
): RulesWithAssumptions {
  const { ruleFiles = [], policies = [] } = cluster.placement ?? {};
  if (!config.replication.enablePlacementRules) {
    const isWorthMentioning =
      ruleFiles.length + policies.length > 0 || cluster.replication.enablePlacementRules.origin !== 'default';
    return { set: undefined, assumptions: isWorthMentioning ? [message(messages.rulesOff)] : [] };
  }
  const dumpFiles = ruleFiles.filter(({ isDump }) => isDump === true);
  const builder = new RuleSetBuilder(config);
  // A dump has all rules that PD holds, including those of policies and TiFlash.
  if (dumpFiles.length > 0) {
    builder.load(dumpFiles.flatMap(changesOf), dumpFiles[0]?.path ?? '');
    for (const file of ruleFiles)
      if (file.outranksDump && builder.load(changesOf(file), file.path))
        builder.assume(messages.rulesFile, { path: file.path });
    return builder.finish([]);
  }
  for (const file of ruleFiles) {
    // PD checks only new rules against the stores. A plain list of rules is PD's own output, so those rules are not new
    // and need no check.
    const storesToMatch = file.shape === 'rules' ? [] : stores;
    if (builder.load(changesOf(file), file.path, storesToMatch))
      builder.assume(messages.rulesFile, { path: file.path });
  }
  const global = rangePolicy(cluster, 'global');
  if (global !== undefined)
    builder.load([{ do: 'setBundles', bundles: [globalBundle(global)], override: false }], global.name);
  builder.loadTiflash(tables.filter(({ tiflash }) => tiflash > 0));
  const assumedPolicyNames = [...groupBy(tables, ({ policy }) => policy)].flatMap(
    ([policy, policyTables]) => {
      if (policy === undefined) return [];
      const bundle = policyBundle(policy, policyTables);
      const isAccepted = builder.load([{ do: 'setBundles', bundles: [bundle], override: false }], bundle.id);
      // If no table of a policy is known, a placeholder table (`isAssumed`) represents them.
      return isAccepted && policyTables.some(({ isAssumed }) => isAssumed) ? policy.name : [];
    },
  );
  if (assumedPolicyNames.length > 0)
    builder.assume(messages.policies, { names: assumedPolicyNames.join(', ') });
  for (const name of undefinedPolicies(cluster)) builder.assume(messages.undefinedPolicy, { name });
  return builder.finish([message(messages.rulesDefault)]);
}

/** Returns TiDB's rules for the tables of a policy. They override the groups with a lower index. */
function policyBundle({ name, rules }: PlacementPolicy, tables: readonly DescribedTable[]): RuleBundle {
  const id = `${policyPrefix}${name}`;
  return {
    id,
    index: policyGroupIndex,
    override: true,
    rules: tables.flatMap((table, tableIndex) =>
      rules.map(({ rule }) => {
        // Rule ids must be unique within a group.
        const ruleId = tableIndex === 0 ? rule.id : `${rule.id}/${table.name}`;
        return { ...rule, ...tableRange(table.id), id: ruleId, groupId: id };
      }),
    ),
  };
}

/**
 * Returns the bundle of the global policy. It overrides PD's own rules, and the rules of tables override it. Source:
 * pingcap/tidb pkg/ddl/placement/bundle.go, RebuildForRange.
 */
function globalBundle({ rules }: PlacementPolicy): RuleBundle {
  const id = 'TiDB_GLOBAL';
  return {
    id,
    index: 20,
    override: true,
    rules: rules.map(({ rule }) => ({ ...rule, groupId: id, startKey: '', endKey: '' })),
  };
}

/**
 * Returns the changes that load a file into PD. A dump or a list of bundles replaces all rules. A list of rules or a
 * single bundle is added to them.
 */
function changesOf(file: RuleFile): readonly RuleChange[] {
  const rules = file.rules.map(({ rule }) => rule);
  const groups = file.groups.map(({ group }) => group);
  switch (file.shape) {
    case 'rules':
      return file.isDump === true
        ? [{ do: 'setBundles', bundles: bundlesOf(rules, groups), override: true }]
        : [{ do: 'setRules', rules }];
    case 'bundle':
      return [{ do: 'setBundles', bundles: bundlesOf(rules, groups), override: false }];
    case 'bundles':
      return [{ do: 'setBundles', bundles: bundlesOf(rules, groups), override: true }];
    case 'groups':
      return groups.map((group) => ({ do: 'setGroup', group }));
  }
}

function bundlesOf(rules: readonly PdRule[], groups: readonly RuleGroup[]): readonly RuleBundle[] {
  const ids = new Set([...groups.map(({ id }) => id), ...rules.map(({ groupId }) => groupId)]);
  return [...ids].map((id) => ({
    ...(groups.find((group) => group.id === id) ?? defaultGroup(id)),
    rules: rules.filter(({ groupId }) => groupId === id),
  }));
}

/** Returns the group as TiDB would define it, for a list of rules that does not define its groups. */
function defaultGroup(id: string): RuleGroup {
  if (id === tiflashGroup.id) return tiflashGroup;
  const isPolicy = id.startsWith(policyPrefix);
  return { id, index: isPolicy ? policyGroupIndex : 0, override: isPolicy };
}

/** Applies rule changes in order. A change that PD would refuse is skipped and recorded as an assumption. */
class RuleSetBuilder {
  private set: RuleSet | undefined;
  private readonly assumptions: Message[] = [];
  private readonly context: RuleValidationContext;

  constructor(private readonly config: Config) {
    const defaultSet = ruleSet(defaultRules(config.replication, config.schedule.enableWitness), []);
    this.set = defaultSet.ok ? defaultSet.value : undefined;
    const { maxReplicas } = config.replication;
    this.context = { keyType: config.keyType, maxReplicas, stores: [] };
  }

  /**
   * Applies all the changes, or none if PD would refuse one. Returns true if they were applied. `sourceName` is the
   * file or policy to name if they are refused. Without `stores`, a rule need not match any store.
   */
  load(changes: readonly RuleChange[], sourceName: string, stores: readonly Store[] = []): boolean {
    let set = this.set;
    for (const change of changes) {
      if (set === undefined) return false;
      const changed = changeRules(set, change, { ...this.context, stores });
      if (!changed.ok) {
        this.assume(messages.rulesRefused, {
          path: sourceName,
          reason: message(ruleErrors[changed.error.code]),
        });
        return false;
      }
      set = changed.value;
    }
    this.set = set;
    return true;
  }

  /**
   * Adds the rules for TiFlash replicas. A table's rule has the location labels of its `SET TIFLASH REPLICA`
   * statement. If no file has that statement, PD's location labels are assumed.
   */
  loadTiflash(tables: readonly DescribedTable[]): void {
    if (tables.length === 0) return;
    const steps = tables.map(({ id, tiflash, tiflashLabels }): BatchStep => {
      const labels = tiflashLabels ?? this.config.replication.locationLabels;
      return { action: 'add', rule: tiflashRule(`table-${id}-r`, tableRange(id), tiflash, labels) };
    });
    const changes: readonly RuleChange[] = [
      { do: 'setGroup', group: tiflashGroup },
      { do: 'batch', steps },
    ];
    this.load(changes, 'TiFlash');
    const names = tables.flatMap(({ name, tiflashLabels }) => (tiflashLabels === undefined ? name : []));
    if (names.length > 0) this.assume(messages.tiflash, { names: names.join(', ') });
  }

  assume(template: Template, args: MessageArguments): void {
    this.assumptions.push(message(template, args));
  }

  finish(firstAssumptions: readonly Message[]): RulesWithAssumptions {
    return { set: this.set, assumptions: [...firstAssumptions, ...this.assumptions] };
  }
}
