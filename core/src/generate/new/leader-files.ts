/** Writes the placement rules that say where TiKV's leaders are, and the script that gives them to PD. */

import type { ClusterAccess } from '../../answers/actions/action';
import { execInPdPod, pdCommand } from '../../answers/actions/pd-ctl';
import { setupLines } from '../../answers/actions/setup';
import { type Language, message, render, tr, type Wording } from '../../base/messages/message';
import { rendered, type Words } from '../../base/messages/rendered';
import type { RuleRole } from '../../engines/placement/model/rule';
import type { StoreLabel } from '../../engines/placement/model/store';

const messages = {
  purpose: tr(
    'Keeps the leaders of TiKV and PD in {zone}. Run it once, in this folder, when the cluster is up.',
  ),
  tiup: tr('First set PD to the ADDRESS:PORT of a PD in {zone}.'),
  kubernetes: tr(
    'First set PD to the name of a PD Pod in {zone}. `kubectl get pods -n tidb -o wide` shows their Nodes.',
  ),
};

export const leaderFileNames = { rules: 'leaders.json', script: 'leaders.sh' } as const;

/** The ids of the rules. `default` replaces PD's own rule of that name. */
export const leaderRuleIds = {
  leader: 'leader',
  beside: 'beside-leader',
  others: 'default',
  far: 'far',
} as const;

/** Where the copies of each Region go. */
export interface LeaderPlacement {
  readonly copies: number;
  readonly locationLabels: readonly string[];
  readonly isolationLevel: string;
  /** The failure domain of the leader. */
  readonly leader?: StoreLabel | undefined;
  /** The domain around the leader that the other voters stay out of. The default is the leader's own. */
  readonly leaderArea?: StoreLabel | undefined;
  /** The number of voters that share the leader's domain, because the other domains would hold a majority otherwise. */
  readonly besideLeader?: number;
  /** A far city. It has one copy, which votes but does not lead. */
  readonly far?: StoreLabel | undefined;
}

/** Returns the text of the rules, for `pd-ctl config placement-rules save`. */
export function leaderRulesText(placement: LeaderPlacement): string {
  const { copies, leader, leaderArea = leader, besideLeader = 0, far } = placement;
  const constraint = (op: 'in' | 'notIn', label: StoreLabel | undefined) =>
    label === undefined ? [] : [{ key: label.key, op, values: [label.value] }];
  const rule = (id: string, role: RuleRole, count: number, constraints: readonly object[]) => ({
    group_id: 'pd',
    id,
    start_key: '',
    end_key: '',
    role,
    count,
    label_constraints: constraints,
    location_labels: placement.locationLabels,
    // PD never adds the first peer of a rule with an isolation level, and a rule of one peer needs none.
    ...(id === leaderRuleIds.others && { isolation_level: placement.isolationLevel }),
  });
  const [leaders, farCopies] = [Number(leader !== undefined), Number(far !== undefined)];
  const rules = [
    rule(leaderRuleIds.leader, 'leader', leaders, constraint('in', leader)),
    rule(leaderRuleIds.beside, 'voter', besideLeader, constraint('in', leader)),
    rule(leaderRuleIds.others, 'voter', copies - leaders - besideLeader - farCopies, [
      ...constraint('notIn', leaderArea),
      ...constraint('notIn', far),
    ]),
    rule(leaderRuleIds.far, 'follower', farCopies, constraint('in', far)),
  ];
  return `${JSON.stringify(
    rules.filter(({ count }) => count > 0),
    null,
    2,
  )}\n`;
}

/**
 * Returns the script that saves the rules, and raises the leader priority of the PD member in `$PD`. `zone` names the
 * place of the leaders in its comments. TiUP names a member `pd-ADDRESS-PORT`, and TiDB Operator names it after its Pod.
 */
export function leaderScriptText(access: ClusterAccess, zone: Wording, language: Language): string {
  const isPod = access.platform === 'kubernetes';
  const file = `${isPod ? '/tmp/' : ''}${leaderFileNames.rules}`;
  const commands = [
    ...(isPod ? [`${execInPdPod(access, ' -i')} sh -c 'cat > ${file}' < ${leaderFileNames.rules}`] : []),
    pdCommand(`config placement-rules save --in=${file}`),
    pdCommand(`member leader_priority ${isPod ? '"$PD"' : `"pd-\${PD%:*}-\${PD##*:}"`} 5`),
  ];
  return [
    '#!/bin/sh',
    ...[messages.purpose, messages[access.platform]].map(
      (one) => `# ${render(message(one, { zone }), language)}`,
    ),
    'set -e',
    ...rendered<Words[]>(setupLines({ commands, access }), language),
    ...commands,
    '',
  ].join('\n');
}
