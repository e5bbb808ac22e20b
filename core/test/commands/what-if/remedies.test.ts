import { strict as assert } from 'node:assert';
import { check, simulate, survive, why } from '#core/index';
import { shortageMark } from '#core/model/results/outcome';
import { size } from '../../lazy-size/library';
import { threeZones } from '../../three-zones';

// Six stores of 2 TB hold 1 TB each. If one is lost, PD moves its copies to the other store of its zone, which fills.
// A third store in each zone, or disks of 3 TB, leave room. So does replacing the store instead.
const planWith = (rest: string, repair = 'in-place') =>
  threeZones(`workload: { sizeOnDisk: 6 TB, qps: 1k, growth: 0 }
hardware: { default: { cpu: 16, memory: 64 GiB, disk: 2 TB } }
objectives: { survive: host, repair: ${repair} }
${rest}`);

describe('the remedies for a repair that fills a disk', () => {
  // biome-ignore format: One row a line is easier to check.
  const rows = [
    ['no prices', '', [['nodes', null], ['machines', null], ['objective', null]]],
    ['a price for each node', 'prices: { node: 1000 USD/month }', [['nodes', 3000], ['machines', null], ['objective', 0]]],
  ] as const;
  for (const [name, prices, expected] of rows)
    it(`are in order with ${name}`, () => {
      const answer = size(planWith(prices));
      assert.ok(answer.ok);
      assert.deepEqual(
        answer.result.remedies.map(({ kind, costPerMonth }) => [kind, costPerMonth]),
        expected,
      );
    });

  it('answer a warning, because PD goes on in another zone and the service is safe', () => {
    const answer = size(planWith(''));
    assert.ok(answer.ok);
    const { outcome, needs } = answer.result;
    assert.deepEqual(
      [outcome.status, needs[0]?.short && shortageMark(needs[0].short)],
      ['warning', 'warning'],
    );
  });

  it('keep a one-time price out of the monthly cost', () => {
    const answer = size(planWith('prices: { node: 9000 USD }'));
    assert.ok(answer.ok);
    const nodes = answer.result.remedies.find(({ kind }) => kind === 'nodes');
    assert.deepEqual([nodes?.costOnce, nodes?.costPerMonth ?? 0], [27_000, 0]);
  });
});

describe('the remedy for a small Pod', () => {
  // biome-ignore format: One row a line is easier to check.
  const rows = [
    // An idle PD needs 500 MiB, and an idle TiDB under 700 MiB.
    ['pd', 'memory: 256Mi', '', 'memory', '1 GiB'],
    ['tidb', 'memory: 256Mi', '', 'memory', '1 GiB'],
    // Each store has 30 GiB, and 30 GiB ÷ 79 % = 38 GiB.
    ['tikv', '', 'sizeOnDisk: 90 GiB', 'disk', '50 GiB'],
    // The queries take about 2 cores. Two remaining TiDB at 80 % need 1.25 each.
    ['tidb', 'cpu: 500m', 'qps: 2000, costPerQuery: simple', 'cpu', 2],
  ] as const;
  for (const [role, limits, workload, resource, value] of rows)
    it(`sets the ${resource} of ${role} to ${value}`, () => {
      const sets = ['pd', 'tikv', 'tidb'].map(
        (name) =>
          `  ${name}: { replicas: 3, config: {}, requests: { storage: 30Gi }, limits: { ${name === role ? limits : ''} } }`,
      );
      const text = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: a }
spec:
  version: v8.5.3
  topologySpreadConstraints: [{ topologyKey: kubernetes.io/hostname }]
${sets.join('\n')}`;
      const answer = size([
        { path: 'a.yaml', text },
        { path: 'a.plan.yaml', text: `workload: { ${workload} }` },
      ]);
      assert.ok(answer.ok);
      assert.deepEqual(answer.result.remedies.find(({ kind }) => kind === 'machines')?.changes, [
        { key: `hardware.${role}.${resource}`, value },
      ]);
    });
});

describe('objectives.repair', () => {
  const fail = 'machine=10.0.1.11';
  for (const [repair, mark, tag = ''] of [
    ['in-place', 'warning'],
    ['replace', 'ok', ' @all'],
  ] as const)
    it(`${repair} gives the mark ${mark} in every command${tag}`, () => {
      const files = planWith('', repair);
      const answers = [size(files), survive(files), simulate(files, { fail }), why(files, { fail })];
      assert.deepEqual(
        answers.map((answer) => answer.ok && answer.result.outcome.status),
        [mark, mark, mark, mark],
      );
      const checked = check(files);
      assert.ok(checked.ok);
      const findings = checked.result.files.flatMap((file) => file.findings);
      assert.equal(
        findings.some(({ code }) => /no-room|objective-missed|too-few-nodes/.test(code)),
        mark === 'warning',
      );
    });
});

describe('the answer of size', () => {
  const sized = (workload: string, hardware = '') => {
    const answer = size(
      threeZones(
        `workload: { ${workload} }\nhardware: { default: { cpu: 16, memory: 64 GiB, disk: 2 TB }, ${hardware} }`,
      ),
    );
    assert.ok(answer.ok);
    return answer.result;
  };

  it('says why nothing helps with inserts into one Region', () => {
    const workload =
      'qps: 200k, reads: 0 %, tables: [{ name: t, rows: 1e9, row: 200 B, primary: auto_increment }]';
    const { remedies, noRemedy = '' } = sized(workload);
    // The nodes end the other shortages.
    assert.ok(
      remedies.every(
        ({ remains, status, until }) => remains.length > 0 && status !== 'ok' && until === 'not enough alone',
      ),
    );
    assert.match(noRemedy, /one Region takes all inserts/);
  });

  it('grows a disk that more nodes do not relieve @all', () => {
    assert.match(
      sized('data: 1 TB, qps: 80k', 'tidb: { disk: 8 GB }').remedies[0]?.title ?? '',
      /TiDB disks to 200 GB/,
    );
  });

  it('has no ✓ without the queries, but still has remedies', () => {
    assert.deepEqual(
      ['', 'qps: 1k'].map((qps) => sized(`data: 100 GB, ${qps}`).outcome.status),
      ['unknown', 'ok'],
    );
    assert.deepEqual(
      sized('sizeOnDisk: 8.4 TB').remedies.map(({ status }) => status),
      ['unknown', 'unknown', 'unknown'],
    );
  });

  // After a repair, five stores hold 6.23 TB of their usable 7.4 TB. At 60 % a year, that factor of 1.19 takes 4.4 months.
  it('dates the shortage for a faster growth', () => {
    // ln(7.4 / 6.23) / ln(1.6) is 4.4 months, which is rounded down.
    assert.match(sized('sizeOnDisk: 6.23 TB, qps: 1k, growth: 40 %').ifFaster ?? '', /60 % .* month 4/);
  });
});
