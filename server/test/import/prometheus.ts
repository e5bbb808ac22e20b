import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Desk } from '../cli/command';
import { historyOf } from './servers/history';
import { serve, type TestServer } from './servers/http';
import { madeUpPd } from './servers/made-up-pd';
import { type Prometheus, startPrometheus } from './servers/prometheus';
import { run } from './servers/run';

const oddName = 'a"} or vector(1) #\\';

describe('import --prometheus', () => {
  let prometheus: Prometheus;
  let pd: TestServer;
  let desk: Desk;
  before(async () => {
    pd = await serve(madeUpPd(30));
    prometheus = await startPrometheus([
      ...historyOf({ days: 8, labels: { cluster: 'prod' } }),
      ...historyOf({ days: 8, labels: { cluster: 'gaps' }, gap: [72, 60], hasPd: false }),
      ...historyOf({ days: 1, labels: { cluster: oddName } }),
    ]);
  });
  after(async () => {
    pd.close();
    await prometheus?.stop();
  });
  beforeEach(() => {
    desk = new Desk();
  });
  afterEach(() => desk.clear());
  const importWith = (...flags: string[]) =>
    run(desk, ['import', '--prometheus', prometheus.url, '--output', 'prod', ...flags]);
  const measure = async (cluster: string, ...flags: string[]) => {
    const { code, out, err } = await importWith('--cluster', cluster, '--format', 'json', ...flags);
    assert.equal(code, 0, err);
    const result: {
      measured: Record<string, string>[];
      warnings: string[];
      nodes: Record<string, string>[];
    } = JSON.parse(out);
    return { ...result, values: Object.fromEntries(result.measured.map(({ key, value }) => [key, value])) };
  };
  const plan = () => readFileSync(join(desk.folder, 'prod/topology.plan.yaml'), 'utf8');

  it('finds the peak, its mix, the machines and the growth, and size takes the plan', async () => {
    const { values, warnings, nodes } = await measure('prod', '--pd', pd.url);
    assert.deepEqual(values, {
      'workload.data': '2 TB',
      'workload.growth': '10 GB/day',
      'workload.qps': '12000',
      'workload.reads': '70 %',
      'workload.connections': '900',
      'observed.regions': '21000',
      'observed.storeUsed': '500 GB',
      'observed.qps': '12000',
      'observed.tidbCpu': '50 %',
      'observed.tikvCpu': '25 %',
      'hardware.tidb.cpu': '8',
      'hardware.tidb.memory': '32 GiB',
      'hardware.tikv.cpu': '16',
      'hardware.tikv.memory': '64 GiB',
      'hardware.tikv.disk': '2 TiB',
    });
    assert.deepEqual(warnings, []);
    assert.deepEqual(
      nodes.filter(({ component }) => component === 'tidb').map(({ address }) => address),
      ['10.0.1.5:4000', '10.0.2.5:4000'],
    );
    assert.equal(plan().match(/ # Prometheus, \d{4}-\d\d-\d\d: /g)?.length, 15);
    const check = await run(desk, ['check', 'prod/topology.yaml', '--format', 'json']);
    const { summary } = JSON.parse(check.out);
    assert.deepEqual([summary.files, summary.errors, summary.warnings], [2, 0, 0]);
    const size = await run(desk, ['size', 'prod/topology.yaml']);
    assert.notEqual(size.code, 2, size.err);
  });

  it('names a gap, fits across it, and takes the growth from the disks without PD’s metrics', async () => {
    const { values, warnings } = await measure('gaps');
    // 10 GB a day are 3.65 TB a year, of 2 TB.
    assert.match(values['workload.growth'], /^18[23] %\/year$/);
    assert.equal(values['workload.qps'], '12000');
    assert.equal(values['workload.data'], undefined);
    assert.match(warnings.join('\n'), /no data on queries for 12(\.\d)? h/);
    assert.match(warnings.join('\n'), /no data for pd_scheduler_store_status, so workload.data/);
  });

  it('keeps a name as text in PromQL, and fits no growth to one day', async () => {
    const { values, warnings } = await measure(oddName);
    assert.deepEqual([values['workload.qps'], values['workload.growth']], ['12000', undefined]);
    assert.match(warnings.join('\n'), /It takes a week to fit/);
  });

  it('puts back the measured values with --update, and keeps every other byte', async () => {
    await measure('prod', '--pd', pd.url);
    const edited = `# Ours\n${plan().replace(/connections: .*/, 'connections:   5000  # planned')}objectives: { survive: zone }\n`;
    const stale = edited
      .replace(/qps: 12000 # .*/, 'qps: 7 # Prometheus, 2020-01-01: old')
      .replace('v8.5.0', 'v7.5.0');
    desk.write({ 'prod/topology.plan.yaml': stale });
    const { code, out, err } = await importWith('--cluster', 'prod', '--pd', pd.url, '--update');
    assert.equal(code, 0, err);
    const withoutTimes = (text: string) => text.replace(/\d{4}-\d\d-\d\d( \d\d:\d\d)?/g, '');
    assert.equal(withoutTimes(plan()), withoutTimes(edited));
    assert.match(out, /workload.qps: 7 → 12000/);
    assert.match(err, /workload.connections was not set to 900/);
  });

  for (const [flags, cause] of [
    [[], /several clusters: .*gaps, prod. Choose one with --cluster/],
    [['--cluster', 'test'], /has no cluster test/],
    [['--cluster', 'prod', '--update'], /--update needs the plan of an earlier import/],
  ] as const) {
    it(`refuses ${flags.join(' ') || 'several clusters'} with the cause`, async () => {
      const { code, err } = await importWith(...flags);
      assert.match(err, cause);
      assert.deepEqual([code, readdirSync(desk.folder)], [2, []]);
    });
  }

  it('refuses the PD of another cluster', async () => {
    const other = await serve((request, response) => {
      const reply = madeUpPd(3)(request, response);
      return reply && { ...reply, body: reply.body.replaceAll('10.0.', '10.7.') };
    });
    const { err } = await importWith('--cluster', 'prod', '--pd', other.url).finally(other.close);
    assert.match(err, /belong to different clusters/);
  });

  it('refuses a Prometheus without data', async () => {
    const empty = await startPrometheus([]);
    const { code, err } = await run(desk, ['import', '--prometheus', empty.url]).finally(empty.stop);
    assert.match(err, /no current metrics of TiDB or TiKV/);
    assert.equal(code, 2);
  });
});
