import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { Desk } from '../cli/command';
import { runInProcess } from '../cli/in-process';
import { historyOf } from './servers/history';
import { serve, type TestServer } from './servers/http';
import { madeUpPd } from './servers/made-up-pd';
import { plantedHistory, plantedTopology, withStep } from './servers/planted';
import { type History, type Prometheus, startPrometheus } from './servers/prometheus';
import { patienceMs, run } from './servers/run';

const oddName = 'a"} or vector(1) #\\';

/** A day of a cluster whose TiDB and TiKV in zone 2 stopped half an hour ago. `isTarget`: Prometheus still scrapes them. */
function withStopped(cluster: string, isTarget: boolean): History[] {
  const end = Date.now() / 1000 - 1800;
  return historyOf({ days: 1, labels: { cluster } }).flatMap((history) => {
    const { metric, labels, samples } = history;
    if (!labels.instance?.startsWith('10.0.2.')) return history;
    const own = { ...history, samples: samples.filter(([time]) => time < end) };
    if (!isTarget || !/maxprocs|quota/.test(metric)) return own;
    return [
      own,
      { metric: 'up', labels, samples: samples.map(([time]) => [time, Number(time < end)] as const) },
    ];
  });
}

/** The same cluster, once PD counts the store as down. `downPeers` of its replicas are not rebuilt yet. */
function repairing(cluster: string, downPeers: number): History[] {
  const histories = withStopped(cluster, true);
  const { samples = [] } = histories.find(({ metric }) => metric === 'pd_cluster_status') ?? {};
  const gauge = (metric: string, type: string, value: number): History => ({
    metric,
    labels: { cluster, type, instance: '10.0.1.9:2379' },
    samples: samples.map(([time]) => [time, value] as const),
  });
  return [
    ...histories,
    gauge('pd_cluster_status', 'store_down_count', 1),
    gauge('pd_regions_status', 'down-peer-region-count', downPeers),
  ];
}

const scrapedTwice = (cluster: string, label: string) =>
  ['a', 'b'].flatMap((value) => historyOf({ days: 1, labels: { cluster, [label]: value } }));

/** Only the last hour of the metrics on TiKV's disks and cores, which is quick to load. */
const disksOf = (cluster: string, otherFiles: (zone: number) => number) =>
  historyOf({ days: 1, labels: { cluster }, otherFiles })
    .filter(({ metric }) => /^tikv_(store_size|server_cpu|raftstore)/.test(metric))
    .map((history) => ({ ...history, samples: history.samples.slice(-36) }));

/** Each of these clusters grows by 10 GB a day. The last column has the step of 15 days ago, in GB. */
const jumps = [
  ['dropped-table', { gigabytes: withStep(-600) }, [-600]],
  ['bulk-load', { gigabytes: withStep(600) }, [600]],
  ['scale-out', { scaleOutAge: 15 }, []],
] as const;

function assertNear(value: number | undefined, expected: number, tolerance: number): void {
  assert.ok(Math.abs(Number(value) / expected - 1) <= tolerance, `${value} is not near ${expected}`);
}

