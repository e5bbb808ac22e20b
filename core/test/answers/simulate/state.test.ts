import { strict as assert } from 'node:assert';
import { simulate } from '#core/commands/simulate';
import type { SimulateResult } from '#core/model/results/results';

const gib = 1024 ** 3;
const hosts = [1, 2, 3, 4];

const topology = `# regionwise: version=v8.5.0
pd_servers: [{ host: 10.0.5.1 }, { host: 10.0.5.2 }, { host: 10.0.5.3 }]
tidb_servers: [{ host: 10.0.5.1 }, { host: 10.0.5.2 }]
tikv_servers: [${hosts.map((host) => `{ host: 10.0.0.${host} }`).join(', ')}]
`;

/** 30 Regions on the stores 1, 2, 3; ten each led by 1, 2 and 3. */
const thirty = Array.from(
  { length: 30 },
  (_, i) =>
    [
      [1, 2, 3],
      [2, 3, 1],
      [3, 1, 2],
    ][i % 3] ?? [],
);

interface Shown {
  readonly used?: string;
  readonly available?: string;
  readonly state?: string;
}

/** `rows`: the Regions that PD counts, a row each, the leader's store first. */
function stores(shown: readonly Shown[] = [], rows: readonly (readonly number[])[] = thirty): string {
  const items = hosts.map((host, index) => {
    const { used = '300GiB', available = '700GiB', state = 'Up' } = shown[index] ?? {};
    return {
      store: { id: host, address: `10.0.0.${host}:20160`, state_name: state },
      status: {
        capacity: '1000GiB',
        available,
        used_size: used,
        region_count: rows.filter((row) => row.includes(host)).length,
        leader_count: rows.filter(([leader]) => leader === host).length,
      },
    };
  });
  return JSON.stringify({ count: 4, stores: items });
}

/** A Region a row: its stores, the leader's first. */
function regions(rows: readonly (readonly number[])[]): string {
  const items = rows.map(([leader, ...others], id) => ({
    id: id + 1,
    peers: [leader, ...others].map((store = 0) => ({ id: 10 * (id + 1) + store, store_id: store })),
    leader: { id: 10 * (id + 1) + (leader ?? 0), store_id: leader },
    approximate_size: 96,
  }));
  return JSON.stringify({ count: items.length, regions: items });
}

function played(dumps: Readonly<Record<string, string>>, fail = 'machine=10.0.0.1'): SimulateResult {
  const state = Object.entries(dumps).map(([name, text]) => ({
    path: `state/${name}`,
    text,
    state: true as const,
  }));
  const files = [{ path: 'topology.yaml', text: topology }, ...state];
  const answer = simulate(files, { fail, seed: 1, language: 'en' });
  assert.ok(answer.ok);
  return answer.result;
}

