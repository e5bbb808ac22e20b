/** Provides the actions on PD's placement rules. Each action is one request, which PD applies atomically. */

import { message, tr } from '../../base/messages/message';
import type { PdRule, RuleGroup } from '../../engines/placement/model/rule';
import { type BatchStep, changeRules, type RuleChange } from '../../engines/placement/rules/change';
import type { RuleSet } from '../../engines/placement/rules/rule-set';
import { ruleErrors } from '../../model/description/rule-errors';
import type { Action, ActionResult, ClusterAccess, ClusterState } from './action';
import { pdCommand, pdCommandsWithFile, pdCommandsWithOutput } from './pd-ctl';
import { shellWord } from './shell';

const messages = {
  refused: tr('PD refuses the rules: {reason}.'),
  rulesOff: tr('Placement rules are switched off in PD.'),
};

export const saveCommand = 'config placement-rules save';

export function ruleKey({ groupId, id }: PdRule): string {
  return `${groupId}/${id}`;
}

/** Returns a rule in the JSON format of pd-ctl, without the fields that have PD's default values. */
export function ruleJson(rule: PdRule): object {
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
export function saveRules(rules: readonly PdRule[], dropped: readonly PdRule[] = []): Action {
  const steps = [
    ...rules.map((rule): BatchStep => ({ action: 'add', rule })),
    ...dropped.map(({ groupId, id }): BatchStep => ({ action: 'delete', groupId, id, byPrefix: false })),
  ];
  return {
    commands: (access) =>
      pdCommandsWithFile(access, saveCommand, [
        ...rules.map(ruleJson),
        ...dropped.map(({ groupId, id }) => ({ group_id: groupId, id })),
      ]),
    apply: (state) => applyRuleChange(state, { do: 'batch', steps }),
    undo: ({ described }) => {
      const oldRuleByKey = new Map(described.rules?.rules.map((rule) => [ruleKey(rule), rule]));
      return [
        saveRules(
          [...rules, ...dropped].flatMap((rule) => oldRuleByKey.get(ruleKey(rule)) ?? []),
          rules.filter((rule) => !oldRuleByKey.has(ruleKey(rule))),
        ),
      ];
    },
  };
}

/**
 * Returns the commands that save the list of rules in `file`, and delete those rules `ids` of the group `pd` that it
 * lacks. The deletions stand first in the one request, so a rule of the file wins.
 */
export function saveRuleFileCommands(access: ClusterAccess, file: string, ids: readonly string[]): string[] {
  const deletions = ids.map((id) => `${JSON.stringify({ group_id: 'pd', id })},`).join('');
  return pdCommandsWithOutput(
    access,
    saveCommand,
    `sed ${shellWord(`1s/\\[/[${deletions}/`)} ${shellWord(file)}`,
  );
}

/**
 * Returns an action that replaces the rule groups `ids` with their contents in `ruleSet`. A *bundle* is PD's term for a
 * group together with its rules.
 */
export function saveBundles(ids: readonly string[], ruleSet: RuleSet | undefined): Action {
  const bundles = ids.map((id) => ({
    ...ruleGroupIn(ruleSet, id),
    rules: ruleSet?.rules.filter(({ groupId }) => groupId === id) ?? [],
  }));
  return {
    commands: (access) =>
      pdCommandsWithFile(
        access,
        // Without `--partial`, PD would delete all other groups, including those of TiFlash and of the placement
        // policies.
        'config placement-rules rule-bundle save --partial',
        bundles.map(({ id, index, override, rules }) => ({
          group_id: id,
          group_index: index,
          group_override: override,
          rules: rules.map(ruleJson),
        })),
      ),
    apply: (state) => applyRuleChange(state, { do: 'setBundles', bundles, override: false }),
    undo: ({ described }) => [saveBundles(ids, described.rules)],
  };
}

export function setRuleGroup(group: RuleGroup): Action {
  return {
    commands: () => [
      pdCommand(
        `config placement-rules rule-group set ${shellWord(group.id)} ${group.index} ${group.override}`,
      ),
    ],
    apply: (state) => applyRuleChange(state, { do: 'setGroup', group }),
    undo: ({ described }) => [setRuleGroup(ruleGroupIn(described.rules, group.id))],
  };
}

/** Returns the rule group `id` of `ruleSet`. A group that was never set has index 0 and overrides nothing. */
export function ruleGroupIn(ruleSet: RuleSet | undefined, id: string): RuleGroup {
  const { index = 0, override = false } = ruleSet?.groups.find((group) => group.id === id) ?? {};
  return { id, index, override };
}

/** Returns the state after PD has applied a change of its rules, or PD's refusal. */
function applyRuleChange(state: ClusterState, change: RuleChange): ActionResult {
  const { described, topology } = state;
  const { rules, view } = described;
  if (rules === undefined) return { refusal: message(messages.rulesOff) };
  // PD refuses a rule that matches no store. Only the stores in TiUP's topology have known labels. On Kubernetes
  // `stores` is therefore empty, and `changeRules` skips that check.
  const stores = described.stores.flatMap(({ node, store }) => (topology.servers.has(node.id) ? store : []));
  const result = changeRules(rules, change, {
    keyType: view.config.keyType,
    maxReplicas: view.config.replication.maxReplicas,
    stores,
  });
  if (!result.ok)
    return { refusal: message(messages.refused, { reason: message(ruleErrors[result.error.code]) }) };
  return { state: { ...state, described: { ...described, rules: result.value } } };
}
