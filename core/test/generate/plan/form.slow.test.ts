import { strict as assert } from 'node:assert';
import { filled } from './filled';
import { chipsIn, pasted, read } from './pasted';

describe('the form for sizing', () => {
  for (const name of Object.keys(pasted) as (keyof typeof pasted)[])
    it(`has a field for each chip of “${name}”, and gives the cluster a price`, () => {
      const { fields, files, problems } = filled(
        'workload: { data: 1 TB, qps: 9k }',
        { prices: 'aws' },
        name,
      );
      const ids = fields.map(({ id }) => id);
      const keys = chipsIn(files).map(({ key }) => key.replace(/\.cpu$/, '.memory'));
      assert.deepEqual([problems, keys.filter((key) => !ids.includes(key))], ['', []]);
      assert.notEqual(read(files).size.bill.length, 0);
    });
});