describe('import --prometheus', function () {
  this.timeout(patienceMs);
  let prometheus: Prometheus;
  let pd: TestServer;
  let desk: Desk;
  before(async () => {
    pd = await serve(madeUpPd(30));
    prometheus = await startPrometheus([
      ...historyOf({ days: 8, labels: { cluster: 'prod' } }),
      ...historyOf({ days: 8, labels: { cluster: 'gaps' }, gap: [72, 60], hasPd: false }),
      ...historyOf({ days: 1, labels: { cluster: oddName } }),
      ...historyOf({ days: 1, labels: { cluster: 'v8.5.4' }, hasOldPd: true }),
      ...historyOf({ days: 1, labels: { cluster: 'upgrading' } }),
      ...historyOf({ days: 1, labels: { cluster: 'upgrading' }, hasOldPd: true }).filter(
        ({ metric }) => metric === 'pd_cluster_status',
      ),
      ...jumps.flatMap(([cluster, planted]) => plantedHistory(cluster, planted)),
      ...plantedHistory('nightly-job', { days: 10, loadDays: 3, hasNightlyJob: true, stormAge: 1.5 }),
      ...scrapedTwice('replicas', 'prometheus_replica'),
      ...scrapedTwice('scrapers', 'scraper'),
      ...withStopped('down', true),
      ...repairing('repairing', 10_510),
      ...withStopped('absent', false),
      ...disksOf('logs', () => 1370e9),
      ...disksOf('one-log', (zone) => (zone === 2 ? 900e9 : 0)),
      ...disksOf('no-free', () => 0).filter(({ labels }) => labels.type !== 'available'),
      ...disksOf('one-machine', () => 0).map((history) => {
        const instance = history.labels.instance?.replace(/^10\.0\.(\d)\.1:20180/, '10.0.1.1:2018$1') ?? '';
        return { ...history, labels: { ...history.labels, instance } };
      }),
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
  const command = (args: readonly string[]) => runInProcess({ args, cwd: desk.folder, env: { LC_ALL: 'C' } });
  const importWith = (...flags: string[]) =>
    command(['import', '--prometheus', prometheus.url, '--output', 'prod', ...flags]);
  const measure = async (cluster: string, ...flags: string[]) => {
    const { code, out, err } = await importWith('--cluster', cluster, '--format', 'json', ...flags);
    assert.equal(code, 0, err);
    const result: {
      measured: Record<string, string>[];
      warnings: string[];
      history: { growth: { mid: number } | null; steps: { bytes: number; counted: boolean }[] };
      nodes: Record<string, string>[];
    } = JSON.parse(out);
    return { ...result, values: Object.fromEntries(result.measured.map(({ key, value }) => [key, value])) };
  };
  const plan = () => readFileSync(join(desk.folder, 'prod/topology.plan.yaml'), 'utf8');
  const sizePlanted = async () => {
    desk.write({ 'prod/topology.yaml': plantedTopology });
    return (await command(['size', 'prod'])).out;
  };
  const commentOf = (key: string) => new RegExp(` ${key}: .* # (.*)`).exec(plan())?.[1] ?? '';

  for (const [cluster, , steps] of jumps) {
    it(`finds the growth in spite of a ${cluster}, and size orders three stores`, async () => {
      const { history } = await measure(cluster);
      // The error depends on the time of day at which the test runs.
      assertNear(history.growth?.mid, 10e9, 0.2);
      assert.deepEqual(
        history.steps.map(({ counted }) => counted),
        steps.map(() => false),
      );
      for (const [at, gigabytes] of steps.entries())
        assertNear(history.steps[at]?.bytes, gigabytes * 1e9, 0.1);
      // Six stores can repair the loss of one up to 8 TB. In a year there are 10.65 TB, and nine hold 12.8 TB.
      assert.match(await sizePlanted(), /^▲ Add 3 TiKV/);
    });
  }

  it('sizes for a nightly job, and leaves out a retry storm', async () => {
    const { values } = await measure('nightly-job');
    assert.deepEqual(
      ['workload.qps', 'observed.qps', 'observed.tidbCpu', 'observed.tikvCpu'].map((key) => values[key]),
      ['20000', '20000', '40 %', '85 %'],
    );
    assert.match(commentOf('qps'), /Left out: 80k QPS for 10 min on \d+ \w+.* the next peak, 20k/);
    assert.match(commentOf('tikvCpu'), /TiKV’s CPU peaks at 85 % with .* QPS, but is at 35 %/);
    // Five stores would need 85 % × 6 ÷ 5 of their cores.
    assert.match(await sizePlanted(), /^✕ Add 3 TiKV now, for more CPU/);
  });

  it('checks the last forecast with --update, and keeps the days that Prometheus has dropped', async () => {
    await measure('bulk-load');
    const kept = () => readFileSync(join(desk.folder, 'prod/state/history.csv'), 'utf8').split('\n');
    const oldDays = kept().slice(0, 9);
    const asOf = new Date(Date.now() - 20 * 86_400_000).toISOString().slice(0, 10);
    desk.write({
      'prod/topology.yaml': plantedTopology,
      'prod/topology.plan.yaml': plan()
        .replace(/asOf: \S+/, `asOf: ${asOf}`)
        .replace(/sizeOnDisk: \S+ TB/, 'sizeOnDisk: 6.2 TB')
        .replace(/storeUsed: \S+ TB/, 'storeUsed: 1.033 TB'),
    });
    const flags = ['--cluster', 'bulk-load', '--days', '10', '--update', '--format', 'json'];
    const { code, out, err } = await importWith(...flags);
    assert.equal(code, 0, err);
    const { expected, steps } = JSON.parse(out).history;
    // The forecast has 20 days of 10 GB, and lacks the load of 600 GB.
    assertNear(expected.bytes.mid, 6.4e12, 0.01);
    assertNear(expected.found, 7e12, 0.015);
    assert.deepEqual([kept().slice(0, 9), steps.length], [oldDays, 1]);
  });

  it('does not count the replicas of a dead store that PD has rebuilt', async () => {
    // Two stores use 500 GB each. Half of the third's replicas are still down, which makes 1,250 GB on three stores.
    assert.equal((await measure('repairing')).values['observed.storeUsed'], '417 GB');
  });

  it('counts the Regions once before, during and after the upgrade to PD v8.5.5', async () => {
    // The three stores lead 6,000, 7,000 and 8,000 Regions.
    for (const cluster of ['v8.5.4', 'upgrading', 'scrapers']) {
      assert.equal((await measure(cluster)).values['observed.regions'], '21000', cluster);
      desk.clear();
      desk = new Desk();
    }
  });

  it('finds the peak, its mix, the machines and the growth, and size accepts the plan', async () => {
    const { values, warnings, nodes } = await measure('prod', '--pd', pd.url);
    const { 'workload.growthOnDisk': growth = '', ...others } = values;
    // The three stores grow by 7.5 GB a day. A part of a day at either end may shift that by a per cent.
    assert.match(growth, /mid: 7\.[45]\d? GB\/day/);
    assert.deepEqual(others, {
      'workload.sizeOnDisk': '1.5 TB',
      'workload.qps': '12000',
      'workload.reads': '70 %',
      'workload.connections': '900',
      'observed.regions': '21000',
      'observed.storeUsed': '500 GB',
      'observed.otherFiles': '100 GB',
      'observed.nodes.tidb': '2',
      'observed.nodes.tikv': '3',
      'observed.qps': '12000',
      'observed.cacheHitRate': '97 %',
      'observed.tidbCpu': '50 %',
      'observed.tikvCpu': '25 %',
      'observed.cpuSkew.tidb': '1.00',
      'observed.cpuSkew.tikv': '1.00',
      'observed.tikvMemory': '38 GiB',
      'observed.tidbMemory': '2 GiB',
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
    assert.equal(plan().match(/ # Prometheus, \d{4}-\d\d-\d\d: /g)?.length, 23);
    const check = await command(['check', 'prod/topology.yaml', '--format', 'json']);
    const { summary } = JSON.parse(check.out);
    // Two TiDB servers at 50 % CPU have no reserve for the loss of one.
    assert.deepEqual([summary.files, summary.errors, summary.warnings], [2, 0, 1]);
    assert.match(check.out, /Add 1 TiDB \(3 in all\) now: limited by CPU/);
    const size = await command(['size', 'prod/topology.yaml']);
    assert.notEqual(size.code, 2, size.err);
  });

  it('counts the space that is neither used nor available as other files, which size then names', async () => {
    assert.equal((await measure('logs', '--pd', pd.url)).values['observed.otherFiles'], '1.37 TB');
    // The saved list of stores would outrank the plan file.
    rmSync(join(desk.folder, 'prod/state'), { recursive: true });
    // Of 2 TiB, or 2,199 GB, the data takes 500 GB and the other files 1,370 GB.
    const { out } = await command(['size', 'prod/topology.yaml']);
    assert.match(out, /^✕ The disks are 85 % full, but TiKV’s data takes only 23 %/);
  });

  for (const [cluster, value, warning] of [
    ['one-log', '300 GB', /take 900 GB on the disk of 10.0.2.1:20180, but .* only their mean, 300 GB/],
    ['no-free', undefined, /no data for tikv_store_size_bytes, so observed.otherFiles was not measured/],
    ['one-machine', undefined, /whether they share a disk. So observed.otherFiles was not measured/],
  ] as const) {
    it(`warns of what it cannot say about the other files of “${cluster}”`, async () => {
      const { values, warnings } = await measure(cluster);
      assert.equal(values['observed.otherFiles'], value);
      assert.match(warnings.join('\n'), warning);
      if (value !== undefined) assert.match(commentOf('otherFiles'), warning);
    });
  }

  it('names a gap, fits across it, and measures the data without PD’s metrics', async () => {
    const { values, warnings } = await measure('gaps');
    // This cluster has two replicas, and a plan states the size of three.
    assert.match(values['workload.growthOnDisk'] ?? '', /mid: 11\.\d GB\/day/);
    assert.equal(values['workload.qps'], '12000');
    assert.equal(values['workload.sizeOnDisk'], '2.25 TB');
    for (const text of [warnings.join('\n'), commentOf('qps'), commentOf('tikvCpu')])
      assert.match(text, /no data on queries for 12(\.\d)? h/);
  });

  it('escapes a name in PromQL, and fits no growth to a single day', async () => {
    const { values, warnings } = await measure(oddName);
    assert.deepEqual([values['workload.qps'], values['workload.growthOnDisk']], ['12000', undefined]);
    assert.match(warnings.join('\n'), /a week/);
  });

  for (const [cluster, tidbCpu, tikvCpu, warning] of [
    ['replicas', '50 %', '25 %', /^$/],
    ['scrapers', '50 %', '25 %', /^Prometheus has several series of one instance, which differ in scraper/],
    ['down', '50 %', '25 %', /^Prometheus cannot reach 10.0.2.1:20180, 10.0.2.5:10080 now/],
    ['absent', '100 %', '37.5 %', /^2 TiDB ran at the peak, but .* only 1 now.*\n3 TiKV ran/],
  ] as const) {
    it(`counts each instance once in the cluster “${cluster}”, or warns`, async () => {
      const { values, warnings } = await measure(cluster);
      assert.deepEqual(
        ['workload.qps', 'workload.connections', 'observed.tidbCpu', 'observed.tikvCpu'].map(
          (key) => values[key],
        ),
        ['12000', '900', tidbCpu, tikvCpu],
      );
      assert.deepEqual([values['observed.storeUsed'], values['observed.otherFiles']], ['500 GB', '100 GB']);
      assert.match(warnings.filter((one) => !one.startsWith('The history')).join('\n'), warning);
    });
  }

  it('finds the growth and the peak in the eight days that Prometheus has of a year', async () => {
    const { values, history, warnings } = await measure('prod', '--days', '365');
    assertNear(history.growth?.mid, 7.5e9, 0.02);
    assert.deepEqual([values['workload.qps'], warnings], ['12000', []]);
  });

  it('names the nodes that are down beside the CPU use', async () => {
    await measure('down');
    for (const key of ['tidbCpu', 'tikvCpu']) assert.match(commentOf(key), /cannot reach 10.0.2.1:20180/);
  });

  it('warns of a partial reply, also in the plan, and masks its reason', async () => {
    const proxy = await serve(({ url }, response) => {
      const more = url?.includes('query_range') ? { warnings: ['no answer from http://ann:hunter2@eu'] } : {};
      void fetch(prometheus.url + url)
        .then((reply) => reply.json())
        .then((json) => response.end(JSON.stringify({ ...(json as object), ...more })));
      return undefined;
    });
    const args = ['import', '--prometheus', proxy.url, '--cluster', 'prod', '--output', 'prod'];
    const { code, err } = await run(desk, args).finally(proxy.close);
    assert.equal(code, 0, err);
    assert.match(err, /only a part of its data \(no answer from http:\/\/•••@eu\)/);
    assert.match(plan(), /qps: 12000 # Prometheus, .*The replies were partial/);
    assert.match(commentOf('growthOnDisk'), /only a part of its data \(no answer from http:\/\/•••@eu\)/);
  });

  it('puts back the measured values with --update, and keeps every other byte', async () => {
    await measure('prod', '--pd', pd.url);
    const edited = `# Ours\n${plan().replace(/connections: .*/, 'connections:   5000  # planned')}objectives: { survive: zone }\n`;
    const stale = edited
      .replace(/qps: 12000 # .*/, 'qps: 7 # Prometheus, 2020-01-01: old')
      .replace(/otherFiles: .*/, 'otherFiles: 2 TB # Prometheus, 2020-01-01: old')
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
    [[], /several clusters: .*gaps, logs, .* Choose one with --cluster/],
    [['--cluster', 'test'], /has no cluster test/],
    [['--cluster', 'prod', '--update'], /prod has no earlier import and no topology/],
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
    const { code, err } = await command(['import', '--prometheus', empty.url]).finally(empty.stop);
    assert.match(err, /no current metrics of TiDB or TiKV/);
    assert.equal(code, 2);
  });
});
