import { strict as assert } from 'node:assert';
import { toEnd } from '#core/base/steps';
import { editEffect } from '#core/commands/compare/edit-effect';
import { openToday } from '#core/commands/open-proposal';
import { change, compare } from '#core/index';
import { stated } from '../../../stated';
import { clusterOf, type Shape } from './cluster';

function answersFor(before: Shape, after: Shape) {
  const [today, wanted] = [clusterOf(before), clusterOf(after)];
  const planned = change(today, wanted);
  const [old, edited] = [today, wanted].map((files) => openToday(files, { language: 'en' }));
  assert.ok(planned.ok && old?.ok && edited?.ok);
  return { planned: planned.result, hint: toEnd(editEffect(old.result, edited.result, 'en')) };
}

/** A comparison sizes both clusters, so it costs more than the other answers together. */
function comparisonOf(before: Shape, after: Shape) {
  const compared = compare(clusterOf(before), [clusterOf(after)]);
  assert.ok(compared.ok);
  return compared.result;
}

describe('what new nodes buy', () => {
  // A disk of 2 TB takes 1.58 TB. One store is kept free for a repair: in each zone if zones are isolated.
  for (const [isolation, before, after, room, tag] of [
    ['zone', [2, 2, 2], [3, 3, 3], / 9\.4 TB on disk .* 4\.7 TB/, ' @all'],
    // 13 × 1.58 TB instead of 12 × 1.58 TB is less than the tenth from which other differences count.
    ['', [4, 3, 3, 3], [4, 4, 3, 3], / 20\.5 TB on disk .* 18\.9 TB/, ''],
  ] as const)
    it(`is the same room in all answers, from ${before} to ${after} with isolation "${isolation}"${tag}`, () => {
      const shapes = [
        { zones: before, isolation },
        { zones: after, isolation },
      ] as const;
      const { planned, hint } = answersFor(...shapes);
      assert.match(planned.statements?.[0]?.text ?? '', room);
      assert.match(comparisonOf(...shapes).outcome.headline, room);
      assert.match(hint?.differences[0] ?? '', room);
    });

  const inOldZones = JSON.stringify([
    {
      ...{ group_id: 'pd', id: 'default', start_key: '', end_key: '', role: 'voter', count: 3 },
      label_constraints: [{ key: 'host', op: 'notIn', values: ['h13', 'h23', 'h33'] }],
      location_labels: ['zone', 'host'],
    },
  ]);
  for (const [zones, files, cause, cure, tag] of [
    [[3, 4, 2], {}, /zone z3/, /one .* zone z3 .* zone z2/, ''],
    [[3, 3, 2], {}, /zone z3/, /Add .* zone z3 too/, ''],
    [[5, 2, 2], {}, /zone z2 and zone z3/, /Add .* zone z2 and zone z3/, ' @all'],
    [[3, 3, 3], { 'rules.json': inOldZones }, /rule pd\/default/, /labels .* pd\/default/, ''],
  ] as const)
    it(`is nothing from 2,2,2 to ${zones}, because of ${cause.source}${tag}`, () => {
      const shape = { isolation: 'zone', files };
      const { planned, hint } = answersFor({ ...shape, zones: [2, 2, 2] }, { ...shape, zones });
      assert.deepEqual([planned.outcome.status, planned.outcome.decidedBy], ['warning', 'gain']);
      assert.match(stated(planned, 'node-gain'), cause);
      assert.match(stated(planned, 'gain-cure'), cure);
      assert.equal(hint?.status, 'warning');
      for (const words of [/no room/, cause, cure])
        assert.match([hint.differences, hint.reasons].flat().join(' '), words);
    });

  it('is nothing in a comparison too, which names the zone that is left out', () => {
    const isolation = 'zone';
    const compared = comparisonOf({ zones: [2, 2, 2], isolation }, { zones: [3, 4, 2], isolation });
    assert.notEqual(compared.outcome.status, 'ok');
    assert.match(`${compared.outcome.headline} ${stated(compared)}`, /no room.* zone z3/s);
    assert.match(stated(compared, 'gain-cure'), /zone z3 .* zone z2/);
  });

  for (const [buys, before, after, says] of [
    ['a repair', { zones: [1, 1, 1] }, { zones: [2, 2, 2] }, /9\.4 TB .* 4\.7 TB\. .*repair.* 4\.7 TB/],
    ['a spare zone', { zones: [2, 2, 2] }, { zones: [2, 2, 2, 1] }, /room/],
    ['QPS', { zones: [4, 4, 4] }, { zones: [4, 4, 4], tidb: 4 }, /TiDB.* QPS/],
  ] as const)
    it(`can be ${buys}`, () => {
      const [today, wanted] = [before, after].map((shape) => clusterOf({ ...shape, isolation: 'zone' }));
      const answer = change(today ?? [], wanted ?? []);
      assert.ok(answer.ok);
      assert.notEqual(answer.result.outcome.decidedBy, 'gain');
      assert.match(stated(answer.result, 'node-gain'), says);
    });
});
