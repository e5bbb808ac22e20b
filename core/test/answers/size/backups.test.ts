import { strict as assert } from 'node:assert';
import { check } from '#core/index';
import { markOf } from '#core/model/results/outcome';
import { size } from '../../lazy-size/library';

const hourMs = 3_600_000;

interface Shop {
  readonly stores?: number;
  readonly perMachine?: number;
  readonly data?: string;
  /** Empty for a disk of unknown speed. */
  readonly speed?: string;
  readonly more?: string;
}

/** A snapshot is half of the data: 1.8 TB by default. */
function filesOf({ stores = 6, perMachine = 1, data = '3.6 TB', speed = '250 MB/s', more = '' }: Shop) {
  const tikv = Array.from({ length: stores }, (_, at) => {
    const machine = Math.floor(at / perMachine);
    return `  - { host: 10.0.1.${machine + 1}, port: ${20160 + at}, status_port: ${20180 + at}, config: { server.labels: { host: h${machine} } } }`;
  });
  const topology = `server_configs: { pd: { replication.location-labels: [host] } }
pd_servers: [{ host: 10.0.2.1 }, { host: 10.0.2.2 }, { host: 10.0.2.3 }]
tidb_servers: [{ host: 10.0.3.1 }, { host: 10.0.3.2 }]
tikv_servers:
${tikv.join('\n')}
`;
  const plan = `workload: { qps: 1000, data: ${data} }
hardware:
  default: { cpu: 16, memory: 64 GiB, disk: 500 GB }
  tikv: { cpu: 32, memory: 128 GiB, disks: [{ size: 4 TB${speed && `, bandwidth: ${speed}`} }] }
formulas: { compression_ratio: 0.5 }
${more}
`;
  return [
    { path: 'shop.yaml', text: topology },
    { path: 'shop.plan.yaml', text: plan },
  ];
}

function sized(shop: Shop) {
  const answer = size(filesOf(shop));
  assert.ok(answer.ok);
  return answer.result;
}

describe('the time of a backup, a restore and the first import', () => {
  const rows: readonly (readonly [string, Shop, backup: number, restore: number, load: number])[] = [
    // 300 GB ÷ 70 MB/s; 1 min + 900 GB ÷ (80 % of 250 MB/s); 3.6 TB ÷ 250 GiB/h.
    ['six stores', {}, 1.19, 1.27, 13.41],
    ['two stores on each disk', { perMachine: 2 }, 1.19, 2.52, 13.41],
    ['a slow network', { more: 'network: { bandwidth: 50 MB/s }' }, 1.67, 6.27, 13.41],
    ['the BR of v7', { more: 'version: v7.5.0' }, 1.19, 2.4, 13.41],
    ['data that doubles', { data: '3.6 TB, growth: 100 %/year' }, 2.38, 2.52, 13.41],
  ];
  for (const [name, shop, ...hours] of rows)
    it(`in hours: ${name}`, () => {
      const { durations } = sized(shop);
      assert.deepEqual(
        durations.map(({ ms }) => Number((ms.mid / hourMs).toFixed(2))),
        hours,
      );
    });
});

describe('backups', () => {
  it('are charged at the price of S3, and are part of the total @all', () => {
    const more = 'backups: { snapshots: 5 }\nprices: { node: 0 USD/h, s3: 0.02 USD/GB/month }';
    const { figures } = sized({ more });
    const values = ['backup.storage', 'backup.cost', 'total.cost'].map(
      (name) => figures.find((figure) => figure.name === name)?.value,
    );
    assert.deepEqual(values, [9e12, 180, 180]);
  });
});

describe('objectives.restore', () => {
  const rows: readonly (readonly [
    goal: string,
    Shop,
    status: string,
    headline: RegExp,
    code?: string,
    tier?: string,
  ])[] = [
    // It would be missed on five stores, but nobody restores into a cluster that has lost one.
    ['80 min', {}, 'ok', /enough/],
    // 5.4 TB ÷ (200 MB/s × 44 min) = 10.2 stores.
    ['45 min', {}, 'failed', /Add 5 TiKV.*faster restore/, 'plan/objective-missed'],
    [
      '2 h',
      { data: '3.6 TB, growth: 70 %/year' },
      'warning',
      /faster restore/,
      'plan/objective-missed',
      ' @all',
    ],
    ['90 s', {}, 'failed', /No cluster restores 1.8 TB .* at least 2 min/, 'plan/objective-missed'],
    ['1 h', { speed: '' }, 'unknown', /if each TiKV disk .* 320 MB\/s/, 'plan/objective-unknown'],
    ['4 h', { speed: '' }, 'ok', /enough/],
  ];
  for (const [goal, shop, status, headline, code, tier = ''] of rows)
    it(`is judged alike by size and check: ${goal}${tier}`, () => {
      const own = { ...shop, more: `objectives: { restore: ${goal}, headroom: 5 % }` };
      const { outcome } = sized(own);
      assert.match(outcome.headline, headline);
      assert.equal(outcome.status, status);
      const checked = check(filesOf(own));
      assert.ok(checked.ok);
      const codes = checked.result.files.flatMap(({ findings }) => findings.map((one) => one.code));
      assert.deepEqual(
        codes.filter((one) => one.startsWith('plan/')),
        code === undefined ? [] : [code],
      );
    });
});

