/** Defines the control for the copies of each Region: PD's `replication.max-replicas`. */

import { recordMeasuredOn } from '../../answers/size/observed';
import { message, tr, verbatim } from '../../base/messages/message';
import type { Rule } from '../../engines/placement/model/rule';
import type { Cluster } from '../../input/cluster/cluster';
import { findPath } from '../../input/formats/keys';
import { isForTiflash, voterCount } from '../../model/description/classes';
import { type Description, describeCluster } from '../../model/description/describe';
import type { Proposal } from '../../workspace/proposal/proposal';
import { acceptedEdits, type ControlDefinition } from './control-definition';
import { overriddenByDump, ownedByTiUP, placeInStoresDump } from './refusals';
import { setReplication } from './set-replication';

const label = tr('Replicas');

const messages = {
  setByRules: tr(
    'Placement rules give the number of replicas, and they outrank max-replicas. Change the rules.',
  ),
  noPd: tr('The manifests have no PD, and the number of replicas is a setting of PD.'),
  ownRulesUnaffected: tr('Data with a placement policy or rules of its own keeps its replicas.'),
};

const key = 'replication.max-replicas';

/** Returns the control. Its value is the number of voters in `classes[0]`, the data under the cluster's default rules. */
export function replicasControl({ cluster, plan }: Proposal): ControlDefinition {
  const described = describeCluster(cluster, plan);
  const { classes, standings } = described;
  const voters = voterCount(classes[0]?.rules ?? []);
  const dumpedSetting = findPath(cluster.running?.state.config, key)?.value;
  const hasPd = cluster.kubernetes?.podSets.some(({ role }) => role === 'pd') ?? true;
  return {
    key: 'replicas',
    label,
    present: standings.replicas === 'unknown' ? undefined : voters,
    defaultValue: 3,
    steps: () => [1, 3, 5, 7],
    print: (count) => message(verbatim(String(count))),
    refusal:
      ownedByTiUP(cluster) ??
      overriddenByDump(dumpedSetting ?? placeInStoresDump(cluster)) ??
      (isOverriddenByRules(cluster, described)
        ? message(messages.setByRules)
        : hasPd
          ? undefined
          : message(messages.noPd)),
    write: (count) =>
      acceptedEdits({
        edits: [
          ...setReplication(cluster, 'max-replicas', count),
          ...recordMeasuredOn(described, ['replicas']),
        ],
        notes: classes.some(({ rules }) => !followsMaxReplicas(rules))
          ? [message(messages.ownRulesUnaffected)]
          : [],
      }),
  };
}

/**
 * Returns true if placement rules override `max-replicas`. PD derives the rule pd/default from the setting, unless a
 * file or a dump replaces that rule.
 */
function isOverriddenByRules({ placement }: Cluster, { classes: [main], rules }: Description): boolean {
  const statedRules = placement?.ruleFiles.flatMap((file) => file.rules.map(({ rule }) => rule)) ?? [];
  return rules !== undefined && (statedRules.some(isDefaultRule) || !followsMaxReplicas(main?.rules ?? []));
}

/** Returns true if only the default rule places voters, so that `max-replicas` decides their number. */
function followsMaxReplicas(rules: readonly Rule[]): boolean {
  return rules.every((rule) => isDefaultRule(rule) || isForTiflash(rule) || rule.role === 'learner');
}

function isDefaultRule({ groupId, id }: Rule): boolean {
  return groupId === 'pd' && id === 'default';
}
