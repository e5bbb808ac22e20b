import { strict as assert } from 'node:assert';
import { byZone, exampleTopology, grid, serverAt } from '../../examples/topology';
import { size } from '../../lazy-size/command';

const nine = { levels: 'zone', pdConfig: ['replication.isolation-level: zone'], tikv: grid(byZone, 3, 3) };
const measured = 'formulas: { compression_ratio: 0.5, space_amplification: 1.2 }';
const disks = (disk: string) => `hardware: { tikv: { disk: ${disk} } }`;

function sized(workload: string, more = '', text = exampleTopology(nine)) {
  const plan = `version: v8.5.0\nworkload: { ${workload} }\n${measured}\n${more}\n`;
  const files = [
    { path: 'a.yaml', text },
    { path: 'a.plan.yaml', text: plan },
  ];
  const answer = size(files, { language: 'en', today: '2030-01-15' });
  assert.ok(answer.ok);
  return answer.result;
}

// After the loss of its neighbour a store holds 30 % of the data and 1.5 logs of 10.7 GB. It may fill 74 % of its disk.
describe('the headline of size on disks', () => {
  const compute = serverAt(
    '10.0.7.3',
    `config: { flash.disaggregated_mode: tiflash_compute, storage.remote.cache.capacity: ${3e11} }`,
  );
  const write = (host: string) => serverAt(host, 'config: { flash.disaggregated_mode: tiflash_write }');
  const onS3 = exampleTopology({ ...nine, tiflash: [write('10.0.7.1'), write('10.0.7.2'), compute] });
  // The headline is checked by its address and its figures.
  const rows = [
    ['data: 2 TB', '', 'unknown', /^\D+833 GB$/],
    ['data: 2 TB, growth: 100 %/year', '', 'unknown', /^\D+1\.65 TB$/],
    ['data: 20 TB', '', 'unknown', /^\D+8\.13 TB\D+4 TB$/],
    // PD and TiDB take room on 10.0.1.1, so the other stores of its zone hold more, also of the Raft logs.
    ['data: 2 TB', 'hosts: { 10.0.1.1: { disk: 1 TB } }', 'unknown', /^10\.0\.1\.2:20160\D+914 GB$/],
    ['data: 2 TB', disks('1 TB'), 'unknown', / fits\D+TiDB and TiKV\D+$/],
    ['data: 2 TB, growth: 0, qps: 0', disks('1 TB'), 'ok', /^\D+12 months$/],
    ['data: 3 TB', disks('1 TB'), 'failed', /^Add 3 TiKV now\D+disk space\D+9\D+12$/],
    [
      'data: 2 TB',
      'hardware: { tikv: { disk: 1 TB }, tidb: { disk: 50 GB } }',
      'warning',
      /10\.0\.1\.1:4000\D+50 GB\D+130 GB$/,
    ],
    [
      'data: 2 TB',
      'hardware: { tikv: { disk: 1 TB }, tidb: { disk: 50 GiB } }',
      'warning',
      /10\.0\.1\.1:4000\D+50 GiB\D+121 GiB$/,
    ],
    [
      'data: 2 TB',
      'hardware: { tikv: { disk: 1 TB }, tiflash: { disk: 200 GB } }',
      'failed',
      /10\.0\.7\.3:9000\D+200 GB\D+300 GB$/,
      onS3,
    ],
  ] as const;
  for (const [workload, more, status, headline, topology] of rows)
    it(`is ${status} for ${workload} ${more}`, () => {
      const { outcome } = sized(workload, more, topology);
      assert.equal(outcome.status, status);
      assert.match(outcome.headline, headline);
    });

  // An addition has the number of stores and their first month.
  for (const [workload, status, expected] of [
    // The 3 TB of a zone take five disks of 740 GB, and a sixth stays free for a repair.
    ['data: 5 TB', 'failed', [[9, '2030-01']]],
    // The 1.2 TB of a zone reach the 1.45 TB of two disks after 5.6 months.
    ['data: 2 TB, growth: 50 %/year', 'warning', [[3, '2030-07']]],
    // The 1.8 TB of a zone reach the 2.19 TB of three disks after 5.8 months.
    [
      'data: 3 TB, growth: 50 %/year',
      'failed',
      [
        [3, '2030-01'],
        [3, '2030-07'],
      ],
    ],
  ] as const)
    it(`rests on an order of stores for ${workload}`, () => {
      const { outcome, additions } = sized(workload, disks('1 TB'));
      assert.deepEqual([outcome.status, outcome.decidedBy], [status, 'nodes']);
      assert.deepEqual(
        additions.map(({ component, resource, more, date }) => [component, resource, more, date]),
        expected.map((addition) => ['tikv', 'disk-space', ...addition]),
      );
    });

  for (const [data, tag] of [
    ['500 GB', ' @all'],
    ['2 TB', ''],
    ['7 TB', ' @all'],
  ])
    it(`names the smallest disk that gives a ✓ for ${data}${tag}`, () => {
      const workload = `data: ${data}, growth: 0, qps: 0`;
      const [, amount, unit] = /([\d.]+) ([GT]B)/.exec(sized(workload).outcome.headline) ?? [];
      const isEnough = (factor: number) =>
        sized(workload, disks(`${factor * Number(amount)} ${unit}`)).outcome.status === 'ok';
      assert.deepEqual([1, 0.99].map(isEnough), [true, false]);
    });

  const paired = [1, 2, 3].flatMap((zone) =>
    [1, 2, 3].flatMap((host) =>
      [20160, 20161].map((port) =>
        serverAt(
          `10.1.${zone}.${host}`,
          `port: ${port}`,
          `status_port: ${port + 20}`,
          `data_dir: /data/tikv-${port}`,
          `config: { server.labels: { zone: z${zone} } }`,
        ),
      ),
    ),
  );
  for (const [lost, data, survive, parts] of [
    ['store', '3 TB', 'zone', nine],
    ['zone', '3 TB', 'zone', { levels: 'zone', tikv: nine.tikv }],
    ['machine', '3 TB', 'host', { ...nine, tikv: paired }],
  ] as const)
    it(`names a lost ${lost} where that decides`, () => {
      const more = `${disks('1 TB')}\nobjectives: { rebuild: ${survive} }`;
      const { outcome, answer } = sized(`data: ${data}`, more, exampleTopology(parts));
      const cause = outcome.conditions.find(({ what }) => what === 'nodes')?.reason ?? '';
      assert.match(cause, new RegExp(`disk space.* lost ${lost}$`));
      assert.match(answer, new RegExp(` ${lost} fails.* no room`));
    });

  it('takes no count and no date from an unknown disk, and names a size that is enough', () => {
    const workload = 'data: 5 TB, growth: 60 %/year';
    const { needs, additions, uses } = sized(workload);
    const [tikv] = needs;
    assert.deepEqual(
      [tikv?.count.mid, additions, uses.filter(({ resource }) => resource === 'disk-space')],
      [9, [], []],
    );
    const bytes = tikv?.each.diskBytes ?? 0;
    const nodesWith = (size: number) =>
      sized(workload, disks(`${size} B`)).outcome.conditions.find(({ what }) => what === 'nodes')?.status;
    assert.deepEqual([nodesWith(bytes), nodesWith(0.9 * bytes)], ['ok', 'warning']);
  });

  it('derives each part of the budget', () => {
    const { budgets, figures } = sized('data: 2 TB, growth: 100 %/year', disks('2 TB'));
    const budget = budgets.find(
      ({ resource, components }) => resource === 'disk' && components.includes('tikv'),
    );
    const needed = figures.find(({ name, scope }) => name === 'disk.needed' && scope === budget?.scope);
    assert.deepEqual(
      needed?.derivation.children.map(({ expression, mid, children }) => [expression, mid, children.length]),
      [
        ['stored_data * held_share * growth', 3],
        ['stored_old_versions * held_share * growth', 3],
        ['raft_log', 1],
        ['stored_copies * repair_share * growth', 3],
        ['disk * (1 - usable_share)', 2],
      ].map(([expression, terms], at) => [expression, budget?.parts[at]?.bytes.mid, terms]),
    );
  });
});