describe('a restore onto unequal disks', () => {
  const withSmall = (disk: string) => ({
    more: `objectives: { restore: 8 h, repair: replace }
hosts: { ${[1, 2].map((at) => `10.0.1.${at}: { disks: [{ size: ${disk}, bandwidth: 250 MB/s }] }`).join(', ')} }`,
  });

  // Each of six stores gets 1.8 TB × 3 ÷ 6 = 900 GB, which takes 1.27 h.
  for (const [disk, status, tier = ''] of [
    ['600 GB', 'failed', ' @all'],
    ['890 GB', 'failed'],
    ['910 GB', 'ok'],
    ['2 TB', 'ok', ' @all'],
  ] as const)
    it(`gives each store an even share, so two disks of ${disk} are ${status}${tier}`, () => {
      const { outcome, durations } = sized(withSmall(disk));
      assert.equal(markOf({ outcome }, 'objectives.restore') ?? 'ok', status);
      const restore = durations.find(({ what }) => what === 'restore');
      assert.equal(((restore?.ms.mid ?? 0) / hourMs).toFixed(2), '1.27');
    });

  it('is met with the disks that the answer asks for', () => {
    const [, disk = ''] =
      /grow the 2 smallest TiKV disks to (.*)\.$/.exec(`${sized(withSmall('600 GB')).cure?.title}`) ?? [];
    // 900 GB ÷ 74 %.
    assert.equal(disk, '1.3 TB');
    assert.equal(sized(withSmall(disk)).outcome.status, 'ok');
  });

  it('only warns if it fits until the data has grown', () => {
    const { outcome } = sized({ ...withSmall('1 TB'), data: '3.6 TB, growth: 30 %/year' });
    assert.equal(outcome.status, 'warning');
    assert.match(outcome.headline, /^In month 12, a restore writes 1\.17 TB/);
  });

  it('is left to an order whose stores make room for it', () => {
    const { outcome, needs } = sized({ data: '20 TB', more: 'objectives: { restore: 24 h }' });
    assert.ok(needs.some(({ component, short }) => component === 'tikv' && short));
    assert.equal(markOf({ outcome }, 'objectives.restore'), undefined);
  });
});

describe('the replay of a log backup', () => {
  const withLog = (goal: string, stores = 6, backups = 'log: 7 days') => ({
    stores,
    more: `objectives: { restore: ${goal} }\nbackups: { ${backups} }\nobserved: { ingest: 4 MB/s }`,
  });

  // A mean day logs 4 MB/s × 50 % × 24 h × 0.6 = 104 GB. A store applies 30 GiB an hour, of three replicas.
  for (const [stores, backups, hours] of [
    [6, 'log: 7 days', '1.61'],
    [12, 'log: 7 days', '0.80'],
    [6, 'log: 12 h', '0.80'],
    [6, 'snapshots: 7', undefined],
  ] as const)
    it(`takes ${hours ?? 'no'} hours on ${stores} stores with ${backups}`, () => {
      const replay = sized(withLog('8 h', stores, backups)).durations.find(({ what }) => what === 'replay');
      assert.equal(replay && (replay.ms.mid / hourMs).toFixed(2), hours);
    });

  // The snapshot takes 1.27 h, and both take 2.88 h.
  for (const [goal, status, advised] of [
    ['1 h', 'failed', undefined],
    ['2 h', 'warning', '3 h'],
    ['3 h', 'ok', undefined],
  ] as const)
    it(`makes a goal of ${goal} ${status}`, () => {
      const { outcome, cure } = sized(withLog(goal));
      assert.equal(outcome.status, status);
      assert.equal(/objectives\.restore to (.*?)\./.exec(`${cure?.title}`)?.[1], advised);
    });

  // A goal of 2 h leaves 0.73 h, in which 24 h × 0.73 ÷ 1.61 = 10.9 h of log are replayed. One of 78 min leaves 0.03 h.
  for (const [goal, backups, advice] of [
    ['2 h', 'log: 7 days', /^To meet the goal, take a snapshot every 10 h/],
    ['2 h', 'log: 12 h', /^To meet the goal, take a snapshot every 10 h/],
    ['78 min', 'log: 7 days', /^Even hourly snapshots/],
  ] as const)
    it(`advises snapshots first if they can meet a goal of ${goal} with ${backups}`, () =>
      assert.match(`${sized(withLog(goal, 6, backups)).cure?.title}`, advice));
});
