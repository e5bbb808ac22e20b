import { strict as assert } from 'node:assert';
import { check, simulate, survive, why } from '#core/index';
import { storeDump, threeStores, topologyOf } from '../../../examples/state';

const stores = (state: string, capacity: string, available: string, third = state) => ({
  stores: [1, 2, 3].map((id) => ({
    store: {
      id,
      address: `10.0.${id}.1:20160`,
      version: '5.3.4',
      state_name: id === 3 ? third : state,
      labels: { zone: `z${id}` },
    },
    status: { capacity, available, used_size: '5GiB', region_count: 30 },
  })),
});
const health = [1, 2, 3].map((id) => ({
  name: `pd-${id}`,
  client_urls: [`http://10.0.${id}.1:2379`],
  health: id < 3,
}));
const alive = health.map((member) => ({ ...member, health: true }));
const fourth = { name: 'pd-4', client_urls: ['http://10.0.2.1:2381'], health: true };
const config = { schedule: { 'schedulers-v2': [{ type: 'evict-leader', args: ['1'] }] } };
const region = {
  count: 1,
  regions: [{ id: 9, peers: [1, 2, 3].map((id) => ({ id: 10 + id, store_id: id })) }],
};
const regions = (count: number) => ({
  count,
  regions: Array.from({ length: count }, (_, id) => ({ ...region.regions[0], id: 20 + id })),
});
const bundle = (group_id: string, count: number, group_index: number) => ({
  group_id,
  group_index,
  group_override: group_index > 0,
  rules: [{ group_id, id: 'default', start_key: '', end_key: '', role: 'voter', count }],
});
const bundles = [bundle('pd', 3, 0), bundle('own', 1, 20)];
type Ask = (files: Parameters<typeof why>[0]) => unknown;
const fail: Ask = (files) => simulate(files, { fail: 'zone=z1' });

const rows: readonly [string, Record<string, unknown>, Ask, RegExp][] = [
  ['stale arguments name no store', { config }, why, /scheduler-stores-unknown/],
  [
    'the scheduler names its stores',
    { config, 'evict-leader': { 'store-id-ranges': { 2: [] } } },
    why,
    /remove evict-leader-scheduler-2/,
  ],
  ['a paused scheduler', { 'paused-schedulers': ['balance-leader-scheduler'] }, why, /scheduler-paused/],
  ['a dead member is reported', { health }, check, /state.member-down/],
  ['a dead member does not vote', { health }, fail, /pd-recover/],
  [
    'a member that only the file has does not vote',
    { health: health.slice(0, 2) },
    fail,
    /PD has no majority/,
  ],
  [
    'a dead member that the file lacks counts for the majority',
    { health: [...alive, { ...fourth, health: false }] },
    fail,
    /PD has no majority/,
  ],
  [
    'a living one votes',
    { health: [...health, fourth, { ...fourth, name: 'pd-5', client_urls: ['http://10.0.3.1:2381'] }] },
    fail,
    /^(?!.*PD has no majority).*regionwise.simulate/,
  ],
  ['rules are off', { rules: '[412] "placement rules feature is disabled"' }, why, /regionwise.why/],
  ['an error is quoted', { rules: '[503] try later' }, check, /503. try later/],
  ['other files fill a disk', {}, fail, /"disk-space","before":0.7,/],
  ['no store has reported', { store: stores('Disconnected', '0B', '0B') }, fail, /No store has reported/],
  [
    'no TiKV has joined',
    { store: '"[PD:cluster:ErrNotBootstrapped]TiKV cluster not bootstrapped"' },
    why,
    /no TiKV has joined/,
  ],
  [
    'PD has no leader',
    { store: '[PD:apiutil:ErrRedirectNoLeader]redirect finds no leader' },
    survive,
    /most PD members are down/,
  ],
  ['all Regions outrank a part', { 'a-part': region, regions: regions(4) }, why, /"source":"dump","count":4/],
  ['the larger of two parts is used', { a: region, b: regions(2) }, why, /"source":"dump","count":2/],
  ['no unhealthy Region is no problem', { 'miss-peer': regions(0) }, check, /^(?!.*empty-dump)/],
  [
    'all settings outrank one section',
    { 'a-part': { 'max-replicas': 3 }, config },
    why,
    /scheduler-stores-unknown/,
  ],
  [
    'bundles outrank bare rules, which lack the order of groups',
    { 'config-placement-rule': bundles, 'config-rules': bundles.flatMap(({ rules }) => rules) },
    survive,
    /"replicas":1,/,
  ],
  [
    'a removed store is to be pruned',
    { store: stores('Up', '100GiB', '30GiB', 'Tombstone') },
    check,
    /Tombstone.*cluster prune/,
  ],
  ['the stores give the version', { region }, why, /ctl:v5.3.4/],
  ['a Region without a leader', { region }, why, /raft region -r 9/],
];

describe('replies of PD', () => {
  for (const [name, dumps, ask, expected] of rows) {
    it(name, () => {
      const files = Object.entries({ store: stores('Up', '100GiB', '30GiB'), ...dumps }).map(
        ([file, value]) => ({
          path: `state/${file}.json`,
          text: typeof value === 'string' ? value : JSON.stringify(value),
          state: true as const,
        }),
      );
      assert.match(JSON.stringify(ask([{ path: 'topology.yaml', text: topologyOf() }, ...files])), expected);
    });
  }

  it('reads the rules in the folder beside a topology', () => {
    const rules = { path: 'state/rules.json', text: JSON.stringify(bundles) };
    const dump = { path: 'state/store.json', text: storeDump(threeStores) };
    const answer = survive([{ path: 'topology.yaml', text: topologyOf() }, dump, rules]);
    assert.match(JSON.stringify(answer), /"replicas":1,.*pd-ctl output \(store, placement-rules\)/);
  });

  for (const [entry, address] of [
    ['host: "fd00::1"', '[fd00::1]:20160'],
    ['host: 10.0.1.1\n    advertise_addr: kv-1.example:20160', 'kv-1.example:20160'],
  ] as const) {
    it(`finds the store ${address} in the file`, () => {
      const text = topologyOf().replace('tikv_servers:\n  - host: 10.0.1.1', `tikv_servers:\n  - ${entry}`);
      const dump = storeDump([{ id: 1, address, zone: 'z1', state: 'Down' }, ...threeStores.slice(1)]);
      const answer = check([
        { path: 'topology.yaml', text },
        { path: 'state/store.json', text: dump },
      ]);
      assert.deepEqual(JSON.stringify(answer).match(/(?<="code":")state.[\w-]+/g), ['state/store-not-up']);
    });
  }
});