describe('a simulation that starts from dumps', () => {
  it('starts with the peers, leaders and used bytes of the dumps', () => {
    const result = played({
      'store.json': stores([{ used: '500GiB' }, {}, {}, { used: '1GiB' }]),
      'region.json': regions(thirty),
    });
    assert.deepEqual(
      result.stores.map(({ before }) => [before.peers, before.leaders, before.usedBytes / gib]),
      [
        [30, 10, 500],
        [30, 10, 300],
        [30, 10, 300],
        [0, 0, 1],
      ],
    );
  });

  it('loses exactly the Regions that the dump has on the failed stores', () => {
    const rows = [...thirty, [1, 4, 2], [1, 4, 3]];
    const result = played(
      { 'store.json': stores([], rows), 'region.json': regions(rows) },
      'machine=10.0.0.1,machine=10.0.0.4',
    );
    assert.equal(result.unavailable[0]?.share, 12 / 32);
    assert.equal(result.unavailable.at(-1)?.share, 2 / 32);
  });

  it('puts no copy on a store that is being removed, or whose disk other files fill', () => {
    const removed = played({
      'store.json': stores([{}, {}, {}, { state: 'Offline' }]),
      'region.json': regions(thirty),
    });
    assert.deepEqual(removed.repair?.blockedBy, [{ reason: 'too-few-stores', regions: 30 }]);
    const crowded = stores([{}, {}, {}, { used: '10GiB', available: '5GiB' }]);
    const full = played({ 'store.json': crowded, 'region.json': regions(thirty) });
    assert.deepEqual(full.repair?.blockedBy, [{ reason: 'low-space', regions: 30 }]);
  });

  it('treats a store that is down in the dump as failed', () => {
    const result = played(
      { 'store.json': stores([{}, { state: 'Down' }]), 'region.json': regions(thirty) },
      'machine=10.0.0.1',
    );
    assert.equal(result.unavailable.at(-1)?.share, 1);
    assert.deepEqual([result.stores[1]?.before.state, result.stores[1]?.after.state], ['Down', 'Down']);
  });

  it('takes the Region counts from the stores if no Regions are dumped', () => {
    const result = played({ 'store.json': stores() });
    assert.deepEqual(
      result.stores.map(({ before }) => before.peers),
      [30, 30, 30, 0],
    );
    assert.deepEqual(
      result.stores.map(({ before }) => before.usedBytes / gib),
      [300, 300, 300, 300],
    );
    assert.match(result.assumptions.join('\n'), /The output of `pd-ctl region` was not given/);
  });

  it('obeys the limits in PD’s dump', () => {
    const config = (add: number) =>
      JSON.stringify({
        schedule: {
          'max-store-down-time': '1h0m0s',
          'store-limit': { 4: { 'add-peer': add, 'remove-peer': 15 } },
        },
      });
    const small = hosts.map(() => ({ used: '3GiB', available: '900GiB' }));
    const dumps = { 'store.json': stores(small), 'region.json': regions(thirty) };
    const [slow, fast] = [5, 500].map((add) => played({ ...dumps, 'config.json': config(add) }).repair);
    assert.ok((slow?.startsMs ?? 0) >= 3_600_000);
    assert.ok((slow?.endsMs ?? 0) > (fast?.endsMs ?? Number.POSITIVE_INFINITY));
  });
});

describe('a simulation with several things to repair', () => {
  it('moves the copies off a store that is being scaled in, also if no Region is dumped', () => {
    const shown = [{}, { state: 'Offline' }, {}, {}];
    const { stores: after } = played({ 'store.json': stores(shown) }, 'machine=10.0.5.1');
    assert.deepEqual(
      after.map((store) => store.after.peers),
      [30, 0, 30, 30],
    );
  });

  it('repairs the other rules although one rule has no store', () => {
    const zones = ['a', 'b', 'b', 'c', 'd'];
    const tikv = zones.map(
      (zone, at) => `{ host: 10.0.0.${at + 1}, config: { server.labels: { zone: ${zone} } } }`,
    );
    const text = `# regionwise: version=v8.5.0
server_configs: { pd: { replication.location-labels: [zone] } }
pd_servers: [{ host: 10.0.5.1 }]
tidb_servers: [{ host: 10.0.5.1 }]
tikv_servers: [${tikv.join(', ')}]
`;
    const rule = (id: string, role: string, count: number, ...values: readonly string[]) => {
      const where = { label_constraints: [{ key: 'zone', op: 'in', values }] };
      return { group_id: 'pd', id, start_key: '', end_key: '', role, count, ...where };
    };
    const rules = [rule('default', 'voter', 3, 'a', 'b', 'c'), rule('far', 'learner', 1, 'd')];
    const files = [
      { path: 'topology.yaml', text },
      {
        path: 'topology.plan.yaml',
        text: 'observed: { regions: 2000, storeUsed: 100 GB }\nhardware: { tikv: { disk: 1 TB } }\n',
      },
      { path: 'rules.json', text: JSON.stringify(rules) },
    ];
    const fail = 'machine=10.0.0.4,machine=10.0.0.5';
    const answer = simulate(files, { fail, seed: 1, language: 'en' });
    assert.ok(answer.ok);
    // Three stores are left for three voters, and none for the learner.
    assert.deepEqual(
      answer.result.stores.slice(0, 3).map(({ after }) => after.peers),
      [2000, 2000, 2000],
    );
  });
});
