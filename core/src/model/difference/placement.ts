/** Finds the placement policies and rules that differ between two clusters. */

import type { Place } from '../../base/text/tree/node';
import type { PdRule } from '../../engines/placement/model/rule';
import { lastAttachments } from '../../input/cluster/attachments';
import type { Cluster } from '../../input/cluster/cluster';
import type { Attachment, PlacementPolicy, PolicyTarget, RuleFile } from '../../input/cluster/placement';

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
  readonly droppedRules: readonly PdRule[];
}

export function placementChanges(before: Cluster, after: Cluster): PlacementChanges {
  const [oldPolicies, newPolicies] = [policiesOf(before), policiesOf(after)];
  const rulesText = (policy: PlacementPolicy | undefined) =>
    JSON.stringify(policy?.rules.map(({ rule }) => rule));
  const context = [before, after].flatMap(({ placement }) => placement?.attachments ?? []);
  const [oldAssignments, newAssignments] = [assignments(before, context), assignments(after, context)];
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

/** Returns true if a policy or its use changes. */
export function changesPolicies({ policies, droppedPolicies, attached }: PlacementChanges): boolean {
  return policies.length + droppedPolicies.length + attached.length > 0;
}

function policiesOf({ placement }: Cluster): Map<string, PlacementPolicy> {
  return new Map(placement?.policies.map((policy) => [policy.name.toLowerCase(), policy]));
}

/** Returns the last policy attached to each target. */
function assignments({ placement }: Cluster, context: readonly Attachment[]): Map<string, PolicyAssignment> {
  return new Map(
    [...lastAttachments(placement?.attachments ?? [], context)].map(([key, { target, policy }]) => [
      key,
      { target, policy: policy?.text.toLowerCase(), at: policy?.at },
    ]),
  );
}

function serializedRulesAndGroups({ rules, groups }: RuleFile): string[] {
  return [
    ...rules.map(({ rule }) => JSON.stringify(rule)),
    ...groups.map(({ group }) => JSON.stringify(group)),
  ];
}
