import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { failedCopyChances } from '#core/answers/judge/copies/rule-parts';
import { copiesByGroup } from '#core/answers/judge/kinds/copies-by-group';
import { survivalModels } from '#core/answers/judge/model';
import { simulate } from '#core/commands/simulate';
import { survive } from '#core/commands/survive';
import type { InputFile } from '#core/workspace/files';
import { runs } from '../../../../../tools/mocha/runs';
import { sitedCluster, sitedFiles } from '../../../model/network/sited';

const options = { language: 'en' } as const;

interface Changes {
  readonly forwards?: boolean;
  /** The statements of `policies.sql`. */
  readonly sql?: readonly string[];
  /** The number of the zone of each TiFlash. The table `a` has two replicas on them. */
  readonly tiflash?: readonly number[];
  /** The labels by which PD keeps replicas apart. */
  readonly levels?: string;
}

/** Three zones with two TiKV each. The application is in z1, 30 % of its requests write, and `a` is a quarter of the data. */
function filesWith({ forwards = false, sql, tiflash = [], levels = 'zone, host' }: Changes): InputFile[] {
  const tables = `[{ name: shop.a, size: 10 GB, tiflash: ${tiflash.length && 2} }, { name: shop.b, size: 30 GB }]`;
  const [topology, ...others] = sitedFiles({
    sites: ['z1', 'z2', 'z3'],
    plan: `workload: { zone: z1, reads: 70 %, tables: ${tables} }`,
  });
  const flash = tiflash.map(
    (zone, at) =>
      `  - { host: 10.0.${zone}.${30 + at}, learner_config: { server.labels: { zone: z${zone}, host: f${at} } } }\n`,
  );
  const text = (topology?.text ?? '')
    .replace('[zone, host]', `[${levels}]`)
    .replace('server_configs:', `server_configs:\n  tidb: { enable-forwarding: ${forwards} }`);
  return [
    { path: 'topology.yaml', text: flash.length > 0 ? `${text}tiflash_servers:\n${flash.join('')}` : text },
    ...others,
    ...(sql ? [{ path: 'policies.sql', text: sql.join('\n') }] : []),
  ];
}

function answers(changes: Changes, between: string, pdLeader?: string) {
  const files = filesWith(changes);
  const survived = survive(files, { ...options, require: 'link' });
  const fail = `link=${between}`;
  const run = simulate(files, { ...options, fail, seed: 1, untilMs: 120_000, ...(pdLeader && { pdLeader }) });
  assert.ok(survived.ok && run.ok);
  return { link: survived.result.links.find((one) => one.between === between), run: run.result };
}

const policy = (more = '') =>
  `CREATE PLACEMENT POLICY home LEADER_CONSTRAINTS="[+zone=z1]" FOLLOWER_CONSTRAINTS="[-zone=z1]" ${more};`;
const apart = policy('SURVIVAL_PREFERENCES="[zone, host]"');
const table = (name: string) => `CREATE TABLE shop.${name} (id BIGINT PRIMARY KEY) PLACEMENT POLICY=home;`;
const range = (name: string) => `ALTER RANGE ${name} PLACEMENT POLICY=home;`;

describe('the data behind the cut link z1:z3', () => {
  // Each row has the share of the requests that fail at best and at worst, with PD's leader in z1.
  const rows: readonly (readonly [string, Changes, number, number])[] = [
    ['each zone has a replica @all', { forwards: true }, 0, 0],
    // Of the 20 sets of three stores, 4 have none in z2. Half of their leaders end up in z3.
    ['no label keeps the replicas apart', { forwards: true, levels: 'host' }, 0.1, 0.37],
    // One of the 6 pairs of followers is in z3, and elects its leader there.
    [
      'nothing keeps the followers apart @all',
      { forwards: true, sql: [policy(), table('a'), table('b')] },
      1 / 6,
      1 / 6,
    ],
    ['that holds for a quarter of the data', { forwards: true, sql: [policy(), table('a')] }, 1 / 24, 1 / 24],
    [
      'the schema’s Region has such followers too',
      { forwards: true, sql: [policy(), range('global')] },
      1 / 6,
      0.3 + 0.7 / 6,
    ],
    ['only the tables are led from z1 @all', { sql: [apart, table('a'), table('b')] }, 0, 0.3],
    ['the metadata is led from z1 too', { sql: [apart, table('a'), table('b'), range('meta')] }, 0, 0],
    ['only the metadata is led from z1', { sql: [apart, range('meta')] }, 1 / 3, 1 / 3],
    ['everything is led from z1', { sql: [apart, range('global')] }, 0, 0],
  ];
  for (const [name, changes, low, high] of rows)
    it(`fails ${low.toFixed(2)} to ${high.toFixed(2)} of the requests if ${name}`, () => {
      const { link, run } = answers(changes, 'z1:z3', 'z1');
      const failing = run.cut?.failing ?? assert.fail('no cut');
      // Where rules share stores, a sample of Regions gives the shares.
      assert.ok(Math.abs(failing.low - low) + Math.abs(failing.high - high) < 0.02, JSON.stringify(failing));
      assert.equal(run.cut?.status, high > 0 ? 'failed' : 'ok');
      if (changes.forwards) assert.deepEqual([link?.status, link?.failing], [run.cut?.status, failing]);
    }).timeout(0);
});

