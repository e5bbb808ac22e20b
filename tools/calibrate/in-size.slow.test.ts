import { strict as assert } from 'node:assert';
import { calibration } from '#core/engines/formula/generated/calibration';
import { size } from '../../core/test/lazy-size/command';
import { general, modelOf } from './model';
import { fittedRuns } from './points';
import { sizedCapacity } from './sized-capacity';

const topology = `server_configs: { pd: { replication.location-labels: [zone] } }
pd_servers: [{ host: 10.0.2.1 }]
tidb_servers: [{ host: 10.0.3.1 }, { host: 10.0.3.2 }]
tikv_servers:
${[1, 2, 3].map((n) => `  - { host: 10.0.1.${n}, config: { server.labels: { zone: z${n} } } }`).join('\n')}`;

function sized(plan: string, cores = 16) {
  const files = [
    { path: 'a.yaml', text: topology },
    { path: 'a.plan.yaml', text: `${plan}\nhardware: { default: { cpu: ${cores} } }` },
  ];
  const answer = size(files, { language: 'en' });
  assert.ok(answer.ok);
  const { figures, assumptions, latency } = answer.result;
  return {
    latency: latency ?? '',
    figures,
    said: assumptions.join('\n'),
    figure: (named: string) => figures.find(({ name }) => name === named)?.value ?? Number.NaN,
  };
}

describe('CPU in size', () => {
  const rows = [
    ['point_select', 'v8.5.0'],
    ['write_only', 'v4.0.0'],
    ['read_write', 'v5.4.0'],
    ['update_index', 'v8.5.0'],
    ['read_only', 'v6.5.0'],
    ['tpcc', 'v7.5.0'],
  ] as const;
  for (const [benchmark, version] of rows) {
    it(`is full at the capacity of the calibrated model: ${benchmark}`, () => {
      const cluster = {
        benchmark,
        version,
        environment: '',
        threads: 1,
        tidbNodes: 2,
        tidbCores: 16,
        tikvNodes: 3,
        tikvCores: 16,
      };
      const { capacity } = modelOf(cluster)(calibration.coefficients, general);
      assert.equal((capacity / calibration.cpuError.mid / sizedCapacity(cluster)).toFixed(3), '1.000');
    });
  }

  it('has a range for point gets that holds the published peaks', () => {
    const peaks = fittedRuns().filter((run) => run.isPeak && run.benchmark === 'point_select');
    const held = peaks.filter(({ version, throughput = 0, tidbNodes, tidbCores }) => {
      const qps = Math.round((throughput * 2) / tidbNodes);
      const plan = `version: ${version}\nworkload: { qps: ${qps}, statements: { pointGet: 100 % }, costPerQuery: simple }`;
      const use = sized(plan, tidbCores).figures.find(({ name }) => name === 'latency.cpuUse');
      return (use?.low ?? Infinity) <= 1 && (use?.high ?? 0) >= 1;
    });
    assert.ok(held.length >= 0.8 * peaks.length && peaks.length > 10, `${held.length} of ${peaks.length}`);
  });

  it('follows a measurement, and says how the interval shrinks', () => {
    // 20 % of 32 cores, twice the load, at 80 % use.
    const { said } = sized('workload: { qps: 20000 }\nobserved: { qps: 10000, tidbCpu: 20 % }');
    assert.match(said, /TiDB .*\b16 \(14\.7–17\.4\).* 11\.6 \([\d.]+–3\d[\d.]*\)/);
  });
});

describe('latency in size', () => {
  const rows = [
    ['qps: 4000', 'zone: 1 ms', '100 ms', /^✓ p99/m],
    ['qps: 4000', 'zone: 1 ms', '14 ms', /^\? p99 of about/m],
    ['qps: 4000', 'zone: 3 ms', '2 ms', /^✕ p99/m],
    ['qps: 4000', 'zone: 30 ms', '100 ms', /^✕ p99/m],
    ['qps: 4000, reads: 100 %', 'zone: 30 ms', '100 ms', /^✓ p99/m],
    ['qps: 20000', 'zone: 1 ms', '1 s', /the CPUs may be full/],
    ['qps: 400000', 'zone: 1 ms', '1 s', /cannot carry the load/],
    ['qps: 4000', 'bandwidth: 1 Mbit/s', '1 s', /cannot carry the load/],
    ['data: 1 TB', 'zone: 1 ms', '1 s', /without workload\.qps/],
  ] as const;
  for (const [workload, network, p99, verdict] of rows) {
    it(`judges ${p99} with ${workload} and ${network}${workload === 'qps: 400000' ? ' @all' : ''}`, () => {
      assert.match(
        sized(`workload: { ${workload} }\nnetwork: { ${network} }\nobjectives: { p99: ${p99} }`).latency,
        verdict,
      );
    });
  }

  it('grows with the load, and has no value once the CPUs are full', () => {
    const at = (qps: number) =>
      sized(`workload: { qps: ${qps}, costPerQuery: simple }`).figure('latency.p99');
    assert.ok(at(1000) < at(30_000));
    assert.equal(at(400_000), Number.NaN);
  });
});
