import { strict as assert } from 'node:assert';
import { toEnd } from '#core/base/steps';
import { editEffect } from '#core/commands/compare/edit-effect';
import { openToday } from '#core/commands/open-proposal';
import { change, compare } from '#core/index';
import { clusterOf, type Shape } from './cluster';

function answersFor(before: Shape, after: Shape) {
  const [today, wanted] = [clusterOf(before), clusterOf(after)];
  const [planned, compared] = [change(today, wanted), compare(today, [wanted])];
  const [old, edited] = [today, wanted].map((files) => openToday(files, { language: 'en' }));
  assert.ok(planned.ok && compared.ok && old?.ok && edited?.ok);
  const hint = toEnd(editEffect(old.result, edited.result, 'en'));
  return { planned: planned.result, compared: compared.result, hint };
}

const textsOf = ({ statements = [] }: { readonly statements?: readonly { readonly text: string }[] }) =>
  statements.map(({ text }) => text).join(' ');

describe('what new nodes buy', () => {
  // A disk of 2 TB takes 1.58 TB. One store is kept free for a repair: in each zone if zones are isolated.
  for (const [isolation, before, after, room] of [
    ['zone', [2, 2, 2], [3, 3, 3], /room for 9\.4 TB on disk instead of 4\.7 TB/],
    ['', [2, 2, 2], [3, 3, 3], /room for 12\.6 TB on disk instead of 7\.9 TB/],
    // 13 × 1.58 TB instead of 12 × 1.58 TB is less than the tenth from which other differences count.
    ['', [4, 3, 3, 3], [4, 4, 3, 3], /room for 20\.5 TB on disk instead of 18\.9 TB/],
  ] as const)
    it(`is the same room in all answers, from ${before} to ${after} with isolation "${isolation}"`, () => {
      const { planned, compared, hint } = answersFor(
        { zones: before, isolation },
        { zones: after, isolation },
      );
      assert.match(planned.statements?.[0]?.text ?? '', room);
      assert.match(compared.outcome.headline, room);
      assert.match(hint?.differences[0] ?? '', room);
    });

  const inOldZones = JSON.stringify([
    {
      ...{ group_id: 'pd', id: 'default', start_key: '', end_key: '', role: 'voter', count: 3 },
      label_constraints: [{ key: 'host', op: 'notIn', values: ['h13', 'h23', 'h33'] }],
      location_labels: ['zone', 'host'],
    },
  ]);
  for (const [zones, files, cause, cure] of [
    [[3, 4, 2], {}, /is in zone z3/, /Put one new TiKV into zone z3 instead of zone z2/],
    [[3, 3, 2], {}, /is in zone z3/, /Add TiKV to zone z3 too/],
    [[5, 2, 2], {}, /zone z2 and zone z3/, /Add TiKV to zone z2 and zone z3 too/],
    [[3, 3, 3], { 'rules.json': inOldZones }, /rule pd\/default/, /or change that rule/],
  ] as const)
    it(`is nothing from 2,2,2 to ${zones}, because of ${cause.source}`, () => {
      const shape = { isolation: 'zone', files };
      const { planned, compared, hint } = answersFor({ ...shape, zones: [2, 2, 2] }, { ...shape, zones });
      assert.deepEqual([planned.outcome.status, planned.outcome.decidedBy], ['warning', 'gain']);
      assert.notEqual(compared.outcome.status, 'ok');
      assert.equal(hint?.status, 'warning');
      for (const text of [
        `${planned.outcome.headline} ${textsOf(planned)}`,
        `${compared.outcome.headline} ${textsOf(compared)}`,
        [hint.differences, hint.reasons].flat().join(' '),
      ])
        for (const words of [/adds? no room/, cause, cure]) assert.match(text, words);
    });

  for (const [buys, before, after, says] of [
    [
      'a repair',
      { zones: [1, 1, 1] },
      { zones: [2, 2, 2] },
      /9\.4 TB instead of 4\.7 TB\. .*repair.* 4\.7 TB/,
    ],
    ['a spare zone', { zones: [2, 2, 2] }, { zones: [2, 2, 2, 1] }, /room/],
    ['QPS', { zones: [4, 4, 4] }, { zones: [4, 4, 4], tidb: 4 }, /new TiDB, .* QPS instead of/],
  ] as const)
    it(`can be ${buys}`, () => {
      const [today, wanted] = [before, after].map((shape) => clusterOf({ ...shape, isolation: 'zone' }));
      const answer = change(today ?? [], wanted ?? []);
      assert.ok(answer.ok);
      assert.notEqual(answer.result.outcome.decidedBy, 'gain');
      assert.match(textsOf(answer.result), says);
    });
});
