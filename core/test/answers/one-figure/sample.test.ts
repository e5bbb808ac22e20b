/** The size of the sample shows in no time, count or share. */

import { strict as assert } from 'node:assert';
import { once } from '#core/base/collections/remembered';
import { type Outcome, simulate, survive } from '#core/index';
import { evenLeaders } from '#core/simulator/pd/even-leaders';
import { base, rackedFiles } from './racked';

function resultOf<T>(answer: Outcome<T>): T {
  assert.ok(answer.ok);
  return answer.result;
}

const minute = 60_000;

describe('a repair that the return of the stores ends', () => {
  const repairAfter = (minutes: number) =>
    resultOf(simulate(rackedFiles(base), { fail: '10.0.1.11,10.0.1.12', healsMs: minutes * minute }))
      .repair ?? assert.fail();
  const longRepair = once(() => repairAfter(300));

  for (const minutes of [31, 38, 45, 90])
    it(`lasts until they return after ${minutes} min, at the pace of a longer one`, () => {
      const [repair, longer] = [repairAfter(minutes), longRepair()];
      assert.deepEqual([repair.endsMs, repair.endsByReturn], [minutes * minute, true]);
      const [pace, usual] = [repair, longer].map(
        ({ bytes, startsMs, endsMs }) => bytes / ((endsMs ?? 0) - (startsMs ?? 0)),
      );
      assert.ok(Math.abs((pace ?? 0) / (usual ?? 0) - 1) < 0.05, `${pace} and ${usual}`);
    });
});

describe('the leaders at the end of a simulation', () => {
  for (const isSaved of [true, false])
    it(`are shared evenly by the 11 stores that are left, ${isSaved ? 'with' : 'without'} saved stores`, () => {
      const { stores } = resultOf(simulate(rackedFiles({ ...base, isSaved }), { fail: '10.0.1.11' }));
      const all = stores.reduce((sum, { before }) => sum + before.leaders, 0);
      const [lost, ...left] = stores.map(({ after }) => after.leaders);
      assert.equal(lost, 0);
      for (const count of left) assert.ok(Math.abs(count - all / 11) < all / 5000, `${count} of ${all}`);
    });

  for (const [name, counts, weight, wanted] of [
    ['differ by two simulated leaders', [700, 800, 900], 100, [800, 800, 800]],
    ['differ by more', [700, 800, 1400], 100, [750, 750, 1400]],
    ['include a store without leaders', [0, 100, 200], 100, [0, 150, 150]],
    ['are all simulated', [7, 8, 9], 1, [7, 8, 9]],
  ] as const)
    it(`are ${wanted} if the counts ${name}`, () => assert.deepEqual(evenLeaders(counts, weight), wanted));
});

describe('the share in the headline of survive', () => {
  const policy = (name: string) => ({
    path: 'policies.sql',
    text: `CREATE PLACEMENT POLICY ${name} FOLLOWERS=4 LEADER_CONSTRAINTS="[+zone=z1]";\nALTER TABLE users PLACEMENT POLICY=${name};\n`,
  });

  for (const [name, whose, tier = ''] of [
    ['p', 'the data under p'],
    ['leaders_in_the_first_zone', 'one rule’s data', ' @all'],
  ] as const)
    it(`is the largest of any zone, and is of ${whose}${tier}`, () => {
      const files = [...rackedFiles({ ...base, isSaved: false }), policy(name)];
      const { outcome, classes = [] } = resultOf(survive(files, { all: true }));
      const zones = classes.flatMap(
        ({ levels }) => levels.find(({ level }) => level === 'zone')?.failures ?? [],
      );
      const most = Math.max(
        ...zones.flatMap(({ domains, unavailable }) => (domains.length === 1 ? unavailable : [])),
      );
      assert.match(outcome.headline, new RegExp(`take ${(most * 100).toFixed(1)} % of ${whose} offline`));
    });
});

describe('two measures on one page of simulate', () => {
  for (const fail of ['10.0.1.11', '10.0.1.11,10.0.1.12', 'zone=z1'])
    it(`say why the downtime ends before the last election, if it does without ${fail}`, () => {
      const { client, steps } = resultOf(simulate(rackedFiles(base), { fail }));
      const { tMs, sentence } = steps.find(({ kind }) => kind === 'leaders') ?? assert.fail();
      const seconds = Math.round((client.recoveredMs?.mid ?? 0) / 1000);
      assert.equal(
        sentence.includes(`The downtime ended after ${seconds} s, when at most 1 %`),
        seconds < Math.round(tMs / 1000),
      );
    });
});
