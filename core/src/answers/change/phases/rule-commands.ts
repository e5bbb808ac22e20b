/** Turns changed policies into SQL statements, and changed rules into pd-ctl commands. */

import { message, tr } from '../../../base/messages/message';
import type { Rule } from '../../../engines/placement/model/rule';
import type { Action } from '../../actions/action';
import { groupIn, ruleKey, saveBundles, saveRules, setRuleGroup } from '../../actions/pd-rules';
import { attachPolicy, dropPolicy, writePolicy } from '../../actions/sql';
import type { Runbook } from '../runbook';
import { optionsOf, ruleTexts, writtenRules } from '../state';

const keepsDefault = tr(
  'A list of rules is added to PD’s own, so pd/default stays and its copies add up with the others. To replace it, write a bundle for the group pd.',
);

/** Returns the actions for rules and policies. Drops come last, since a policy cannot be dropped while a table uses it. */
export function ruleCommands(book: Runbook): Action[] {
  const { policies, attached, droppedPolicies } = book.difference.placement;
  return [
    ...ruleActions(book),
    ...policies.map(({ policy, isNew }) =>
      writePolicy(isNew ? 'CREATE' : 'ALTER', policy.name, optionsOf(policy)),
    ),
    ...attached.map(({ target, policy }) => attachPolicy(target, policy)),
    ...droppedPolicies.map(dropPolicy),
  ];
}

/**
 * Returns the actions for only the rules that the files change. New and dropped rules go in one request, because PD
 * rejects a state without a rule or with two leaders.
 */
function ruleActions({ difference: { before, after, placement }, cluster, risks }: Runbook): Action[] {
  if (placement.ruleFiles.length + placement.droppedRules.length === 0) return [];
  const [old, wanted] = [writtenRules(before), writtenRules(after)];
  const [oldTexts, wantedTexts, held] = [ruleTexts(old), ruleTexts(wanted), ruleTexts(cluster.rules)];
  const differs = (rule: Rule) =>
    [oldTexts, held].every((texts) => texts.get(ruleKey(rule)) !== wantedTexts.get(ruleKey(rule)));
  const changed = wanted?.rules.filter(differs) ?? [];
  const dropped = old?.rules.filter((rule) => differs(rule) && !wantedTexts.has(ruleKey(rule))) ?? [];
  const isDefault = (rule: Rule) => ruleKey(rule) === 'pd/default';
  const writesDefault = after.placement?.ruleFiles.some(({ rules }) =>
    rules.some(({ rule }) => isDefault(rule)),
  );
  const isNewVoter = (rule: Rule) => rule.role !== 'learner' && !isDefault(rule) && differs(rule);
  if (
    !writesDefault &&
    wanted?.list.some(({ applied }) => applied.some(isDefault) && applied.some(isNewVoter))
  )
    risks.push(message(keepsDefault));
  const ids = [...new Set([old, wanted].flatMap((set) => set?.groups.map(({ id }) => id) ?? []))];
  const groups = ids.filter((id) =>
    [old, cluster.rules].every(
      (set) => JSON.stringify(groupIn(set, id)) !== JSON.stringify(groupIn(wanted, id)),
    ),
  );
  const touched = [...new Set([...groups, ...[...changed, ...dropped].map(({ groupId }) => groupId)])];
  // Only a bundle changes a group together with its rules. It replaces the group, so the files must have the whole
  // group.
  const isWhole = after.placement?.ruleFiles.every(({ shape }) => shape === 'bundle' || shape === 'bundles');
  if (groups.length > 0 && isWhole) return [saveBundles(touched, wanted)];
  const saves = changed.length + dropped.length === 0 ? [] : [saveRules(changed, dropped)];
  const isNew = (id: string) => !cluster.rules?.rules.some(({ groupId }) => groupId === id);
  const setting = (own: readonly string[]) => own.map((id) => setRuleGroup(groupIn(wanted, id)));
  return [...setting(groups.filter(isNew)), ...saves, ...setting(groups.filter((id) => !isNew(id)))];
}
