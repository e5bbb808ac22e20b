/** What the reader of placement rules reports, described for the pages. */

import type { Described } from '../../../../base/findings/described';
import { tr } from '../../../../base/messages/message';

const manager = 'tikv/pd: pkg/schedule/placement/rule_manager.go, AdjustRule';
const list = 'tikv/pd: pkg/schedule/placement/rule_list.go, checkApplyRules';
const documentation = 'https://docs.pingcap.com/tidb/stable/configure-placement-rules';

const refused = tr(
  'PD refuses the rule, and with it everything that was sent in the same request. The rules of before stay in force.',
);

const path = 'rules.json';

/** A rule of three voters with one of its fields written otherwise, or another one added. */
const voters = (changed: Readonly<Record<string, string>> = {}): string => {
  const fields = {
    group_id: '"pd"',
    id: '"voters"',
    role: '"voter"',
    count: '3',
    location_labels: '["zone", "host"]',
    ...changed,
  };
  const written = Object.entries(fields).filter(([, value]) => value !== '');
  return `[\n  {\n${written.map(([key, value]) => `    "${key}": ${value}`).join(',\n')}\n  }\n]\n`;
};

const constraint = (text: string) => voters({ label_constraints: `[${text}]` });

const ssd = constraint('{"key": "disk", "op": "in", "values": ["ssd"]}');

/** One rule a line. */
const rules = (...written: readonly string[]): string =>
  `[\n${written.map((one) => `  ${one}`).join(',\n')}\n]\n`;

const rule = (id: string, rest: string) => `{"group_id": "app", "id": "${id}", ${rest}}`;

const bundle = (group: string, ...inner: readonly string[]): string =>
  `{"group_id": "${group}", "group_index": 0, "group_override": false, "rules": [${inner.join(', ')}]}`;

const inBundle = (id: string, rest: string) => `{"id": "${id}", ${rest}}`;

const all = inBundle('default', '"role": "voter", "count": 3');

/** Keys of two tables as TiDB encodes them. */
const key1 = '7480000000000000ff6300000000000000f8';
const key2 = '7480000000000000ff6400000000000000f8';

