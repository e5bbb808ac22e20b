import { strict as assert } from 'node:assert';
import { placedFleetOf } from '#core/model/capacity/assumed-domains';
import { displacesVoters } from '#core/model/capacity/losses/displaced-voters';
import { descriptionOf } from '../../described';
import { filesOf } from './clusters';

describe('learners in the zones of voters', () => {
  const rows: readonly (readonly [
    tikv: number[],
    voters: number,
    learners: number,
    zones: string[],
    displaces: boolean,
  ])[] = [
    // z2 and z3 may each hold one of three voters, or two of five. So z1 needs a store for one voter and for each learner.
    [[1, 2, 2], 3, 1, ['z1'], true],
    [[2, 2, 2], 3, 1, ['z1'], false],
    [[2, 2, 2], 3, 2, ['z1'], true],
    [[3, 2, 2], 3, 2, ['z1'], false],
    [[1, 3, 3], 5, 1, ['z1'], true],
    [[2, 3, 3], 5, 1, ['z1'], false],
    // The learner can go to z2.
    [[1, 2, 2], 3, 1, ['z1', 'z2'], false],
    // The voters have three other zones.
    [[1, 1, 1, 1], 3, 1, ['z1'], false],
    // One of two zones has a majority even without learners.
    [[1, 3], 3, 1, ['z1'], false],
  ];
  for (const [tikv, voters, count, values, displaces] of rows)
    it(`${count} in ${values.join(' or ')} displace ${displaces ? 'one' : 'none'} of ${voters} voters on ${tikv.join(' + ')} stores`, () => {
      const rules = [
        { count: voters },
        { id: 'more', role: 'learner', count, label_constraints: [{ key: 'zone', op: 'in', values }] },
      ];
      const described = descriptionOf(filesOf({ tikv, rules }, 'objectives: { survive: zone }'));
      assert.equal(displacesVoters(placedFleetOf(described)), displaces);
    });
});
