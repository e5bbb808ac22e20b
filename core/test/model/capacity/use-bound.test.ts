import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { placedFleetOf } from '#core/model/capacity/assumed-domains';
import { situationAllUp } from '#core/model/capacity/judge';
import { isBeyond, loadsOf, usagesBeyond, usagesOf } from '#core/model/capacity/usage';
import { describeCluster } from '#core/model/description/describe';
import { open } from '#core/workspace/open';
import { runs } from '../../../../tools/mocha/runs';
import { resultOf } from '../../answers/survive/three-zones';
import { filesOf } from './clusters';

describe('the bound that skips loads far from their limits', () => {
  const shapes = fc.record({
    tikv: fc.array(fc.integer({ min: 1, max: 4 }), { minLength: 3, maxLength: 4 }),
    storesPerMachine: fc.constantFrom(1, 2),
    isShared: fc.boolean(),
    first: fc.constantFrom('disk: 300 GB', 'disk: 4 TB', 'cpu: 2', 'cpu: 64', 'memory: 16 GiB'),
  });
  const workloads = fc.record({
    data: fc.constantFrom('100 GB', '2 TB', '9 TB'),
    qps: fc.constantFrom(1000, 20_000, 200_000),
    reads: fc.constantFrom('10 %', '95 %'),
    connections: fc.constantFrom(100, 100_000),
  });

  it('hides no usage that is beyond its limit, just below or just above it', () => {
    fc.assert(
      fc.property(shapes, workloads, (shape, workload) => {
        const plan = `workload: ${JSON.stringify({ ...workload, growth: '50 %/year' })}`;
        const opened = resultOf(open(filesOf(shape, plan), {}).proposal);
        const described = describeCluster(opened.cluster, opened.plan);
        const fleet = placedFleetOf(described);
        const situation = situationAllUp(fleet);
        const loads = loadsOf(described.demand.works, fleet.groups, { month: 12, end: 'mid' });
        const usages = usagesOf(situation, loads);
        assert.ok(usages.length > 0);
        // Each limit is moved next to its use, where a bound that is too low would show.
        for (const factor of [0.999, 1.001]) {
          const tight = loads.map((load) => {
            const { component, resource, limit } = load.work;
            const use = usages.find((one) => one.component === component && one.resource === resource)?.use;
            return { ...load, work: { ...load.work, limit: use ? use * factor : limit } };
          });
          assert.deepEqual(
            usagesBeyond(situation, tight),
            usagesOf(situation, tight).filter(({ use, limit }) => isBeyond(use, limit)),
          );
        }
      }),
      runs(100),
    );
  });
});
