/** Placement policies and rules that differ. */
import type { Cluster } from '../cluster/cluster';
import type { PlacementPolicy, RuleFile } from '../cluster/placement';
import type { Rule } from '../placement/model/rule';

export interface PlacementChanges {
  /** New ones, and those with other options. */
  readonly policies: readonly { readonly policy: PlacementPolicy; readonly isNew: boolean }[];
  readonly droppedPolicies: readonly string[];
  /** Tables that get another policy, or none. */
  readonly tables: readonly { readonly table: string; readonly policy: string | undefined }[];
  /** Those with a rule or a group that is new or differs. */
  readonly ruleFiles: readonly RuleFile[];
  readonly droppedRules: readonly Rule[];
}

export function placementChanges(before: Cluster, after: Cluster): PlacementChanges {
  const [was, is] = [policiesOf(before), policiesOf(after)];
  const content = (policy: PlacementPolicy | undefined) =>
    JSON.stringify(policy?.rules.map(({ rule }) => rule));
  const [hadPolicy, hasPolicy] = [attachments(before), attachments(after)];
  const written = ({ placement }: Cluster) =>
    placement?.ruleFiles.filter(({ isDump }) => isDump !== true) ?? [];
  const dumped = before.placement?.ruleFiles.filter(({ isDump }) => isDump === true) ?? [];
  const inForce = new Set((dumped.length > 0 ? dumped : written(before)).flatMap(itemsOf));
  const rulesIn = (cluster: Cluster) =>
    written(cluster).flatMap(({ rules }) => rules.map(({ rule }) => rule));
  return {
    policies: [...is]
      .filter(([name, policy]) => content(policy) !== content(was.get(name)))
      .map(([name, policy]) => ({ policy, isNew: !was.has(name) })),
    droppedPolicies: [...was.keys()].filter((name) => !is.has(name)),
    tables: [...new Set([...hadPolicy.keys(), ...hasPolicy.keys()])]
      .filter((table) => hadPolicy.get(table) !== hasPolicy.get(table))
      .map((table) => ({ table, policy: hasPolicy.get(table) })),
    ruleFiles: written(after).filter((file) => itemsOf(file).some((item) => !inForce.has(item))),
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

function attachments(cluster: Cluster): Map<string, string> {
  return new Map(
    [...policiesOf(cluster)].flatMap(([name, { tables }]) => tables.map((table) => [table, name])),
  );
}

function itemsOf({ rules, groups }: RuleFile): string[] {
  return [
    ...rules.map(({ rule }) => JSON.stringify(rule)),
    ...groups.map(({ group }) => JSON.stringify(group)),
  ];
}
