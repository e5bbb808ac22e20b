/** Finds the placement policies and rules that differ between two clusters. */

import type { Place } from '../../../base/text/tree/node';
import type { Rule } from '../../../engines/placement/model/rule';
import type { Cluster } from '../../../input/cluster/cluster';
import type { PlacementPolicy, PolicyTarget, RuleFile } from '../../../input/cluster/placement';

export interface Attached {
  readonly target: PolicyTarget;
  readonly policy: string | undefined;
  readonly at: Place | undefined;
}

export interface PlacementChanges {
  /** The policies that are new or have different options. */
  readonly policies: readonly { readonly policy: PlacementPolicy; readonly isNew: boolean }[];
  readonly droppedPolicies: readonly string[];
  /** The tables, partitions, databases and ranges whose policy is changed or removed. */
  readonly attached: readonly Attached[];
  /** The rule files that contain a new or changed rule or group. */
  readonly ruleFiles: readonly RuleFile[];
  readonly droppedRules: readonly Rule[];
}

export function placementChanges(before: Cluster, after: Cluster): PlacementChanges {
  const [was, is] = [policiesOf(before), policiesOf(after)];
  const content = (policy: PlacementPolicy | undefined) =>
    JSON.stringify(policy?.rules.map(({ rule }) => rule));
  const isQualified = [before, after]
    .flatMap(({ placement }) => placement?.attachments ?? [])
    .every(({ target }) => target?.kind !== 'TABLE' || target.name.includes('.'));
  const [hadPolicy, hasPolicy] = [attachments(before, isQualified), attachments(after, isQualified)];
  const written = ({ placement }: Cluster) =>
    placement?.ruleFiles.filter(({ isDump }) => isDump !== true) ?? [];

  const inForce = new Set(written(before).flatMap(itemsOf));
  const rulesIn = (cluster: Cluster) =>
    written(cluster).flatMap(({ rules }) => rules.map(({ rule }) => rule));
  return {
    policies: [...is]
      .filter(([name, policy]) => content(policy) !== content(was.get(name)))
      .map(([name, policy]) => ({ policy, isNew: !was.has(name) })),
    droppedPolicies: [...was.keys()].filter((name) => !is.has(name)),
    attached: [...new Map([...hadPolicy, ...hasPolicy])]
      .filter(([key]) => hadPolicy.get(key)?.policy !== hasPolicy.get(key)?.policy)
      .map(([key, { target }]) => hasPolicy.get(key) ?? { target, policy: undefined, at: undefined }),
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

/** Returns the last policy attached to each target. A table's key includes its database only if `isQualified` is true. */
function attachments({ placement }: Cluster, isQualified: boolean): Map<string, Attached> {
  return new Map(
    placement?.attachments.flatMap(({ target, policy }): [string, Attached][] => {
      if (target === undefined) return [];
      const name = isQualified ? target.name : target.name.split('.').at(-1);
      const key = JSON.stringify([target.kind, name, target.partition]).toLowerCase();
      return [[key, { target, policy: policy?.text.toLowerCase(), at: policy?.at }]];
    }),
  );
}

function itemsOf({ rules, groups }: RuleFile): string[] {
  return [
    ...rules.map(({ rule }) => JSON.stringify(rule)),
    ...groups.map(({ group }) => JSON.stringify(group)),
  ];
}
