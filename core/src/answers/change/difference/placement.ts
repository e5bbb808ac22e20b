/** Finds the placement policies and rules that differ between two clusters. */

import type { Place } from '../../../base/text/tree/node';
import type { Rule } from '../../../engines/placement/model/rule';
import type { Cluster } from '../../../input/cluster/cluster';
import type { PlacementPolicy, PolicyTarget, RuleFile } from '../../../input/cluster/placement';

/** A table, partition, database or range with its placement policy. `policy` is undefined if the target has none. */
export interface PolicyAssignment {
  readonly target: PolicyTarget;
  readonly policy: string | undefined;
  readonly at: Place | undefined;
}

export interface PlacementChanges {
  /** The policies that are new or have different options. */
  readonly policies: readonly { readonly policy: PlacementPolicy; readonly isNew: boolean }[];
  readonly droppedPolicies: readonly string[];
  /** The tables, partitions, databases and ranges whose policy is changed or removed. */
  readonly attached: readonly PolicyAssignment[];
  /** The rule files that contain a new or changed rule or group. */
  readonly ruleFiles: readonly RuleFile[];
  readonly droppedRules: readonly Rule[];
}

export function placementChanges(before: Cluster, after: Cluster): PlacementChanges {
  const [oldPolicies, newPolicies] = [policiesOf(before), policiesOf(after)];
  const rulesText = (policy: PlacementPolicy | undefined) =>
    JSON.stringify(policy?.rules.map(({ rule }) => rule));
  // If any table is named without its database, all tables are compared by their bare names.
  const areNamesQualified = [before, after]
    .flatMap(({ placement }) => placement?.attachments ?? [])
    .every(({ target }) => target?.kind !== 'TABLE' || target.name.includes('.'));
  const [oldAssignments, newAssignments] = [
    attachments(before, areNamesQualified),
    attachments(after, areNamesQualified),
  ];
  const userRuleFiles = ({ placement }: Cluster) =>
    placement?.ruleFiles.filter(({ isDump }) => isDump !== true) ?? [];

  const oldItems = new Set(userRuleFiles(before).flatMap(serializedRulesAndGroups));
  const rulesIn = (cluster: Cluster) =>
    userRuleFiles(cluster).flatMap(({ rules }) => rules.map(({ rule }) => rule));
  return {
    policies: [...newPolicies]
      .filter(([name, policy]) => rulesText(policy) !== rulesText(oldPolicies.get(name)))
      .map(([name, policy]) => ({ policy, isNew: !oldPolicies.has(name) })),
    droppedPolicies: [...oldPolicies.keys()].filter((name) => !newPolicies.has(name)),
    attached: [...new Map([...oldAssignments, ...newAssignments])]
      .filter(([key]) => oldAssignments.get(key)?.policy !== newAssignments.get(key)?.policy)
      .map(([key, { target }]) => newAssignments.get(key) ?? { target, policy: undefined, at: undefined }),
    ruleFiles: userRuleFiles(after).filter((file) =>
      serializedRulesAndGroups(file).some((item) => !oldItems.has(item)),
    ),
    droppedRules: rulesIn(before).filter(
      ({ groupId, id }) => !rulesIn(after).some((rule) => rule.groupId === groupId && rule.id === id),
    ),
  };
}

export function changesPlacement(changes: PlacementChanges): boolean {
  return Object.values(changes).some((list) => list.length > 0);
}

function policiesOf({ placement }: Cluster): Map<string, PlacementPolicy> {
  return new Map(placement?.policies.map((policy) => [policy.name.toLowerCase(), policy]));
}

/** Returns the last policy attached to each target. */
function attachments({ placement }: Cluster, includeDatabase: boolean): Map<string, PolicyAssignment> {
  return new Map(
    placement?.attachments.flatMap(({ target, policy }): [string, PolicyAssignment][] => {
      if (target === undefined) return [];
      const name = includeDatabase ? target.name : target.name.split('.').at(-1);
      const key = JSON.stringify([target.kind, name, target.partition]).toLowerCase();
      return [[key, { target, policy: policy?.text.toLowerCase(), at: policy?.at }]];
    }),
  );
}

function serializedRulesAndGroups({ rules, groups }: RuleFile): string[] {
  return [
    ...rules.map(({ rule }) => JSON.stringify(rule)),
    ...groups.map(({ group }) => JSON.stringify(group)),
  ];
}
