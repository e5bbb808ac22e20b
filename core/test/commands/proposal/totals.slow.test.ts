import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import type { Result } from '#core/base/result';
import { withEdits } from '#core/commands/compare/versions';
import { openProposal, openToday } from '#core/commands/open-proposal';
import { openWithFlags } from '#core/commands/size';
import { withControlValue } from '#core/generate/what-if/rewrite';
import { alerts, check, type InputFile, type Outcome, simulate, survive } from '#core/index';
import { describeCluster } from '#core/model/description/describe';
import type { PlannedCluster } from '#core/workspace/plans';
import { proposalOf } from '#core/workspace/proposal/proposal';
import { size } from '../../lazy-size/library';
import { stated } from '../../stated';

const options = { language: 'en' } as const;
const today = '2027-01-04';

function resultOf<T>(outcome: Outcome<T> | Result<T>): T {
  return outcome.ok ? outcome.result : assert.fail(JSON.stringify(outcome.problem));
}

/** Returns 3 PD, and TiDB and TiKV in three zones. The stores after the sixth have the addresses of `newHost`. */
function filesOf(
  plan: string,
  { stores = 6, tidb = 3, newHost = (n: number) => `10.0.4.${n}` } = {},
): InputFile[] {
  const lines = (count: number, line: (n: number) => string) =>
    Array.from({ length: count }, (_, index) => `  - ${line(index + 1)}\n`).join('');
  const store = (n: number) =>
    `{ host: ${n > 6 ? newHost(n) : `10.0.3.${n}`}, config: { server.labels: { zone: z${n % 3}, host: h${n} } } }`;
  const text = `server_configs:\n  pd:\n    replication.location-labels: [zone, host]
pd_servers:\n${lines(3, (n) => `host: 10.0.1.${n}`)}tidb_servers:\n${lines(tidb, (n) => `host: 10.0.2.${n}`)}tikv_servers:\n${lines(stores, store)}`;
  return [
    { path: 'topology.yaml', text },
    { path: 'topology.plan.yaml', text: `version: v8.5.2\n${plan}` },
  ];
}

const hardware = ({ disk = '2 TB', cpu = 16 } = {}) =>
  `hardware:\n  tikv: { cpu: ${cpu}, memory: 64 GiB, disk: ${disk} }\n  tidb: { cpu: ${cpu}, memory: 48 GiB }\n  pd: { cpu: 8, memory: 16 GiB }\n`;

/** Returns the terabytes on all disks, and the busy cores of TiDB and of TiKV. */
function totalsOf({ cluster, plan }: PlannedCluster): number[] {
  const { sheet } = describeCluster(cluster, plan).demand;
  const mid = (name: string) => sheet.value(name)?.mid ?? 0;
  const cores = ['tidb', 'tikv'].map((role) => mid(`${role}_cores_needed`) * mid('cpu_limit'));
  return [mid('storage_provisioned') / 1e12, ...cores].map((total) => Number(total.toPrecision(3)));
}

const opened = (files: readonly InputFile[]) => resultOf(openToday(files, options));
const bySet = (files: readonly InputFile[], ...set: string[]) =>
  resultOf(openWithFlags(files, options, { set }));
const byEdits = (files: readonly InputFile[], ...edits: string[]) =>
  resultOf(withEdits(opened(files), edits, 'en'));
const byFolder = (files: readonly InputFile[], wanted: readonly InputFile[]) =>
  resultOf(openProposal({ today: files, wanted }, options));
function bySlider(files: readonly InputFile[], ...value: Parameters<typeof withControlValue>[1]) {
  const { workspace, cluster } = opened(files);
  return resultOf(withControlValue(proposalOf(workspace, cluster), value));
}

