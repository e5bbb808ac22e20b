import { strict as assert } from 'node:assert';
import { survivalModels } from '#core/answers/judge/model';
import { surviving } from '#core/answers/survive/survive';
import { toEnd } from '#core/base/steps';
import { derivationOf, deriveFailure } from '#core/editor/hover/survival-derivation';
import { topology } from '../../answers/survive/print';
import { describedBy, zoned } from '../../cluster-of';

const flat = topology({ stores: [1, 1, 2, 2, 3, 3].map((machine) => `10.0.0.${machine}`) });

describe('the derivation of an answer', () => {
  it('is the hypergeometric distribution if no store has labels', () => {
    assert.deepEqual(deriveFailure(survivalModels(describedBy(flat)).main, ['machine=10.0.0.1'], 'en'), [
      '2 of the 6 stores in the cluster fail. They hold x of its replicas with chance C(2, x) · C(4, 3 − x) / C(6, 3).',
      'Failed replicas of a Region: 0 with chance 1/5, 1 with chance 3/5, 2 with chance 1/5.',
      'Regions with 2 or more have no quorum: 20 %.',
      'Other placements with equally full stores give between 0 % and 50 %.',
    ]);
  });

  it('follows the levels of nested labels', () => {
    const steps = deriveFailure(
      survivalModels(describedBy(zoned(3, 3))).main,
      ['zone=z1/host=z1h1', 'zone=z2/host=z2h1'],
      'en',
    );
    assert.deepEqual(steps, [
      'The replica in z1 is on z1h1 (z1) with chance 1/3.',
      'The replica in z2 is on z2h1 (z2) with chance 1/3.',
      'Failed replicas of a Region: 0 with chance 4/9, 1 with chance 4/9, 2 with chance 1/9.',
      'Regions with 2 or more have no quorum: 11.1 %.',
      'Other placements with equally full stores give between 0 % and 33.3 %.',
    ]);
  });

  it('is undefined for a domain that does not exist', () => {
    assert.equal(deriveFailure(survivalModels(describedBy(flat)).main, ['zone=z1'], 'en'), undefined);
  });

  it('shows the failure that the verdict is about', () => {
    const described = describedBy(flat);
    const result = toEnd(surviving(described, { language: 'en' }));
    const { placement, example } = derivationOf(described, result, 'en');
    assert.deepEqual(placement, [
      '3 replicas of a Region on 6 stores; a quorum is 2 of 3.',
      'There are no location labels: PD treats every store as its own failure domain, and each set of 3 stores is \
equally likely.',
    ]);
    assert.deepEqual(example?.domains, ['machine=10.0.0.1']);
  });
});
