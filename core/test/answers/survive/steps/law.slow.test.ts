import * as fc from 'fast-check';
import { costlyRuns } from '../../../../../tools/mocha/runs';
import { type Drawn, drawnClusters } from './estate';
import { followSteps } from './owner';

/** Two stores without labels and single PD and TiDB, which are all in one zone. */
const bare: Drawn = {
  deployer: 'tiup',
  goal: 'zone',
  statedIn: 'plan',
  levels: '',
  tikv: '11 12',
  pd: '11',
  tidb: '12',
};

describe('the steps of survive', () => {
  it('end in a ✓ on random small clusters, and blame no label below `host`', () => {
    fc.assert(
      fc.property(drawnClusters, (drawn) => {
        followSteps(drawn);
      }),
      { ...costlyRuns(400, 8), examples: [[bare], [{ ...bare, deployer: 'operator' }]] },
    );
  });
});
