import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { addDays } from '#core/base/units/day';
import { Desk } from '../command';
import { runInProcess } from '../in-process';

const today = '2027-01-05';
const hosts = (count: number, net = 0) => Array.from({ length: count }, (_, at) => `10.${net}.1.${at + 1}`);
const servers = (count: number) => `[${hosts(count).map((host) => `{ host: ${host} }`)}]`;
const topology = `pd_servers: ${servers(3).replaceAll('.1.', '.2.')}\ntidb_servers: ${servers(2).replaceAll('.1.', '.3.')}\ntikv_servers: ${servers(6)}\n`;

/** Returns the stores of `ago` days ago, which have `gib` together. A `down` store is still listed with its last size. */
function list(ago: number, gib: number, { count = 6, net = 0, replicas = 3, down = false } = {}): string {
  const up = down ? count - 1 : count;
  const stores = hosts(count, net).map((host, at) => ({
    store: { id: at + 1, address: `${host}:20160`, version: '8.5.3', state_name: at < up ? 'Up' : 'Down' },
    status: {
      capacity: '1000GiB',
      available: `${1000 - gib / up}GiB`,
      used_size: `${gib / up}GiB`,
      leader_count: at < up ? 6000 / up : 0,
      region_count: at < up ? (6000 * replicas) / up : 0,
      last_heartbeat_ts: `${addDays(today, at < up ? -ago : -ago - 2)}T09:30:00Z`,
    },
  }));
  return JSON.stringify({ count, stores }, null, 2);
}

describe('the growth from saved lists of stores', () => {
  let desk: Desk;
  beforeEach(() => {
    desk = new Desk().write({ 'a/topology.yaml': topology, 'a/state/store.json': list(0, 3000) });
  });
  afterEach(() => desk.clear());

  async function run(command: string, day = today) {
    const { out, err } = await runInProcess({
      args: command.split(' '),
      cwd: desk.folder,
      env: {},
      today: () => day,
    });
    return (err + out).replace(/\s+/g, ' ');
  }
  const keep = (lists: readonly string[]) =>
    desk.write(Object.fromEntries(lists.map((text, at) => [`a/state/history/list ${at}`, text])));
  const sixADay = / (?:6 GiB|6\.44 GB) a day .*?\d saved lists/;
  const unknown = 'The growth of the data is unknown';
  const leftOut = (reason: string) =>
    new RegExp(`list 0 does not count for the growth. ${reason}.*${sixADay.source}`);
  const month = list(30, 2820);

  // Today's stores have 3,000 GiB, so 6 GiB a day means 2,820 GiB 30 days ago.
  for (const [name, lists, expected] of [
    ['no earlier list', [], new RegExp(`${unknown}.*again in a week`)],
    ['a list of 6 days ago', [list(6, 2964)], new RegExp(`${unknown}.*less than a week`)],
    ['a list of a week ago', [list(7, 2958)], sixADay],
    ['lists out of order, and one twice', [month, list(60, 2640), list(10, 2940), month], sixADay],
    ['a store that was down', [list(30, 2820, { down: true })], sixADay],
    ['a store that was added within a month', [list(30, 2820, { count: 5 })], sixADay],
    ['a store that was added within a week', [list(7, 2950, { count: 5 })], /unknown.*Stores came or went/],
    ['shrinking data', [list(30, 3300)], /growth of 0 B a day.*shrinks by about/],
    ['a list of another cluster', [list(60, 600, { net: 9 }), month], leftOut('It has none of the stores')],
    ['a list that breaks off', [list(60, 600).slice(0, 900), month], leftOut('It is no whole output')],
    [
      'a list without heartbeats',
      [list(60, 600).replaceAll('last_h', 'h'), month],
      leftOut('It has no heartbeats'),
    ],
    [
      'a list with 5 replicas',
      [list(60, 4800, { replicas: 5 }), month],
      leftOut('The Regions had 5 replicas'),
    ],
  ] as const)
    it(`is right with ${name}`, async () => {
      keep(lists);
      assert.match(await run('size a --brief --horizon 1m'), expected);
    });

  it('is the same however the lists are given @all', async () => {
    keep([month]);
    desk.write({ 'old.json': month, 'new.json': list(0, 3000), 'b/topology.yaml': topology });
    for (const paths of [
      'b --state a/state',
      'b a/state',
      'a/state',
      'old.json new.json',
      'b new.json old.json',
    ])
      assert.match(await run(`size ${paths} --brief --horizon 1m`), sixADay, paths);
  });

  it('yields to the growth of the plan file', async () => {
    keep([month]).write({ 'a/topology.plan.yaml': 'workload: { growthOnDisk: 1 GiB/day }\n' });
    assert.doesNotMatch(
      await run('size a --brief --horizon 1m'),
      /saved lists|growth of the data is unknown/,
    );
  });

  it('gives overview a date that does not move, and none without a growth', async () => {
    desk.write({ 'a/topology.plan.yaml': 'workload: { qps: 1000 }\nobserved: { otherFiles: 0 }\n' });
    const rowOn = async (day: string) => JSON.parse(await run('overview a --format json', day)).clusters[0];
    const { enoughUntil, capacity } = await rowOn(today);
    assert.deepEqual([enoughUntil, capacity], [null, 'no-growth']);
    // Five stores hold 5,000 GiB × 79 % = 3,950 GiB. That takes (3,950 − 3,000) ÷ 6 = 158 days, until 12 June.
    keep([month]);
    for (const day of [today, '2027-03-01']) assert.match((await rowOn(day)).enoughUntil, /^2027-06-/);
  });

  it('keeps the list that an update replaces, and every earlier one', async () => {
    const [taken, later] = [`store-${today}.json`, list(-7, 3042)];
    desk.write({ 'old.json': list(0, 3000), 'new.json': later });
    await run('import old.json --output c');
    desk.write({ [`c/state/history/${taken}`]: 'notes' });
    for (const _ of [1, 2]) await run('import new.json --output c --update', '2027-01-12');
    const folder = join(desk.folder, 'c/state/history');
    assert.deepEqual(
      Object.fromEntries(
        readdirSync(folder).map((name) => [name, readFileSync(join(folder, name), 'utf8').trim()]),
      ),
      { [taken]: 'notes', [`store-${today}-2.json`]: list(0, 3000) },
    );
    assert.match(await run('size c --brief --horizon 1m', '2027-01-12'), sixADay);
  });
});