describe('hardware or nodes that a proposal adds', () => {
  // 60 % of 6 × 2 TB are 7.2 TB. 25 % of 3 × 16 cores are 12, and 25 % of 6 × 16 are 24.
  const cpu = 'tidbCpu: 25 %\n  tikvCpu: 25 %';
  const loads = [
    `workload: { qps: 6000 }\nobserved:\n  storeUsed: 60 %\n  ${cpu}\n`,
    'workload: { qps: 6000 }\nobserved: { storeUsed: 1.2 TB, tidbCpu: 25 %, tikvCpu: 25 %, nodes: { tikv: 6 } }\n',
    `workload: { qps: 6000, sizeOnDisk: 7.2 TB }\nobserved:\n  qps: 6000\n  ${cpu}\n`,
  ];
  for (const [index, load] of loads.entries()) {
    const files = filesOf(load + hardware());
    const ways: Record<string, () => PlannedCluster> = {
      'no change': () => opened(files),
      '--set of the disks': () => bySet(files, 'hardware.tikv.disk=4TB'),
      '--set of the cores': () => bySet(files, 'hardware.tikv.cpu=32', 'hardware.tidb.cpu=32'),
      '--set of a whole entry': () => bySet(files, 'hardware.tikv={ cpu: 32, memory: 64 GiB, disk: 3 TB }'),
      '--set of one machine': () => bySet(files, 'hosts={ 10.0.3.1: { cpu: 32, disk: 4 TB } }'),
      'the slider of the disks': () => bySlider(files, 'disk', 4e12),
      'the slider of TiKV': () => bySlider(files, 'tikv', 9),
      'the slider of TiDB': () => bySlider(files, 'tidb', 6),
      'an edit that adds and then resizes': () => byEdits(files, 'add 3 tikv', 'set hardware.tikv.disk=4TB'),
      'an edit that replaces': () => byEdits(files, 'replace tikv cpu=32 disk=4TB'),
      'an edit that divides machines': () => byEdits(files, 'stores-per-machine 2'),
      'an edit that names a new machine': () =>
        byEdits(files, 'add 1 tidb', 'rename new-tidb-1.invalid 10.0.2.9'),
      'a second folder': () =>
        byFolder(files, filesOf(load + hardware({ disk: '4 TB', cpu: 32 }), { stores: 9, tidb: 5 })),
      'placeholders in the file': () =>
        opened(filesOf(load + hardware(), { stores: 9, newHost: (n) => `new-tikv-${n}.invalid` })),
    };
    for (const [name, way] of Object.entries(ways))
      it(`bring no data or load: ${name}, plan file ${index + 1}`, () =>
        assert.deepEqual(totalsOf(way()), [7.2, 12, 24]));
  }

  const shares = loads[0] ?? '';
  const rows: [string, () => PlannedCluster, number[]][] = [
    [
      'a --set of a size that the files lack',
      () => bySet(filesOf(shares), 'hardware.default={ cpu: 8, disk: 1 TB }'),
      [3.6, 6, 12],
    ],
    [
      'a second folder with a size that today lacks',
      () => byFolder(filesOf(shares), filesOf(shares + hardware())),
      [7.2, 12, 24],
    ],
    [
      'a --set of observed beside new hardware',
      () =>
        bySet(
          filesOf(shares + hardware()),
          'hardware.tikv.disk=4TB',
          'observed.storeUsed=30%',
          'observed.nodes.tidb=2',
          'hardware.tidb.cpu=32',
        ),
      [3.6, 8, 24],
    ],
    [
      'the QPS of today’s plan file, if a second folder doubles it',
      () => byFolder(filesOf(shares + hardware()), filesOf(shares.replace('6000', '12000') + hardware())),
      [7.2, 24, 48],
    ],
  ];
  for (const [name, way, totals] of rows)
    it(`take as today’s ${name}`, () => assert.deepEqual(totalsOf(way()), totals));
});

describe('larger disks beside saved output', () => {
  it('hold the same bytes, on every store', () => {
    const files = ['topology.yaml', 'state/store.json'].map((path) => ({
      path,
      text: readFileSync(`samples/full-disk/${path}`, 'utf8'),
      ...(path.endsWith('.json') && { state: true as const }),
    }));
    const { cluster, plan } = bySet(files, 'hardware.tikv.disk=4TB');
    const sizes = describeCluster(cluster, plan).stores.map(({ store }) => store.capacityBytes);
    // The stores use 880 + 892 + 886 + 742 GiB.
    assert.deepEqual([totalsOf({ cluster, plan })[0], sizes], [3.65, [4e12, 4e12, 4e12, 4e12]]);
  });
});

