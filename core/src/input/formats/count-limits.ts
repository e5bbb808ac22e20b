/** Finds counts that are too large to model. `docs/reference/limits.md` lists the limits. */

import { groupBy } from '../../base/collections/maps';
import { roleName } from '../../base/facts/roles';
import { type Message, message, tr } from '../../base/messages/message';
import { writtenPath } from '../../base/text/rendered-path';
import { limits } from '../../base/text/tree/limits';
import type { Place } from '../../base/text/tree/node';
import { asScalar, find } from '../../base/text/tree/walk';
import type { Cluster } from '../cluster/cluster';
import { setsReplicas, sqlTableName } from '../cluster/tiflash-statements';
import { requestedPods } from './operator/pods';

const messages = {
  copies: tr(
    '{name} asks for {count} replicas of a Region. Regionwise handles at most {limit}. Lower the number: most clusters use 3 or 5.',
  ),
  pods: tr(
    '{name} asks for {count} Pods. Regionwise handles at most {limit} for a component. Lower `replicas`.',
  ),
};

export const tooManyNodes = tr(
  '{path} has {count} nodes of {role}. Regionwise handles at most {limit} for a component, but `check` still reads the file.',
);

/** A count that is too large: its place in a file, and the error message. */
export interface ExceededLimit {
  readonly at: Place;
  readonly message: Message;
}

/** Returns why a cluster is too large to place its Regions, or undefined if it is not. */
export function whyTooLarge(cluster: Cluster): Message | undefined {
  const [exceeded] = exceededLimits(cluster);
  if (exceeded !== undefined || cluster.instances.length <= limits.pods) return exceeded?.message;
  for (const [role, { length: count }] of groupBy(cluster.instances, ({ role }) => role))
    if (count > limits.pods)
      return message(tooManyNodes, {
        path: writtenPath(cluster.path),
        count,
        role: roleName(role),
        limit: limits.pods,
      });
  return undefined;
}

/** Returns every count of Pods or replicas that exceeds its limit, in a cluster and in its placement rules and policies. */
export function exceededLimits(cluster: Cluster): ExceededLimit[] {
  const { replication, placement, tiflashStatements = [], kubernetes, place } = cluster;
  const exceeded: ExceededLimit[] = [];
  const checkLimit = (kind: keyof typeof messages, name: string, count: number, at: Place) => {
    const limit = limits[kind];
    if (count > limit) exceeded.push({ at, message: message(messages[kind], { name, count, limit }) });
  };
  checkLimit('copies', 'max-replicas', replication.maxReplicas.value, replication.maxReplicas.at ?? place);
  for (const { rule, countAt } of placement?.ruleFiles.flatMap(({ rules }) => rules) ?? [])
    checkLimit('copies', `${rule.groupId}/${rule.id}`, rule.count, countAt);
  for (const { name, rules, at } of placement?.policies ?? []) {
    const count = rules.reduce((sum, { rule }) => sum + rule.count, 0);
    checkLimit('copies', name, count, at);
  }
  for (const { name, count, countAt } of tiflashStatements.filter(setsReplicas))
    checkLimit('copies', sqlTableName(name), count, countAt);
  for (const { name, pods, spec, countAt } of kubernetes?.podSets ?? []) {
    // `replicas` is in a component's own map (`pods`) with TiDB Operator v1, and in the group's `spec` with v2.
    const replicas = find(pods, 'replicas') ?? find(spec, 'replicas');
    checkLimit('pods', name, requestedPods(asScalar(replicas?.value)), countAt);
  }
  return exceeded;
}
