/**
 * Applies a change of the replication settings. While placement rules are on, the settings are mirrored in the rule
 * `pd/default`, and PD accepts a change only if that rule still matches the old settings. Source: tikv/pd
 * server/server.go, SetReplicationConfig.
 */
import type { ReplicationConfig } from '../model/config';
import type { PdRule } from '../model/rule';

export type ReplicationRefusal =
  'isolation-level-unknown' | 'default-rule-missing' | 'default-rule-narrowed' | 'default-rule-differs';

export type ReplicationChange =
  | { readonly ok: true; readonly rules: readonly PdRule[] }
  | { readonly ok: false; readonly refusal: ReplicationRefusal };

/** Returns the rules after the change, or the reason why PD refuses it. */
export function changeReplication(
  rules: readonly PdRule[],
  before: ReplicationConfig,
  after: ReplicationConfig,
): ReplicationChange {
  const { isolationLevel, locationLabels } = after;
  if (isolationLevel !== '' && !locationLabels.includes(isolationLevel)) {
    return { ok: false, refusal: 'isolation-level-unknown' };
  }
  if (!after.enablePlacementRules || hasSameMirroredSettings(before, after)) return { ok: true, rules };
  const defaultRule = rules.find(({ groupId, id }) => groupId === 'pd' && id === 'default');
  if (defaultRule === undefined) return { ok: false, refusal: 'default-rule-missing' };
  if (defaultRule.startKey !== '' || defaultRule.endKey !== '')
    return { ok: false, refusal: 'default-rule-narrowed' };
  const settingsInRule: ReplicationConfig = { ...before, ...defaultRule, maxReplicas: defaultRule.count };
  if (!hasSameMirroredSettings(settingsInRule, before)) return { ok: false, refusal: 'default-rule-differs' };
  const updatedRule: PdRule = { ...defaultRule, count: after.maxReplicas, locationLabels, isolationLevel };
  return { ok: true, rules: rules.map((other) => (other === defaultRule ? updatedRule : other)) };
}

function hasSameMirroredSettings(a: ReplicationConfig, b: ReplicationConfig): boolean {
  return (
    a.maxReplicas === b.maxReplicas &&
    a.isolationLevel === b.isolationLevel &&
    a.locationLabels.length === b.locationLabels.length &&
    a.locationLabels.every((label, index) => label === b.locationLabels[index])
  );
}
