/**
 * Changes the settings that PD mirrors in the rule `pd/default`, while placement rules decide the copies. PD refuses
 * that unless the rule equals the present settings. Saving such a rule would move data, so another rule of the group
 * overrides it meanwhile. This was run on PD v8.5.0.
 */

import type { PdRule } from '../../engines/placement/model/rule';
import { defaultRules } from '../../engines/placement/rules/default-rules';
import { type Action, type ActionResult, commandLines } from './action';
import { pdCommand, pdCommandsWithOutput } from './pd-ctl';
import { ruleKey, saveCommand, saveRules } from './pd-rules';
import { setPdSetting } from './pd-settings';

/** A change of a setting below `replication`. */
export interface ReplicationEdit {
  readonly name: string;
  readonly text: string;
  readonly old: string;
}

export const isDefaultRule = (rule: PdRule) => ruleKey(rule) === 'pd/default';

export const coversAllKeys = ({ startKey, endKey }: PdRule) => startKey === '' && endKey === '';

/** Returns an action that makes the edits in turn, and leaves `rules`, which PD has, in force at every moment. */
export function setBesideRules(edits: readonly ReplicationEdit[], rules: readonly PdRule[]): Action {
  const actions = withMatchingDefault(
    rules.filter(({ groupId }) => groupId === 'pd'),
    edits.map(({ name, text }) => setPdSetting(`replication.${name}`, text)),
  );
  const reversed = edits.toReversed().map(({ name, text, old }) => ({ name, text: old, old: text }));
  return {
    commands: (access) => commandLines(actions, access),
    apply: (state) =>
      actions.reduce<ActionResult>((last, action) => ('state' in last ? action.apply(last.state) : last), {
        state,
      }),
    undo: () => [setBesideRules(reversed, rules)],
  };
}

/** Surrounds `actions` with those that set `pd/default` aside, and bring it back. `group` has the rules of `pd`. */
function withMatchingDefault(group: readonly PdRule[], actions: readonly Action[]): readonly Action[] {
  const candidates = group.filter(coversAllKeys);
  const cover =
    candidates.find(({ override }) => override) ?? candidates.find(isDefaultRule) ?? candidates[0];
  if (cover === undefined) return actions;
  // A rule with `override` disables those with a lower index, and only `pd/default` gets one.
  const index = Math.min(...group.map((rule) => rule.index)) - 2;
  const touched = group.filter((rule) => rule === cover || isDefaultRule(rule));
  const meanwhile = [
    ...touched.map((rule) => ({
      ...rule,
      ...(isDefaultRule(rule) && { id: 'default-kept' }),
      ...(rule === cover && !rule.override && { index: index + 1, override: true }),
    })),
    { ...cover, id: 'default', index, override: false },
  ];
  const temporary = meanwhile.filter(({ id }) => touched.every((rule) => rule.id !== id));
  return [saveRules(meanwhile), saveMatchingDefault(index), ...actions, saveRules(touched, temporary)];
}

/** Returns an action that saves `pd/default` with PD's present settings. It asks PD, because the files may have others. */
function saveMatchingDefault(index: number): Action {
  const source = [
    `${pdCommand('config show replication')} | awk '{ sub(/,$/, "") }`,
    '  /"max-replicas"/ { count = $2 } /"isolation-level"/ { level = $2 }',
    String.raw`  /"location-labels"/ { labels = $2; gsub(/,/, "\",\"", labels); sub(/^""$/, "", labels) }`,
    String.raw`  END { printf "[{\"group_id\":\"pd\",\"id\":\"default\",\"index\":${index},\"role\":\"voter\",\"count\":%s,", count`,
    String.raw`    printf "\"location_labels\":[%s],\"isolation_level\":%s}]\n", labels, level ? level : "null" }'`,
  ].join('\n');
  return {
    commands: (access) => pdCommandsWithOutput(access, saveCommand, source),
    apply: (state) =>
      saveRules(
        defaultRules(state.described.view.config.replication, false).map((rule) => ({ ...rule, index })),
      ).apply(state),
    undo: () => [],
  };
}
