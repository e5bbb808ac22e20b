import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { updatePlan } from '#core/generate/import/update';

const old = '# Prometheus, 2026-01-01: old';
const now = '# 来源：Prometheus，2027-02-02，新';
const qps = `workload:\n  qps: 900 ${now}\n`;
const cpu = `observed:\n  qps: 900 ${now}\n  tikvCpu: 40 % ${now}\n`;
const used = `observed:\n  storeUsed: 5 GB ${now}\n  nodes:\n    tikv: 6 ${now}\n`;

/** What it shows, the old plan, the new import's plan, and the result. Without a result the plan stays, with a warning. */
const cases: readonly (readonly [string, string, string, string?])[] = [
  [
    'replaces a measured value, and keeps spaces, comments and line ends',
    `# ours\r\nworkload:\r\n    qps:   5   ${old}\r\n    zone: 'z1' # here`,
    qps,
    `# ours\r\nworkload:\r\n    qps:   900   ${now}\r\n    zone: 'z1' # here`,
  ],
  ['adds a key', 'workload:\n  zone: z1 # here\n', qps, `workload:\n  zone: z1 # here\n  qps: 900 ${now}\n`],
  ['adds a section', 'version: v8.5.0\n', qps, `version: v8.5.0\n${qps}`],
  ['fills an empty section', 'workload:\nversion: v8.5.0\n', qps, `${qps}version: v8.5.0\n`],
  [
    'replaces a value from PD',
    'version: v7.5.0 # From PD, 2026-01-01\n',
    'version: v8.5.0 # From PD, 2027-02-02\n',
    'version: v8.5.0 # From PD, 2027-02-02\n',
  ],
  [
    'replaces a mean together with its number of nodes',
    `observed:\n  storeUsed: 9 GB ${old}\n  nodes:\n    tikv: 3 ${old}\n`,
    used,
    used,
  ],
  [
    'keeps a mean whose number of nodes is the user’s',
    `observed:\n  storeUsed: 9 GB ${old}\n  nodes:\n    tikv: 3\n`,
    used,
  ],
  [
    'keeps the number of nodes of a mean of the user’s',
    `observed:\n  storeUsed: 9 GB\n  nodes:\n    tikv: 3 ${old}\n`,
    used,
  ],
  [
    'replaces PD’s size of the Regions by the size on disk',
    `workload:\n  data: 4 TB ${old}\n  growth: 9 GB/day ${old}\n`,
    `workload:\n  sizeOnDisk: 3 TB ${now}\n  growth: 5 GB/day ${now}\n`,
    `workload:\n  sizeOnDisk: 3 TB ${now}\n  growth: 5 GB/day ${now}\n`,
  ],
  ['keeps a value without a comment', 'workload:\n  qps: 5000\n', qps],
  ['keeps a value with another comment', 'workload:\n  qps: 5000 # From sales, 2026-01-01\n', qps],
  ['keeps an interval', `workload:\n  qps: { low: 1k, mid: 2k, high: 3k } ${old}\n`, qps],
  ['keeps a map in braces', 'workload: { zone: z1 }\n', qps],
  [
    'keeps a map that others share',
    'hardware:\n  tikv: &big\n    memory: 8 GiB\n  tidb: *big\n',
    `hardware:\n  tikv:\n    cpu: 4 ${now}\n`,
  ],
  ['adds no second size', 'workload:\n  innodbSize: 1 TB\n', `workload:\n  sizeOnDisk: 2 TB ${now}\n`],
  ['keeps the QPS of a CPU use of the user’s', `observed:\n  qps: 5 ${old}\n  tidbCpu: 10 %\n`, cpu],
  [
    'keeps the QPS of a CPU use that was not measured again',
    `observed:\n  qps: 5 ${old}\n  tidbCpu: 10 % ${old}\n`,
    cpu,
  ],
];

describe('updatePlan', () => {
  for (const [name, oldText, newText, expected] of cases) {
    it(name, () => {
      const update = updatePlan('a.plan.yaml', oldText, newText);
      assert.ok('text' in update);
      assert.deepEqual(
        [update.text, update.warnings.length > 0],
        [expected ?? oldText, expected === undefined],
      );
    });
  }

  const raised: readonly (readonly [before: string, after: string])[] = [
    ['workload:\n  qps: 500\n', qps],
    ['workload:\n  qps: 500 # sales\n', `workload:\n  qps: 900 # sales ${now}\n`],
    ['workload: { qps: 500 }\n', 'workload: { qps: 900 }\n'],
    ['workload:\n  qps: 500\nobserved:\n  tidbCpu: 9 %\n', `${qps}observed:\n  tidbCpu: 9 %\n  qps: 500\n`],
  ];
  for (const [before, after] of raised)
    it(`raises the QPS of ${JSON.stringify(before)}, and says so`, () => {
      const update = updatePlan('a.plan.yaml', before, qps);
      assert.ok('text' in update);
      assert.equal(update.text, after);
      assert.match(update.warnings.map((one) => render(one, 'en')).join(), /raised from 500 to 900/);
    });

  it('does not warn of values that equal the measured ones', () => {
    const own = 'workload: { qps: 0.9k }\nhardware:\n  tikv: { cpu: 16, disk: 2 TB }\n';
    const update = updatePlan(
      'a.plan.yaml',
      own,
      `${qps}hardware:\n  tikv:\n    cpu: 16 ${now}\n    disk: 1.82 TiB ${now}\n`,
    );
    assert.ok('text' in update);
    assert.deepEqual([update.text, update.warnings], [own, []]);
  });

  it('refuses a plan that is not valid YAML', () => {
    const update = updatePlan('a.plan.yaml', 'workload: [\n', qps);
    assert.ok('template' in update);
    assert.match(render(update, 'en'), /a.plan.yaml is not a plan file in valid YAML/);
  });
});

describe('an update of a plan in JSON', () => {
  const measured = 'observed:\n  qps: 9 # Prometheus, 2026-01-01\n  tidbCpu: 40 % # Prometheus, 2026-01-01\n';
  for (const old of [{}, { observed: { regions: 5 } }])
    it(`adds JSON to ${JSON.stringify(old)}`, () => {
      const update = updatePlan('topology.plan.yaml', JSON.stringify(old, undefined, 2), measured);
      assert.ok('text' in update);
      assert.deepEqual(JSON.parse(update.text), { observed: { ...old.observed, qps: 9, tidbCpu: '40 %' } });
    });
});
