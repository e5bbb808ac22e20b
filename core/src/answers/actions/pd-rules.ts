/** Provides the actions on PD's placement rules. Each action is one request, which PD applies atomically. */

import { message, tr } from '../../base/messages/message';
import type { Rule, RuleGroup } from '../../engines/placement/model/rule';
import { type BatchStep, changeRules, type RuleChange } from '../../engines/placement/rules/change';
import type { RuleSet } from '../../engines/placement/rules/rule-set';
import { ruleErrors } from '../../model/description/rule-errors';
import type { Action, Applied, ClusterState } from './action';
import { pdChangeFrom, pdCommand } from './pd-ctl';
import { shellWord } from './shell';

const messages = {
  refused: tr('PD refuses the rules: {reason}.'),
  off: tr('Placement rules are switched off in PD.'),
};

export function ruleKey({ groupId, id }: Rule): string {
  return `${groupId}/${id}`;
}

/** Returns a rule in the JSON format of pd-ctl, without the fields that have PD's default values. */
export function ruleJson(rule: Rule): object {
  const constraints = rule.labelConstraints.map(({ key, op, values }) => ({ key, op, values }));
  return {
    group_id: rule.groupId,
    id: rule.id,
    index: rule.index || undefined,
    override: rule.override || undefined,
    start_key: rule.startKey,
    end_key: rule.endKey,
    role: rule.role,
    is_witness: rule.isWitness || undefined,
    count: rule.count,
    label_constraints: constraints.length > 0 ? constraints : undefined,
    location_labels: rule.locationLabels,
    isolation_level: rule.isolationLevel || undefined,
  };
}

/** Returns an action that saves `rules` and deletes `dropped`. pd-ctl deletes a rule that is saved without a count. */
export function saveRules(rules: readonly Rule[], dropped: readonly Rule[] = []): Action {
  const steps = [
    ...rules.map((rule): BatchStep => ({ action: 'add', rule })),
    ...dropped.map(({ groupId, id }): BatchStep => ({ action: 'delete', groupId, id, byPrefix: false })),
  ];
  return {
    commands: (access) =>
      pdChangeFrom(access, 'config placement-rules save', [
        ...rules.map(ruleJson),
        ...dropped.map(({ groupId, id }) => ({ group_id: groupId, id })),
      ]),
    apply: (state) => changed(state, { do: 'batch', steps }),
    undo: ({ cluster }) => {
      const old = new Map(cluster.rules?.rules.map((rule) => [ruleKey(rule), rule]));
      return [
        saveRules(
          [...rules, ...dropped].flatMap((rule) => old.get(ruleKey(rule)) ?? []),
          rules.filter((rule) => !old.has(ruleKey(rule))),
        ),
      ];
    },
  };
}

/**
 * Returns an action that replaces the rule groups `ids` with their contents in `set`. Without `--partial`, PD would
 * delete all other groups, including those of TiFlash and of the placement policies.
 */
export function saveBundles(ids: readonly string[], set: RuleSet | undefined): Action {
  const bundles = ids.map((id) => ({
    ...groupIn(set, id),
    rules: set?.rules.filter(({ groupId }) => groupId === id) ?? [],
  }));
  return {
    commands: (access) =>
      pdChangeFrom(
        access,
        'config placement-rules rule-bundle save --partial',
        bundles.map(({ id, index, override, rules }) => ({
          group_id: id,
          group_index: index,
          group_override: override,
          rules: rules.map(ruleJson),
        })),
      ),
    apply: (state) => changed(state, { do: 'setBundles', bundles, override: false }),
    undo: ({ cluster }) => [saveBundles(ids, cluster.rules)],
  };
}

export function setRuleGroup(group: RuleGroup): Action {
  return {
    commands: () => [
      pdCommand(
        `config placement-rules rule-group set ${shellWord(group.id)} ${group.index} ${group.override}`,
      ),
    ],
    apply: (state) => changed(state, { do: 'setGroup', group }),
    undo: ({ cluster }) => [setRuleGroup(groupIn(cluster.rules, group.id))],
  };
}

/** Returns the rule group `id` of `set`. A group that was never set has index 0 and overrides nothing. */
export function groupIn(set: RuleSet | undefined, id: string): RuleGroup {
  const { index = 0, override = false } = set?.groups.find((group) => group.id === id) ?? {};
  return { id, index, override };
}

function changed(state: ClusterState, change: RuleChange): Applied {
  const { cluster, topology } = state;
  const { rules, view } = cluster;
  if (rules === undefined) return { refusal: message(messages.off) };
  // PD requires each rule to match a store. Pods have unknown labels, so they are left out, which skips the check.
  const stores = cluster.stores.flatMap(({ node, store }) => (topology.servers.has(node.id) ? store : []));
  const result = changeRules(rules, change, {
    keyType: view.config.keyType,
    maxReplicas: view.config.replication.maxReplicas,
    stores,
  });
  if (!result.ok)
    return { refusal: message(messages.refused, { reason: message(ruleErrors[result.error.code]) }) };
  return { state: { ...state, cluster: { ...cluster, rules: result.value } } };
}
