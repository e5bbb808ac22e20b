/** Writes the placement rules that say where TiKV's leaders are, and the script that gives them to PD. */

import { commandLines } from '../../answers/actions/action';
import { saveRuleFileCommands } from '../../answers/actions/pd-rules';
import { setLeaderPriority } from '../../answers/actions/pd-settings';
import { setupLines } from '../../answers/actions/setup';
import { commandTargetOf } from '../../answers/diagnosis/advice/command-target';
import { type Language, message, render, tr } from '../../base/messages/message';
import { rendered, type Words } from '../../base/messages/rendered';
import { sanitizeLine } from '../../base/messages/sanitize';
import type { PdRule, RuleRole } from '../../engines/placement/model/rule';
import type { StoreLabel } from '../../engines/placement/model/store';
import type { Description } from '../../model/description/describe';
import {
  leaderFileNames,
  leaderPrioritiesOf,
  leaderPriority,
} from '../../model/description/placement/leader-priorities';
import { type LeaderPlaces, leaderPlacementOf, type RuledCluster } from './leader-placement';

const messages = {
  purpose: tr(
    'Gives PD the rules in {file}, and keeps its leader near the leaders of TiKV. Run it in this folder, when a new cluster is up.',
  ),
  withData: tr('For a cluster with data, follow `regionwise change` instead, which orders the steps.'),
  tiup: tr(
    'First set PD to the ADDRESS:PORT of a PD. If you have changed addresses, correct the names below.',
  ),
  kubernetes: tr('First set PD to the name of a PD Pod. `kubectl get pods -o wide` shows their Nodes.'),
  near: tr('Set NEAR_PD to the names of all PD members near the leaders of TiKV, with spaces between them.'),
};

/** The ids of the rules. `default` replaces PD's own rule of that name. */
export const leaderRuleIds = {
  leader: 'leader',
  beside: 'beside-leader',
  others: 'default',
  far: 'far',
} as const;

/** Returns the rules that keep the leaders in these places. */
export function leaderRulesOf(cluster: RuledCluster, places: LeaderPlaces): PdRule[] {
  const { copies } = cluster;
  const { leader, leaderArea, inDomain, inArea, far } = leaderPlacementOf(cluster, places);
  const constraint = (op: 'in' | 'notIn', label: StoreLabel | undefined) =>
    label === undefined ? [] : [{ key: label.key, op, values: [label.value] }];
  const rule = (
    id: string,
    role: RuleRole,
    count: number,
    labelConstraints: PdRule['labelConstraints'],
  ): PdRule => ({
    groupId: 'pd',
    id,
    index: 0,
    startKey: '',
    endKey: '',
    role,
    isWitness: false,
    count,
    labelConstraints,
    locationLabels: cluster.locationLabels,
    // A single copy leaves none for `default`, so the leader's rule must disable PD's own.
    override: id === leaderRuleIds.leader && copies === 1,
    // PD never adds the first peer of a rule with an isolation level, and a rule of one peer needs none.
    isolationLevel: id === leaderRuleIds.others ? cluster.isolationLevel : '',
  });
  const farCopies = Number(far !== undefined);
  // PD keeps only the peers of one rule apart. So several voters in the leaders' domain share a rule, and the other
  // copies become followers, to which PD gives no leader.
  const keepsSeveral = far === undefined && inArea > 1;
  const leaders = keepsSeveral && inDomain === inArea ? inArea : Math.min(1, inArea);
  return [
    rule(leaderRuleIds.leader, leaders > 1 ? 'voter' : 'leader', leaders, constraint('in', leader)),
    rule(leaderRuleIds.beside, 'voter', inArea - leaders, [
      ...constraint('in', leaderArea),
      ...constraint('notIn', inDomain === 1 ? leader : undefined),
    ]),
    rule(leaderRuleIds.others, keepsSeveral ? 'follower' : 'voter', copies - inArea - farCopies, [
      ...constraint('notIn', leaderArea),
      ...constraint('notIn', far),
    ]),
    rule(leaderRuleIds.far, 'follower', farCopies, constraint('in', far)),
  ].filter(({ count }) => count > 0);
}

/** Returns the text of the rules, for `pd-ctl config placement-rules save`. */
export function leaderRulesText(cluster: RuledCluster, places: LeaderPlaces): string {
  const rules = leaderRulesOf(cluster, places).map((rule) => ({
    group_id: rule.groupId,
    id: rule.id,
    start_key: '',
    end_key: '',
    role: rule.role,
    count: rule.count,
    label_constraints: rule.labelConstraints,
    location_labels: rule.locationLabels,
    ...(rule.override && { override: true }),
    ...(rule.id === leaderRuleIds.others && { isolation_level: rule.isolationLevel }),
  }));
  return `${JSON.stringify(rules, null, 2)}\n`;
}

/** Returns the script that saves the rules of the cluster, and gives each PD member the priority that they imply. */
export function leaderScriptText(described: Description, language: Language): string {
  // The addresses in the files may be examples, so the script asks for PD's.
  const access = { ...commandTargetOf(described, []), pdAddress: '', version: described.version };
  const priorities = leaderPrioritiesOf(described, described.rules);
  const asksForNames = [...priorities.values()].includes(undefined);
  const members = described.isKubernetes ? [] : described.nodes.filter(({ role }) => role === 'pd');
  const actions = [
    ...members.map((member) => setLeaderPriority(member.name, priorities.get(member) ?? leaderPriority.none)),
    ...(asksForNames ? [setLeaderPriority(undefined, leaderPriority.besideLeaders)] : []),
  ];
  const file = leaderFileNames.rules;
  const commands = [
    ...saveRuleFileCommands(access, file, [leaderRuleIds.leader, leaderRuleIds.beside, leaderRuleIds.far]),
    ...commandLines(actions, access),
  ].map(sanitizeLine);
  return [
    '#!/bin/sh',
    ...[
      messages.purpose,
      messages.withData,
      messages[access.platform],
      ...(asksForNames ? [messages.near] : []),
    ].map((one) => `# ${render(message(one, { file }), language)}`),
    'set -e',
    ...rendered<Words[]>(setupLines({ commands, access }), language),
    ...commands,
    '',
  ].join('\n');
}