export const ruleDescribed: readonly Described[] = [
  {
    code: 'placement-rules/unknown-key',
    severity: 'warning',
    title: tr('A key that placement rules do not have'),
    why: tr(
      'PD reads the keys that it knows and silently ignores the others, so the rule does not do what was meant.',
    ),
    sources: [documentation, 'Go: encoding/json, the decoder of PD'],
    example: { bad: voters({ location_lables: '["host"]', location_labels: '' }), good: voters(), path },
  },
  {
    code: 'placement-rules/wrong-type',
    severity: 'error',
    title: tr('A value of another type'),
    why: refused,
    sources: [documentation, 'Go: encoding/json, the decoder of PD'],
    example: { bad: voters({ count: '"3"' }), good: voters(), path },
  },
  {
    code: 'placement-rules/bad-range',
    severity: 'error',
    title: tr('Keys that are not a valid range'),
    why: refused,
    sources: [manager, 'tikv/pd: pkg/codec/codec.go, DecodeBytes'],
    example: {
      bad: voters({ start_key: `"${key2}"`, end_key: `"${key1}"` }),
      good: voters({ start_key: `"${key1}"`, end_key: `"${key2}"` }),
      path,
    },
  },
  {
    code: 'placement-rules/missing-id',
    severity: 'error',
    title: tr('A rule without a name or a group'),
    why: refused,
    sources: [manager],
    example: { bad: voters({ id: '""' }), good: voters(), path },
  },
  {
    code: 'placement-rules/group-mismatch',
    severity: 'error',
    title: tr('A rule of another group than its bundle'),
    why: refused,
    sources: [manager],
    example: {
      bad: rules(bundle('pd', rule('default', '"role": "voter", "count": 3'))),
      good: rules(bundle('pd', all)),
      path,
    },
  },
  {
    code: 'placement-rules/bad-role',
    severity: 'error',
    title: tr('A role that PD does not know'),
    why: refused,
    sources: [manager],
    example: { bad: voters({ role: '"Voter"' }), good: voters(), path },
  },
  {
    code: 'placement-rules/bad-count',
    severity: 'error',
    title: tr('A number of peers that cannot be'),
    why: refused,
    sources: [manager],
    example: {
      bad: voters({ role: '"leader"' }),
      good: voters({ role: '"leader"', count: '1' }),
      path,
    },
  },
  {
    code: 'placement-rules/deletes-rule',
    severity: 'information',
    title: tr('A rule that is deleted when it is saved'),
    why: tr(
      '`pd-ctl` has no command that deletes one rule; a count of 0 in a saved list does it. To keep the rule, write how many peers it places.',
    ),
    sources: [documentation, 'tikv/pd: tools/pd-ctl/pdctl/command/config_command.go, putPlacementRulesFunc'],
    example: { bad: voters({ count: '0' }), good: voters(), path },
  },
  {
    code: 'placement-rules/bad-constraint',
    severity: 'error',
    title: tr('A constraint that cannot be met or is none'),
    why: tr(
      'PD refuses an operator that it does not know. A constraint without a key, or `in` without values, matches no store, so the peers are never placed.',
    ),
    sources: [manager, 'tikv/pd: pkg/schedule/placement/label_constraint.go'],
    example: { bad: constraint('{"key": "disk", "op": "In", "values": ["ssd"]}'), good: ssd, path },
  },
  {
    code: 'placement-rules/useless-values',
    severity: 'warning',
    title: tr('Values that the operator ignores'),
    why: tr(
      '`exists` and `notExists` only ask whether a store has the label. To compare values, use `in` and `notIn`.',
    ),
    sources: ['tikv/pd: pkg/schedule/placement/label_constraint.go'],
    example: { bad: constraint('{"key": "disk", "op": "exists", "values": ["ssd"]}'), good: ssd, path },
  },
  {
    code: 'placement-rules/witness-on-tiflash',
    severity: 'error',
    title: tr('A witness on TiFlash'),
    why: refused,
    sources: [manager],
    example: {
      bad: rules(
        rule(
          'w',
          '"role": "learner", "count": 1, "is_witness": true, "label_constraints": [{"key": "engine", "op": "in", "values": ["tiflash"]}]',
        ),
      ),
      good: rules(
        rule(
          'w',
          '"role": "learner", "count": 1, "label_constraints": [{"key": "engine", "op": "in", "values": ["tiflash"]}]',
        ),
      ),
      path,
    },
  },
  {
    code: 'placement-rules/isolation-level',
    severity: 'warning',
    title: tr('An isolation level outside of the location labels'),
    why: tr(
      'PD does not refuse it. It looks for the level in the rule’s own location_labels, and where it is not there it isolates by the first of them; without location_labels it isolates nothing.',
    ),
    sources: ['tikv/pd: pkg/schedule/filter/filters.go, NewIsolationFilter'],
    example: {
      bad: voters({ isolation_level: '"rack"' }),
      good: voters({ isolation_level: '"zone"' }),
      path,
    },
  },
  {
    code: 'placement-rules/duplicate',
    severity: 'warning',
    title: tr('A rule or group that occurs twice'),
    why: tr(
      'Group and ID identify a rule. If two have the same, PD silently keeps the last one: the peers of the first are never placed.',
    ),
    sources: ['tikv/pd: pkg/schedule/placement/config.go, setRule'],
    example: {
      bad: rules(rule('a', '"role": "voter", "count": 1'), rule('a', '"role": "voter", "count": 2')),
      good: rules(rule('a', '"role": "voter", "count": 1'), rule('b', '"role": "voter", "count": 2')),
      path,
    },
  },
  {
    code: 'placement-rules/empty-group',
    severity: 'hint',
    title: tr('A group without rules'),
    why: tr('A group takes effect only through its rules, and overrides others only where it has some.'),
    sources: ['tikv/pd: pkg/schedule/placement/rule.go, prepareRulesForApply'],
    example: { bad: rules(bundle('pd', all), bundle('app')), good: rules(bundle('pd', all)), path },
  },
  {
    code: 'placement-rules/never-applies',
    severity: 'warning',
    title: tr('A rule that another one overrides everywhere'),
    why: tr(
      'A rule with `override` drops all rules of its group that come before it, by index and then by id. What they ask for is never placed.',
    ),
    sources: ['tikv/pd: pkg/schedule/placement/rule.go, compareRule, prepareRulesForApply'],
    example: {
      bad: rules(
        rule('a', '"role": "learner", "count": 1'),
        rule('b', '"index": 1, "override": true, "role": "voter", "count": 3'),
      ),
      good: rules(
        rule('a', '"role": "learner", "count": 1'),
        rule('b', '"index": 1, "role": "voter", "count": 3'),
      ),
      path,
    },
  },
  {
    code: 'placement-rules/many-leaders',
    severity: 'error',
    title: tr('Several leaders for one range'),
    why: refused,
    sources: [list],
    example: {
      bad: rules(rule('a', '"role": "leader", "count": 1'), rule('b', '"role": "leader", "count": 1')),
      good: rules(rule('a', '"role": "leader", "count": 1'), rule('b', '"role": "voter", "count": 1')),
      path,
    },
  },
  {
    code: 'placement-rules/no-voter',
    severity: 'error',
    title: tr('A range that no peer may lead'),
    why: refused,
    sources: [list],
    example: {
      bad: rules(bundle('pd', inBundle('default', '"role": "follower", "count": 3'))),
      good: rules(bundle('pd', all)),
      path,
    },
  },
  {
    code: 'placement-rules/range-without-rule',
    severity: 'error',
    title: tr('A range without any rule'),
    why: tr(
      'A list of bundles replaces all rules of PD. Every key needs a rule then; PD refuses the list otherwise.',
    ),
    sources: [list],
    example: {
      bad: rules(bundle('pd', inBundle('default', `"end_key": "${key1}", "role": "voter", "count": 3`))),
      good: rules(bundle('pd', all)),
      path,
    },
  },
];
