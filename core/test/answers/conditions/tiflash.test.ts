import { strict as assert } from 'node:assert';
import { simulate, survive } from '#core/index';
import type { InputFile } from '#core/workspace/files';
import { stated } from '../../stated';
import { filesOf } from './clusters';

const statement = (setting: string) => ({
  path: 'policies.sql',
  text: `ALTER TABLE t SET TIFLASH REPLICA ${setting};`,
});

function ruleDump(count: number, labels: readonly string[]): InputFile {
  const whole = { start_key: '', end_key: '' };
  const onTiflash = [{ key: 'engine', op: 'in', values: ['tiflash'] }];
  const rules = [
    { group_id: 'pd', ...whole, id: 'default', role: 'voter', count: 3, location_labels: ['zone', 'host'] },
    {
      group_id: 'tiflash',
      ...whole,
      id: 'table-9-r',
      role: 'learner',
      count,
      label_constraints: onTiflash,
      location_labels: labels,
    },
  ];
  return { path: 'state/rules.json', text: JSON.stringify(rules), state: true };
}

describe('TiFlash queries without a zone, where the plan has two replicas', () => {
  const [pairs, apart] = [
    [1, 1, 2, 2],
    [1, 2, 3],
  ];
  for (const [name, zones, more, expected, tier = ''] of [
    ['no statement', pairs, [], 'ok, assumed'],
    ['no statement, and a zone for each node', apart, [], 'ok', ' @all'],
    ['the zone', pairs, [statement('2 LOCATION LABELS "zone"')], 'ok', ' @all'],
    ['no labels', pairs, [statement('2')], 'warning'],
    ['no labels, and a zone for each node', apart, [statement('2')], 'ok', ' @all'],
    ['no labels, and more replicas than a zone has nodes', pairs, [statement('3')], 'ok', ' @all'],
    ['the host alone', pairs, [statement('2 LOCATION LABELS "host"')], 'warning', ' @all'],
    ['the host before the zone', pairs, [statement('2 LOCATION LABELS "host", "zone"')], 'warning'],
    ['a label that no node has first', pairs, [statement('2 LOCATION LABELS "dc", "zone"')], 'ok'],
    ['one replica', apart, [statement('1')], 'warning', ' @all'],
    ['a dump without labels', pairs, [statement('2 LOCATION LABELS "zone"'), ruleDump(2, [])], 'warning'],
    ['a dump with the zone', pairs, [statement('1'), ruleDump(2, ['zone'])], 'ok', ' @all'],
  ] as const)
    it(`${name}: ${expected}${tier}`, () => {
      const shape = { tikv: [1, 2, 3], pd: [1, 2, 3], tidb: [1, 2], tiflash: zones, tiflashReplicas: 2 };
      const files = [...filesOf(shape), ...more];
      for (const answer of [survive(files), simulate(files, { fail: 'zone=z1', untilMs: 120_000 })]) {
        assert.ok(answer.ok, JSON.stringify(answer));
        const { outcome, assumptions } = answer.result;
        const status = outcome.conditions.find(({ what }) => what === 'tiflash')?.status;
        const isAssumed = /LOCATION LABELS/.test(stated(outcome, 'assumes'));
        assert.equal(isAssumed ? `${status}, assumed` : status, expected);
        assert.equal(/LOCATION LABELS/.test(assumptions.join()), isAssumed);
      }
    });
});
