/**
 * Represents the requests that change PD's placement rules as data, and applies them to a rule set. Source: tikv/pd
 * pkg/schedule/placement/rule_manager.go.
 */
import type { RuleGroup } from '../model/rule';
import type { RuleError, RuleResult } from './rule-error';
import { RulePatch, type RuleSet } from './rule-set';
import { type RuleDraft, type RuleValidationContext, validateRule } from './validate';

/** A rule group with all its rules, which are not validated yet. */
export interface RuleBundle extends RuleGroup {
  readonly rules: readonly RuleDraft[];
}

export type BatchStep =
  | { readonly action: 'add'; readonly rule: RuleDraft }
  | {
      readonly action: 'delete';
      readonly groupId: string;
      readonly id: string;
      /**
       * True if the step deletes every rule of the group whose id starts with `id`. Rules that the same batch adds
       * are not affected.
       */
      readonly byPrefix: boolean;
    };

export type RuleChange =
  | { readonly do: 'setRules'; readonly rules: readonly RuleDraft[] }
  | { readonly do: 'deleteRule'; readonly groupId: string; readonly id: string }
  | { readonly do: 'batch'; readonly steps: readonly BatchStep[] }
  | { readonly do: 'setGroup'; readonly group: RuleGroup }
  | { readonly do: 'deleteGroup'; readonly id: string }
  /** Replaces the groups of these bundles. If `override` is true, all other groups are deleted too. */
  | { readonly do: 'setBundles'; readonly bundles: readonly RuleBundle[]; readonly override: boolean }
  | { readonly do: 'deleteBundle'; readonly id: string; readonly isPattern: boolean };

/** Returns the rule set after a change, or the reason why PD refuses the whole change. */
export function changeRules(
  before: RuleSet,
  change: RuleChange,
  context: RuleValidationContext,
): RuleResult<RuleSet> {
  const patch = new RulePatch(before);
  const error = addToPatch(before, patch, change, context);
  return error === undefined ? patch.apply() : { ok: false, error };
}

/** Records a change in `patch`. Returns the error if the change is invalid, and otherwise undefined. */
function addToPatch(
  before: RuleSet,
  patch: RulePatch,
  change: RuleChange,
  context: RuleValidationContext,
): RuleError | undefined {
  switch (change.do) {
    case 'setRules':
      return setRules(patch, change.rules, context);
    case 'deleteRule':
      return void patch.deleteRule(change.groupId, change.id);
    case 'batch':
      return addBatch(before, patch, change.steps, context);
    case 'setGroup':
      return void patch.setGroup(change.group);
    case 'deleteGroup':
      return void patch.deleteGroup(change.id);
    case 'setBundles':
      return setBundles(before, patch, change.bundles, change.override, context);
    case 'deleteBundle':
      return deleteBundle(before, patch, change.id, change.isPattern);
  }
}

function setRules(
  patch: RulePatch,
  drafts: readonly RuleDraft[],
  context: RuleValidationContext,
): RuleError | undefined {
  for (const draft of drafts) {
    const validated = validateRule(draft, context);
    if (!validated.ok) return validated.error;
    patch.setRule(validated.value);
  }
  return undefined;
}

function addBatch(
  before: RuleSet,
  patch: RulePatch,
  steps: readonly BatchStep[],
  context: RuleValidationContext,
): RuleError | undefined {
  for (const step of steps) {
    if (step.action === 'add') {
      const error = setRules(patch, [step.rule], context);
      if (error !== undefined) return error;
    } else if (step.byPrefix) {
      for (const { groupId, id } of before.rules) {
        if (groupId === step.groupId && id.startsWith(step.id)) patch.deleteRule(groupId, id);
      }
    } else patch.deleteRule(step.groupId, step.id);
  }
  return undefined;
}

function setBundles(
  before: RuleSet,
  patch: RulePatch,
  bundles: readonly RuleBundle[],
  replacesAllGroups: boolean,
  context: RuleValidationContext,
): RuleError | undefined {
  dropGroups(before, patch, (id) => replacesAllGroups || bundles.some((bundle) => bundle.id === id));
  for (const { rules, id, index, override: groupOverrides } of bundles) {
    patch.setGroup({ id, index, override: groupOverrides });
    const error = setRules(patch, rules, { ...context, groupId: id });
    if (error !== undefined) return error;
  }
  return undefined;
}

function deleteBundle(
  before: RuleSet,
  patch: RulePatch,
  id: string,
  isPattern: boolean,
): RuleError | undefined {
  if (!isPattern) return void dropGroups(before, patch, (groupId) => groupId === id);
  try {
    const pattern = new RegExp(id);
    dropGroups(before, patch, (groupId) => pattern.test(groupId));
    return undefined;
  } catch {
    return { code: 'pattern', pd: 'ErrRegexp', figures: { pattern: id } };
  }
}

function dropGroups(before: RuleSet, patch: RulePatch, shouldDrop: (id: string) => boolean): void {
  for (const { groupId, id } of before.rules) if (shouldDrop(groupId)) patch.deleteRule(groupId, id);
  for (const { id } of before.groups) if (shouldDrop(id)) patch.deleteGroup(id);
}
