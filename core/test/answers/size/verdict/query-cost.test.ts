import { strict as assert } from 'node:assert';
import { queryFactors } from '#core/base/facts/query-costs';
import { size } from '../../../lazy-size/command';
import { linesOf, sizeScreen } from '../../../present/summaries/size-screen';

const servers = (role: string, subnet: number, count: number) =>
  `${role}_servers: [${Array.from({ length: count }, (_, at) => `{ host: 10.0.${subnet}.${at + 1} }`).join(', ')}]\n`;

/** Sizes three TiKV and `tidb` TiDB of 16 cores. `more` has further top-level keys of the plan file. */
function sized(workload: string, more = '', tidb = 2) {
  const text = servers('pd', 1, 3) + (tidb ? servers('tidb', 2, tidb) : '') + servers('tikv', 3, 3);
  const plan = `workload: { ${workload} }\nhardware: { default: { cpu: 16, memory: 64 GiB, disk: 1 TB } }\n${more}`;
  const files = [
    { path: 'topology.yaml', text },
    { path: 'topology.plan.yaml', text: plan },
  ];
  const answer = size(files, { language: 'en' });
  assert.ok(answer.ok);
  return answer.result;
}

const light = 'data: 100 GB, qps: 2000';

describe('the CPU time of a query', () => {
  const mix = 'statements: { pointGet: 100 %, rangeScan: 0 %, write: 0 % }';
  for (const [what, workload, more, tidb, wanted] of [
    ['no class', light, '', 2, ['unknown', 'tidb', 'tikv']],
    ['a stated class', `${light}, costPerQuery: heavy`, '', 2, ['heavy', 'tidb', 'tikv']],
    ['a stated mix', `${light}, ${mix}`, '', 2, ['counted', 'tidb', 'tikv']],
    ['no TiDB', light, '', 0, ['counted', 'tikv']],
    ['a measured TiDB', light, 'observed: { tidbCpu: 10 % }', 2, ['unknown', 'tikv']],
    ['measured CPU', light, 'observed: { tidbCpu: 10 %, tikvCpu: 10 % }', 2, undefined],
    ['the textbook', light, 'profile: textbook', 2, undefined],
  ] as const)
    it(`with ${what} is ${wanted?.join(', ') ?? 'not assumed'}`, () => {
      const { queryCost } = sized(workload, more, tidb);
      assert.deepEqual(queryCost && [queryCost.class, ...Object.keys(queryCost.ms)], wanted);
    });

  it('of a read is sysbench’s times the factor of its class, and gives the cores that are needed', () => {
    const msOf = (more: string) => {
      const { queryCost, figures } = sized(`${light}, reads: 100 %${more}`);
      const ms = queryCost?.ms.tidb?.mid ?? 0;
      const cores = figures.find(({ name }) => name === 'tidb.coresNeeded')?.value ?? 0;
      assert.ok(Math.abs(cores - (2000 * ms) / 1000 / 0.8) < 0.01, more);
      return ms;
    };
    const sysbench = msOf(', costPerQuery: simple');
    for (const name of ['unknown', 'typical', 'heavy'] as const) {
      const ratio = msOf(name === 'unknown' ? '' : `, costPerQuery: ${name}`) / sysbench;
      assert.ok(Math.abs(ratio - queryFactors[name].tidb.mid) < 0.01, name);
    }
  });

  // One TiDB is left after a failure, and may use 12.8 cores. That is 16,000 QPS at 0.8 ms.
  const busy = 'data: 100 GB, qps: 16000, reads: 90 %';
  for (const [what, workload, more, wanted, tier = ''] of [
    [
      'a running cluster',
      busy,
      '',
      /query is [\d.]+ ms on TiDB\. With cached .* 2 TiDB of today’s size would be enough\. .*Measure TiDB’s peak CPU/,
    ],
    [
      'a new cluster',
      busy,
      '# regionwise: deployed=no',
      /2 TiDB of today’s size would be enough\. .* trial with real traffic/,
      ' @all',
    ],
    [
      'prepared statements',
      'data: 100 GB, qps: 24000, costPerQuery: typical',
      '',
      /ms on TiDB\. Measure TiDB’s peak CPU/,
      ' @all',
    ],
    ['a benchmark', 'data: 100 GB, qps: 60000, costPerQuery: simple', '', undefined, ' @all'],
    ['a measured TiDB', busy, 'observed: { tidbCpu: 70 % }', undefined],
    ['disks', 'data: 4 TB, qps: 2000', '', undefined, ' @all'],
  ] as const)
    it(`is ${wanted ? '' : 'not '}doubted before an order for ${what}${tier}`, () => {
      const result = sized(workload, more);
      assert.ok(result.additions.length > 0);
      const { assumed, todo } = sizeScreen(result);
      const explanation = [...assumed, ...todo].map(({ text }) => text).join(' ');
      if (wanted) assert.match(explanation, wanted);
      else assert.doesNotMatch(explanation, /guess/);
    });

  it('is named, with what prepared statements would change', () => {
    const lines = linesOf(sizeScreen(sized('data: 100 GB, qps: 8000'), 'all'));
    assert.match(
      lines.find(({ id }) => id === 'query-cost')?.text ?? '',
      /assumed to be [\d.]+ ms on TiDB and [\d.]+ ms on TiKV\..*ms on TiDB with cached prepared statements/,
    );
  });

  it('adds to the latency @all', () => {
    const p99Of = (name: string) =>
      sized(`${light}, costPerQuery: ${name}`).figures.find((one) => one.name === 'latency.readP99')?.value ??
      0;
    assert.ok(p99Of('simple') < p99Of('typical') && p99Of('typical') < p99Of('heavy'));
  });
});
