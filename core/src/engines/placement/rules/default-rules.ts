/**
 * Creates the placement rules that a cluster has by default: PD's own, and those that TiDB adds for TiFlash. Source:
 * placement/rule_manager.go, Initialize.
 */
import type { ReplicationConfig } from '../model/config';
import type { PdRule, RuleGroup } from '../model/rule';

/**
 * Returns the rule `pd/default` for the replication settings. If witnesses are allowed and there are at least three
 * copies, a second rule makes half of the copies (rounded down) witnesses.
 */
export function defaultRules(
  { maxReplicas, locationLabels, isolationLevel }: ReplicationConfig,
  allowsWitness: boolean,
): readonly PdRule[] {
  const witnessCount = allowsWitness && maxReplicas >= 3 ? Math.trunc(maxReplicas / 2) : 0;
  const voterRule: PdRule = {
    startKey: '',
    endKey: '',
    groupId: 'pd',
    id: 'default',
    index: 0,
    override: false,
    role: 'voter',
    isWitness: false,
    count: maxReplicas - witnessCount,
    labelConstraints: [],
    locationLabels,
    isolationLevel,
  };
  if (witnessCount === 0) return [voterRule];
  return [voterRule, { ...voterRule, id: 'witness', isWitness: true, count: witnessCount }];
}

/** The group of TiDB's rules for TiFlash. PD does not create these rules itself. */
export const tiflashGroup: RuleGroup = { id: 'tiflash', index: 120, override: false };

/** Returns the rule for a table's TiFlash replicas: learners on stores with the engine `tiflash`. */
export function tiflashRule(
  id: string,
  { startKey, endKey }: { readonly startKey: string; readonly endKey: string },
  count: number,
  locationLabels: readonly string[],
): PdRule {
  return {
    startKey,
    endKey,
    groupId: tiflashGroup.id,
    id,
    index: tiflashGroup.index,
    override: false,
    role: 'learner',
    isWitness: false,
    count,
    labelConstraints: [{ key: 'engine', op: 'in', values: ['tiflash'] }],
    locationLabels,
    isolationLevel: '',
  };
}