describe('a new index in a proposal', () => {
  const plan = (amount: string, indexes: number) =>
    `${hardware()}workload:\n  tables: [{ name: events, rows: 8000000000, row: 300 B, indexes: ${indexes} }]\n${amount}`;
  for (const amount of [
    'observed: { storeUsed: 25 % }',
    'observed: { storeUsed: 500 GB }',
    '  sizeOnDisk: 3 TB',
  ])
    it(`takes space beside ${amount.trim()}, however it is given`, () => {
      const files = filesOf(plan(amount, 0));
      const sizes = [
        bySet(files, 'workload.tables[0].indexes=4'),
        byEdits(files, 'set workload.tables[0].indexes=4'),
        byFolder(files, filesOf(plan(amount, 4))),
      ].map((proposal) => totalsOf(proposal)[0] ?? 0);
      // Four entries of 45 B add 60 % to a row of 300 B. The placeholder files in the 3 TB do not grow.
      for (const terabytes of sizes) assert.ok(terabytes > 4.5 && terabytes <= 4.8, `${sizes}`);
      assert.equal(new Set(sizes).size, 1);
    });
});

describe('nodes on order', () => {
  const plan = `asOf: ${today}\nworkload: { sizeOnDisk: 7.1 TB, growthOnDisk: 9 GB/day, qps: 6000 }\n${hardware()}`;
  const ordered = filesOf(plan, { stores: 9, newHost: (n) => `new-tikv-${n}.invalid` });

  it('must serve when the running stores reach their limit', () => {
    // Five stores hold 5 × 2 TB × 74 % = 7.4 TB, which is 33 days away.
    const { outcome, onOrder } = resultOf(size(ordered, { today }));
    assert.deepEqual([outcome.status, onOrder?.neededBy], ['ok', '2027-02-06']);
  });

  it('change no alert', () => {
    const rulesOf = (files: readonly InputFile[]) => resultOf(alerts(files, { today })).rules;
    assert.deepEqual(rulesOf(ordered), rulesOf(filesOf(plan)));
  });

  it('do not include those of a scale-out file', () => {
    const text =
      'tikv_servers:\n  - { host: new-tikv-1.invalid, config: { server.labels: { zone: z1, host: n1 } } }\n';
    assert.equal(
      resultOf(size([...filesOf(plan), { path: 'scale-out.yaml', text }], { today })).onOrder,
      undefined,
    );
  });
});

describe('a planned QPS below the measured one', () => {
  // After the loss of one of three TiDB, 70 % become 105 %, and 20 % become 30 %.
  const rows: [qps: number, cpu: number, set: string[], mark: string, severity: string | undefined][] = [
    [6000, 70, [], 'warning', 'warning'],
    [6000, 20, [], 'ok', 'information'],
    [12_000, 20, [], 'ok', undefined],
    [12_600, 70, ['workload.qps=6000'], 'ok', undefined],
  ];
  for (const [qps, cpu, set, mark, severity] of rows)
    it(`gives ${mark} for ${qps} of 12,600 QPS at ${cpu} % ${set}`, () => {
      const files = filesOf(
        `workload: { sizeOnDisk: 2 TB, qps: ${qps} }\nobserved: { qps: 12600, tidbCpu: ${cpu} %, tikvCpu: 10 % }\n${hardware()}`,
      );
      const sized = resultOf(size(files, { flags: { set } }));
      const marks = [
        sized,
        resultOf(survive(files, { set, require: 'host' })),
        resultOf(simulate(files, { set, fail: 'host=10.0.2.1' })),
      ];
      assert.deepEqual(
        marks.map(({ outcome }) => outcome.status === 'warning'),
        marks.map(() => mark === 'warning'),
      );
      assert.equal(stated(sized, 'premise').includes('12,600'), severity !== undefined);
      const findings = resultOf(check(files, { set })).files.flatMap((file) => file.findings);
      assert.equal(findings.find(({ code }) => code === 'plan/qps-below-measured')?.severity, severity);
    });
});
