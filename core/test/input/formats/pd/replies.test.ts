import { strict as assert } from 'node:assert';
import { check, simulate, why } from '#core/index';
import { topologyOf } from '#core/rules/state/example';

const stores = (state: string, capacity: string, available: string) => ({
  stores: [1, 2, 3].map((id) => ({
    store: {
      id,
      address: `10.0.${id}.1:20160`,
      version: '5.3.4',
      state_name: state,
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
const config = { schedule: { 'schedulers-v2': [{ type: 'evict-leader', args: ['1'] }] } };
const region = {
  count: 1,
  regions: [{ id: 9, peers: [1, 2, 3].map((id) => ({ id: 10 + id, store_id: id })) }],
};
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
  ['rules are off', { rules: '[412] "placement rules feature is disabled"' }, why, /regionwise.why/],
  ['an error is quoted', { rules: '[503] try later' }, check, /503. try later/],
  ['other files fill a disk', {}, fail, /"disk-space","before":0.7,/],
  ['no store has reported', { store: stores('Disconnected', '0B', '0B') }, fail, /No store has reported/],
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
});