describe('the saved Regions behind the cut link z1:z3, with forwarding', () => {
  // The stores 1 and 2 are in z1, 3 and 4 in z2, and 5 and 6 in z3.
  const dumpsOf = (regions: readonly (readonly number[])[]): InputFile[] => {
    const stores = [1, 2, 3, 4, 5, 6].map((id) => {
      const zone = Math.ceil(id / 2);
      const host = `10.0.${zone}.${12 - (id % 2)}`;
      const labels = [
        { key: 'zone', value: `z${zone}` },
        { key: 'host', value: `h${host}` },
      ];
      const count = regions.filter((ids) => ids.includes(id)).length;
      const status = { capacity: '1TiB', available: '600GiB', used_size: '400GiB', region_count: count };
      return { store: { id, address: `${host}:20160`, labels, state_name: 'Up' }, status };
    });
    const keyOf = (at: number) => (at % regions.length === 0 ? '' : `7${at}`);
    const listed = regions.map((ids, at) => {
      const peers = ids.map((store_id) => ({ id: 100 + at * 10 + store_id, store_id }));
      return { id: 50 + at, start_key: keyOf(at), end_key: keyOf(at + 1), peers, leader: peers[0] };
    });
    return [
      { path: 'state/stores.json', state: true, text: JSON.stringify({ count: stores.length, stores }) },
      {
        path: 'state/regions.json',
        state: true,
        text: JSON.stringify({ count: listed.length, regions: listed }),
      },
    ];
  };
  const rows = [
    [
      'ok',
      [
        [1, 3, 5],
        [2, 4, 6],
      ],
    ],
    [
      'failed',
      [
        [1, 3, 5],
        [2, 4, 6],
        [3, 1, 5],
        [5, 6, 2],
      ],
    ],
  ] as const;
  for (const [status, regions] of rows)
    it(`give ${status} for ${JSON.stringify(regions)}`, () => {
      const files = [...filesWith({ forwards: true }), ...dumpsOf(regions)];
      const survived = survive(files, { ...options, require: 'link' });
      const run = simulate(files, { ...options, fail: 'link=z1:z3', seed: 1, untilMs: 120_000 });
      assert.ok(survived.ok && run.ok);
      const link = survived.result.links.find(({ between }) => between === 'z1:z3');
      assert.deepEqual([link?.status, link?.failing], [status, run.result.cut?.failing]);
      assert.ok(
        Math.abs((link?.failing.low ?? 1) - (status === 'ok' ? 0 : 1 / 4)) < 0.01,
        JSON.stringify(link),
      );
    });
});

describe('TiFlash behind a cut link, with forwarding', () => {
  const rows = [
    ['the TiDB reaches none', [3, 3], 'z1:z3', 'warning'],
    ['none reaches the leaders in z2', [3, 3], 'z2:z3', 'warning'],
    ['all reach both ends', [3, 3], 'z1:z2', 'ok'],
    ['each Region has a replica that reaches both ends', [2, 3], 'z1:z3', 'ok'],
    ['some have only one beside the TiDB and one beside their leader', [1, 2, 3], 'z1:z3', 'warning'],
  ] as const;
  for (const [name, tiflash, between, status] of rows)
    it(`is ${status} if ${name}`, () => {
      const { link, run } = answers({ forwards: true, tiflash }, between);
      assert.deepEqual([link?.status, run.outcome.status], [status, status]);
      const promise = status === 'ok' ? 'serves all queries' : 'serves all queries on TiKV';
      assert.equal(run.cut?.sites.find(({ site }) => site === 'z1')?.effect, promise);
      if (status === 'warning') assert.doesNotMatch(JSON.stringify(run), /Applications work as before/);
    }).timeout(0);
});

describe('the kinds of Region by the formulas', () => {
  it('put as many copies into each group as the loss of that group takes', () => {
    const drawn = fc.record({
      sites: fc.subarray(['a/z1', 'a/z2', 'a/z3', 'b/z4', 'b/z5', 'c/z6'], { minLength: 2 }),
      replicas: fc.constantFrom(3, 4),
      groups: fc.array(fc.constantFrom('x', 'y', 'z'), { minLength: 12, maxLength: 12 }),
    });
    fc.assert(
      fc.property(drawn, ({ sites, replicas, groups }) => {
        const described = sitedCluster({ sites, pd: [`replication.max-replicas: ${replicas}`] });
        const [part = assert.fail('no rule')] = survivalModels(described).main.ruleParts;
        const kinds = [...copiesByGroup([part], (store) => groups[store] ?? '')];
        const failed = new Set([...part.members].filter((store) => groups[store] === 'x'));
        failedCopyChances(part, failed).forEach((chance, copies) => {
          const alike = kinds.filter(([kind]) => kind.split('x').length - 1 === copies);
          assert.ok(Math.abs(alike.reduce((all, [, share]) => all + share, 0) - chance) < 1e-9);
        });
      }),
      runs(300, 10),
    );
  });
});
