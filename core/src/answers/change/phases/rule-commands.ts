/** Turns changed policies into SQL statements, and changed rules into pd-ctl commands. */

import { message, tr } from '../../../base/messages/message';
import type { PdRule } from '../../../engines/placement/model/rule';
import type { Action } from '../../actions/action';
import { isDefaultRule } from '../../actions/pd-default-rule';
import { ruleGroupIn, ruleKey, saveBundles, saveRules, setRuleGroup } from '../../actions/pd-rules';
import { attachPolicy, dropPolicy, writePolicy } from '../../actions/sql';
import type { Runbook } from '../runbook';
import { policyOptionsText, ruleTexts, writtenRules } from '../state';

const keepsDefault = tr(
  'A list of rules is added to PD’s own, so pd/default stays and its replicas add up with the others. To replace it, write a bundle for the group pd.',
);

/**
 * Returns the actions for rules and policies. Policies are dropped last, because a policy cannot be dropped while a
 * table uses it.
 */
export function ruleCommands(runbook: Runbook): Action[] {
  const { policies, attached, droppedPolicies } = runbook.difference.placement;
  return [
    ...ruleActions(runbook),
    ...policies.map(({ policy, isNew }) =>
      writePolicy(isNew ? 'CREATE' : 'ALTER', policy.name, policyOptionsText(policy)),
    ),
    ...attached.map(({ target, policy }) => attachPolicy(target, policy)),
    ...droppedPolicies.map(dropPolicy),
  ];
}

/**
 * Returns the actions for the changed rules, and leaves PD's other rules alone. New and dropped rules go in one
 * request, because PD would reject an intermediate state with no rule or with two leader rules.
 */
function ruleActions({
  difference: { before, after, placement },
  start,
  described,
  risks,
}: Runbook): Action[] {
  if (placement.ruleFiles.length + placement.droppedRules.length === 0) return [];
  const [old, wanted] = [writtenRules(before), writtenRules(after)];
  const [oldTexts, wantedTexts, pdTexts] = [ruleTexts(old), ruleTexts(wanted), ruleTexts(described.rules)];
  const startTexts = ruleTexts(start.described.rules);
  // A rule needs a change if PD does not have its wanted form, and the files or an earlier step have changed it.
  const needsChange = (rule: PdRule) => {
    const [inOld, inWanted, inPd, atStart] = [oldTexts, wantedTexts, pdTexts, startTexts].map((texts) =>
      texts.get(ruleKey(rule)),
    );
    return inPd !== inWanted && (inOld !== inWanted || atStart === inWanted);
  };
  const changed = wanted?.rules.filter(needsChange) ?? [];
  const dropped = old?.rules.filter((rule) => needsChange(rule) && !wantedTexts.has(ruleKey(rule))) ?? [];
  const writesDefault = after.placement?.ruleFiles.some(({ rules }) =>
    rules.some(({ rule }) => isDefaultRule(rule)),
  );
  const isNewVoter = (rule: PdRule) => rule.role !== 'learner' && !isDefaultRule(rule) && needsChange(rule);
  // Warn if new voter rules apply on top of PD's default rule, which the user may have meant to replace.
  if (
    !writesDefault &&
    wanted?.list.some(({ applied }) => applied.some(isDefaultRule) && applied.some(isNewVoter))
  )
    risks.push(message(keepsDefault));
  const groupIds = [...new Set([old, wanted].flatMap((set) => set?.groups.map(({ id }) => id) ?? []))];
  const changedGroups = groupIds.filter((id) =>
    [old, described.rules].every(
      (set) => JSON.stringify(ruleGroupIn(set, id)) !== JSON.stringify(ruleGroupIn(wanted, id)),
    ),
  );
  const touchedGroups = [
    ...new Set([...changedGroups, ...[...changed, ...dropped].map(({ groupId }) => groupId)]),
  ];
  // A bundle is a rule group with all its rules. Only a bundle changes the group and its rules in one request. It
  // replaces the whole group, so it can be used only if all rule files are bundles.
  const areAllBundles = after.placement?.ruleFiles.every(
    ({ shape }) => shape === 'bundle' || shape === 'bundles',
  );
  if (changedGroups.length > 0 && areAllBundles) return [saveBundles(touchedGroups, wanted)];
  const saves = changed.length + dropped.length === 0 ? [] : [saveRules(changed, dropped)];
  const isNew = (id: string) => !described.rules?.rules.some(({ groupId }) => groupId === id);
  const setGroups = (ids: readonly string[]) => ids.map((id) => setRuleGroup(ruleGroupIn(wanted, id)));
  // A new group is set before its rules are saved, and an existing group after.
  return [
    ...setGroups(changedGroups.filter(isNew)),
    ...saves,
    ...setGroups(changedGroups.filter((id) => !isNew(id))),
  ];
}
