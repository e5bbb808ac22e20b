/**
 * Handles the location labels that TiDB Operator copies from the Kubernetes Nodes to the stores. A manifest does not
 * have their values, so everything that depends on them is unknown, and PD's decisions are computed without them.
 */

import { type Message, message, tr } from '../../base/messages/message';
import type { Config } from '../../engines/placement/model/config';
import type { Rule } from '../../engines/placement/model/rule';
import { defaultRules } from '../../engines/placement/rules/default-rules';
import { type RuleSet, ruleSet } from '../../engines/placement/rules/rule-set';
import type { Cluster } from '../../input/cluster/cluster';
import { isMachineLevel } from '../../input/cluster/level-names';
import { domainOf, type Node } from './nodes';

/** An isolation level with its location labels. */
type Isolation = Pick<Rule, 'isolationLevel' | 'locationLabels'>;

const messages = {
  labels: tr(
    'The labels {labels} come from the Kubernetes Nodes and are unknown, so copies are assumed to be placed without them. `kubectl get nodes --show-labels` shows them. If the manifest spreads the Pods evenly, list the zones under `sites` in the plan.',
  ),
  isolation: tr(
    'Whether isolation-level {level} leaves places for the missing copies is not known: that depends on the labels of the Kubernetes Nodes, which `kubectl get nodes --show-labels` shows.',
  ),
  allowed: tr('Suppose that it does. {rebuilt}'),
};

/** Returns the location labels that some TiKV Pod lacks, coarse to fine. Empty if a dump lists the stores. */
export function unknownLabels(cluster: Cluster, nodes: readonly Node[]): readonly string[] {
  const known = new Set([...(cluster.running?.storeOf.keys() ?? [])].map(({ id }) => id));
  const pods = nodes.filter(
    ({ id, role, address }) => role === 'tikv' && address === undefined && !known.has(id),
  );
  const levels = cluster.replication.locationLabels.value;
  return levels.filter(
    (level) => !isOwnHost(level, levels) && pods.some((pod) => domainOf(pod, level) === undefined),
  );
}

/**
 * Returns true for the finest label if it names machines. Each Pod is assumed to have its own Node, and so its own
 * value.
 */
function isOwnHost(level: string, levels: readonly string[]): boolean {
  return level === levels.at(-1) && isMachineLevel(level);
}

export function unknownLabelsMessage(labels: readonly string[]): readonly Message[] {
  return labels.length === 0 ? [] : [message(messages.labels, { labels: labels.join(', ') })];
}

/** Returns the doubt about an isolation level that depends on unknown labels. Empty if `rule` is undefined. */
export function openIsolationMessage(rule: Isolation | undefined): readonly Message[] {
  return rule === undefined ? [] : [message(messages.isolation, { level: rule.isolationLevel })];
}

/**
 * Returns the message `rebuilt`. If the isolation depends on unknown labels, states that doubt first and makes the
 * message conditional.
 */
export function ifIsolationAllows(rule: Isolation | undefined, rebuilt: Message): readonly Message[] {
  return rule === undefined
    ? [rebuilt]
    : [...openIsolationMessage(rule), message(messages.allowed, { rebuilt })];
}

/** PD's settings and rules, without the isolation levels that depend on unknown labels. */
export interface KnownIsolation {
  readonly config: Config;
  readonly rules: RuleSet | undefined;
  /** The original form of the rules whose isolation level was removed. */
  readonly open: readonly Rule[];
}

export function knownIsolation(
  config: Config,
  rules: RuleSet | undefined,
  unknown: readonly string[],
): KnownIsolation {
  const isOpen = ({ isolationLevel, locationLabels }: Isolation) => {
    if (isolationLevel === '' || isOwnHost(isolationLevel, locationLabels)) return false;
    const upTo = locationLabels.slice(0, Math.max(0, locationLabels.indexOf(isolationLevel)) + 1);
    return upTo.some((label) => unknown.includes(label));
  };
  const stated = <T extends Isolation>(one: T): T => (isOpen(one) ? { ...one, isolationLevel: '' } : one);
  const { replication, schedule } = config;
  const open = (rules?.rules ?? defaultRules(replication, schedule.enableWitness)).filter(isOpen);
  if (open.length === 0) return { config, rules, open };
  const known = rules === undefined ? undefined : ruleSet(rules.rules.map(stated), rules.groups);
  return {
    config: { ...config, replication: stated(replication) },
    rules: known?.ok === true ? known.value : rules,
    open,
  };
}
