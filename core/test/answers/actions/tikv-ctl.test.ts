import { strict as assert } from 'node:assert';
import { tikvCtlCommand } from '#core/answers/actions/unsafe-recovery';

describe('tikv-ctl on Kubernetes', () => {
  for (const operator of ['v1', 'v2'] as const)
    it(`runs in the container of TiKV with Operator ${operator}`, () => {
      const access = { platform: 'kubernetes', operator, cluster: 'db', version: 'v8.5.0' } as const;
      assert.match(tikvCtlCommand(access, 'db-tikv-0', 'store'), / -c tikv -- \/tikv-ctl /);
    });
});
