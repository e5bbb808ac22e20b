import { strict as assert } from 'node:assert';
import { size } from '../../lazy-size/library';

const mib = 2 ** 20;

/** Two TiDB, each on a machine of its own. */
function sized(workload: string, more = '', memory = '16 GiB') {
  const hosts = (subnet: number, count: number) =>
    Array.from({ length: count }, (_, at) => `{ host: 10.0.${subnet}.${at + 1} }`).join();
  const answer = size([
    {
      path: 'a.yaml',
      text: `pd_servers: [${hosts(1, 3)}]\ntidb_servers: [${hosts(2, 2)}]\ntikv_servers: [${hosts(3, 3)}]\n`,
    },
    {
      path: 'a.plan.yaml',
      text: `version: v8.5.3
workload: { data: 300 GB, qps: 2000, ${workload} }
hardware: { default: { cpu: 16, memory: 64 GiB, disk: 2 TB }, tidb: { memory: ${memory} } }
${more}
`,
    },
  ]);
  assert.ok(answer.ok);
  return answer.result;
}

const neededMiB = ({ budgets }: ReturnType<typeof sized>) =>
  (budgets.find(({ scope }) => scope === '10.0.2.1')?.neededBytes.mid ?? 0) / mib;

describe('the memory of working connections', () => {
  // The limit is 12.8 GiB, of which an idle server takes 0.7. After a loss, one server has all connections.
  const rows = [
    ['costPerQuery: typical', '', 'ok'],
    ['costPerQuery: typical, connections: 1500', '', 'ok'],
    ['costPerQuery: typical, connections: 2000', '', 'warning'],
    ['costPerQuery: heavy, connections: 4000', '', 'ok'],
    ['costPerQuery: heavy, connections: 5000', '', 'warning'],
    ['costPerQuery: simple, connections: 20000', '', 'ok'],
    // A server that peaks at 4 GiB has at most 2 GiB in use.
    ['costPerQuery: typical, connections: 4000', 'observed: { tidbMemory: 4 GiB }', 'ok'],
    ['costPerQuery: typical, connections: 4000', 'formulas: { session_memory: 1 MiB }', 'ok'],
  ] as const;
  for (const [workload, more, status] of rows)
    it(`is ${status} for ${workload} ${more}, and adds no node`, () => {
      const { outcome, needs, remedies } = sized(workload, more);
      assert.equal(outcome.status, status);
      assert.equal(needs.find(({ component }) => component === 'tidb')?.count.mid, 2);
      assert.equal(outcome.guess?.key, status === 'ok' ? undefined : 'observed.tidbMemory');
      assert.equal(remedies[0]?.changes[0]?.key, status === 'ok' ? undefined : 'workload.connections');
    });

  it('keeps the ✓ of the documented machines with 500 connections each', () => {
    assert.equal(sized('costPerQuery: typical, connections: 1000', '', '48 GiB').outcome.status, 'ok');
  });

  // Each server has 500 connections. `typical` has 20 plans in each.
  const formulas = [
    ['plan_memory: 100 KiB', (500 * 20 * 100) / 1024],
    ['plans_per_session: 50', (500 * 50 * 20) / 1024],
    ['cached_plans: 2048', (1024 * 20) / 1024],
    ['all_plans_memory: 600 MiB', 300],
    ['plan_caches: 700 MiB', 700],
    ['plan_caches: session_plans * 1 MiB', 500 * 10],
  ] as const;
  const withFormula = (formula: string) =>
    neededMiB(sized('costPerQuery: typical, connections: 1000', `formulas: { ${formula} }`));
  for (const [formula, expectedMiB] of formulas)
    it(`still follows ${formula}`, () => {
      assert.equal(
        Math.round(withFormula(formula) - withFormula('session_memory: 0 B')),
        Math.round(expectedMiB),
      );
    });

  it('still follows heap_factor', () => {
    // The program alone takes 400 MiB.
    assert.ok(withFormula('heap_factor: 2') - withFormula('heap_factor: 1') > 400);
  });
});

describe('the measured memory of a TiDB on 16 GiB', () => {
  // Its limit is 12.8 GiB, and it collects garbage early from 70 % of that, or 8.96 GiB.
  const rows = [
    [1, 'within', 'ok', /is normal/],
    [8.9, 'within', 'ok', /is normal/],
    [10, 'above', 'warning', /near its limit of 12\.8 GiB/],
    [15.5, 'above', 'warning', /more than its own limit of 12\.8 GiB/],
  ] as const;
  for (const [gib, standing, status, sentence] of rows)
    it(`is ${standing} the expected range at ${gib} GiB`, () => {
      const { memoryUse, outcome } = sized('connections: 100', `observed: { tidbMemory: ${gib} GiB }`);
      assert.deepEqual([memoryUse[0]?.standing, outcome.status], [standing, status]);
      assert.match(memoryUse[0]?.sentence ?? '', sentence);
    });
});
