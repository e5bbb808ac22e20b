import { strict as assert } from 'node:assert';
import { placedFleetOf } from '#core/model/capacity/assumed-domains';
import { coarsenedFleet } from '#core/model/capacity/coarsen';
import { durationInputs } from '#core/model/capacity/durations';
import { judgedUsages } from '#core/model/capacity/judge';
import { highestUseOf, type JudgedComponent } from '#core/model/capacity/limit/deciding';
import { descriptionOf } from '../../described';
import { filesOf } from './clusters';

describe('the share of one store', () => {
  for (const [perZone, copies, leaders] of [
    [1, 3 / 3, 1 / 3],
    [2, 3 / 6, 1 / 6],
  ] as const)
    it(`is 3 replicas and 1 leader over ${3 * perZone} stores, for the duration of a backup`, () => {
      const described = descriptionOf(
        filesOf({ tikv: [perZone, perZone, perZone] }, 'workload: { data: 100 GB, growth: 50 %/year }'),
      );
      const inputs = new Map(durationInputs(described, described.demand, 12));
      assert.deepEqual(
        ['fullest_store_share', 'leading_store_share', 'snapshot_growth'].map((name) =>
          inputs.get(name)?.value.mid.toFixed(2),
        ),
        [copies, leaders, 1.5].map((share) => share.toFixed(2)),
      );
    });

  it('is that of three stores if the topology has none yet', () => {
    const described = descriptionOf(filesOf({ tikv: [0, 0, 0] }, 'workload: { data: 100 GB }'));
    const [, ...shares] = durationInputs(described, described.demand, 0);
    assert.deepEqual(
      shares.map(([, { value }]) => value.mid),
      [3 / 3, 1 / 3],
    );
  });

  // A rack matters if it has more than a quarter of its zone.
  for (const [racks, matters] of [
    [2, true],
    [4, false],
  ] as const)
    it(`${matters ? 'depends' : 'does not depend'} on its rack, with ${racks} racks in a zone`, () => {
      const files = filesOf({ tikv: [8, 8, 8], racks }, 'objectives: { survive: zone }').map((file) => ({
        ...file,
        text: file.text.replace('host, disk]', 'host]'),
      }));
      const fleet = placedFleetOf(descriptionOf(files));
      assert.equal(
        coarsenedFleet(fleet).groups.some(({ location }) => location.has('rack')),
        matters,
      );
    });
});

describe('the highest use of a disk that is 50 % full on average, and has a limit of 80 %', () => {
  const rows = [
    [true, 0.7, 0.7],
    [true, 0.9, 0.8],
    [false, 0.7, 0.5],
  ] as const;
  for (const [isAfterFailure, inPlace, expected] of rows)
    it(`is ${expected} ${isAfterFailure ? 'after' : 'without'} a failure, if a repair in place needs ${inPlace}`, () => {
      const described = descriptionOf(filesOf({ tikv: [2, 2, 2] }, 'workload: { data: 1 TB }'));
      const today = { month: 0, end: 'mid' } as const;
      const found = judgedUsages(placedFleetOf(described), described.demand, today).find(
        ({ resource, failure }) => resource === 'disk-space' && (failure !== undefined) === isAfterFailure,
      );
      assert.ok(found);
      const usage = { ...found, limit: 0.8 };
      const judged: JudgedComponent = {
        component: 'tikv',
        usages: (_demand, _outlook, way) => [{ ...usage, scalable: way === 'in-place' ? inPlace : 0.5 }],
      };
      assert.equal(highestUseOf(judged, usage, described.demand, today).use, expected);
    });
});
