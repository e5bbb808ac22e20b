import { strict as assert } from 'node:assert';
import { assertStarts, plansWithPools } from '../new/on-pools';
import { designed, screenOf } from './wishes';

describe('the node pools of a design', () => {
  for (const [name, more, plan] of plansWithPools)
    it(`are the machines to buy, and start all Pods: ${name}`, () => {
      const { result, files } = designed(plan, { platform: 'kubernetes', isBrief: true });
      const { nodes = [], pools = [] } = result.designs[0] ?? {};
      assert.equal(pools.map(({ labels }) => labels.dedicated).join(' '), `pd tidb tikv ${more}`);
      const steps = screenOf(result).todo.map(({ text }) => text);
      for (const { component, count, byZone, node } of nodes) {
        const pool = pools.find(({ labels }) => labels.dedicated === component);
        assert.deepEqual(
          [pool?.count, pool?.node.cores, pool?.node.memoryBytes, Object.entries(pool?.byZone ?? {})],
          [count, node?.cores, node?.memoryBytes, Object.entries(byZone).filter(([, own]) => own > 0)],
        );
        assert.ok(files[0]?.text.includes(`nodeSelector: { dedicated: ${component} }`), component);
        assert.ok(steps.join().includes(`dedicated=${component}`), component);
      }
      assertStarts(files, pools);
    });
});
