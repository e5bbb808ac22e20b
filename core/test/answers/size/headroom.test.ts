import { strict as assert } from 'node:assert';
import { size } from '#core/commands/size';

const topology = `pd_servers: [{ host: 10.0.0.1 }, { host: 10.0.0.2 }, { host: 10.0.0.3 }]
tidb_servers: [{ host: 10.0.2.1 }, { host: 10.0.2.2 }]
tikv_servers: [{ host: 10.0.1.1 }, { host: 10.0.1.2 }, { host: 10.0.1.3 }, { host: 10.0.1.4 }]
`;

function limitOf(key: 'data' | 'qps', workload: string, observed: string) {
  const plan = `workload: { ${workload} }
observed: { ${observed} }
hardware: { default: { cpu: 16, memory: 64 GiB, disk: 1 TB } }`;
  const files = [
    { path: 'topology.yaml', text: topology },
    { path: 'topology.plan.yaml', text: plan },
  ];
  const answer = size(files, { language: 'en', horizon: 0 });
  assert.ok(answer.ok);
  const limit = answer.result.headroom[key];
  return limit && { most: limit.most.mid, resource: limit.resource };
}

describe('the most data and QPS of an empty or idle cluster', () => {
  const rows = [
    ['data', 'data: 0 GB', ''],
    ['data', 'data: 0 GB', 'storeUsed: 1 GB'],
    ['qps', 'qps: 0', ''],
  ] as const;
  for (const [key, workload, observed] of rows) {
    it(`is the same with \`${workload}\` as without it${observed && `, despite \`${observed}\``}`, () => {
      const usual = limitOf(key, '', '');
      assert.ok(usual !== null && usual.most > 0);
      assert.deepEqual(limitOf(key, workload, observed), usual);
    });
  }

  for (const [qps, use, isKnown] of [
    [0, 3, false],
    [1, 11, false],
    [99, 24, false],
    [100, 11, true],
    [5, 60, true],
  ] as const)
    it(`is ${isKnown ? 'known' : 'unknown'} if the CPUs were ${use} % busy at ${qps} QPS`, () => {
      assert.equal(limitOf('qps', `qps: ${qps}`, `tidbCpu: 2 %, tikvCpu: ${use} %`) !== null, isKnown);
    });
});

describe('the most QPS of unevenly busy stores', () => {
  const mostAt = (skew: number) =>
    limitOf('qps', 'qps: 10000', `tidbCpu: 1 %, tikvCpu: 30 %, cpuSkew: { tikv: ${skew} }`)?.most ?? 0;
  for (const skew of [1.5, 2])
    it(`is ${skew} times lower with a skew of ${skew}`, () =>
      assert.ok(Math.abs(mostAt(1) / mostAt(skew) - skew) < 0.01, `${mostAt(1)}, ${mostAt(skew)}`));
});
