import { strict as assert } from 'node:assert';
import { change, check, simulate, survive, why } from '#core/index';
import { formatOutcome, formatShortOutcome } from '#core/model/results/outcome';
import type { InputFile } from '#core/workspace/files';
import { zoned } from '../../cluster-of';
import { size } from '../../lazy-size/library';

/** Six stores: 1 and 2 in z1, 3 and 4 in z2, 5 and 6 in z3. */
interface State {
  /** By id; the others are Up. A `dead` store is Offline, and its heartbeat is an hour old. */
  readonly stores?: Readonly<Record<number, 'Down' | 'Disconnected' | 'Offline' | 'dead' | 'Tombstone'>>;
  /** The stores of each Region, with `L` for a learner, `I` for an incoming and `D` for a demoting voter. */
  readonly regions?: readonly string[];
  /** Which Regions are dumped: all, none, or only the first. */
  readonly dumped?: 'all' | 'none' | 'first';
  readonly deadMembers?: number;
  /** The id of a store that is TiFlash's. */
  readonly tiflash?: number;
}

const balanced = ['1 3 5', '1 3 6', '1 4 5', '1 4 6', '2 3 5', '2 3 6', '2 4 5', '2 4 6'];
const roles: Readonly<Record<string, string>> = { L: 'Learner', I: 'IncomingVoter', D: 'DemotingVoter' };
const topology = { path: 'topology.yaml', text: zoned(3, 2) };

function dump(name: string, content: unknown): InputFile {
  return { path: `state/${name}.json`, text: JSON.stringify(content), state: true };
}

/** As PD prints them: every Region keeps its last leader, and has no down peer. */
function dumpsOf({
  stores = {},
  regions = balanced,
  dumped = 'all',
  deadMembers = 0,
  tiflash,
}: State): InputFile[] {
  const records = regions.map((text, at) => {
    const peers = text.split(' ').map(([store, role = ''], index) => ({
      id: 1000 + at * 10 + index,
      store_id: Number(store),
      role_name: roles[role] ?? 'Voter',
    }));
    return { id: 100 + at, start_key: `0${at}`, end_key: `0${at + 1}`, peers, leader: peers[0] };
  });
  const storeRecords = [1, 2, 3, 4, 5, 6].map((id) => {
    const [zone, host] = [Math.ceil(id / 2), 2 - (id % 2)];
    const state = stores[id] ?? 'Up';
    const weight = dumped === 'none' ? 1000 : 1;
    return {
      store: {
        id,
        address: `10.0.${zone}.${host}:${id === tiflash ? 3930 : 20160}`,
        state_name: state === 'dead' ? 'Offline' : state,
        labels: [
          ...(id === tiflash ? [{ key: 'engine', value: 'tiflash' }] : []),
          { key: 'zone', value: `z${zone}` },
          { key: 'host', value: `z${zone}h${host}` },
        ],
      },
      status: {
        capacity: '1000GiB',
        available: '900GiB',
        used_size: '100GiB',
        region_count:
          weight * records.filter(({ peers }) => peers.some((peer) => peer.store_id === id)).length,
        leader_count: weight * records.filter(({ leader }) => leader?.store_id === id).length,
        last_heartbeat_ts: `2026-03-01T0${state === 'Up' || state === 'Offline' ? 4 : 3}:00:00Z`,
      },
    };
  });
  const listed = dumped === 'first' ? records.slice(0, 1) : records;
  const health = [1, 2, 3].map((zone) => ({
    name: `pd-${zone}`,
    client_urls: [`http://10.0.${zone}.1:2379`],
    health: zone > deadMembers,
  }));
  return [
    dump('store', { count: 6, stores: storeRecords }),
    dump('health', health),
    ...(dumped === 'none' ? [] : [dump('region', { count: listed.length, regions: listed })]),
  ];
}

function resultOf<Result>(answer: { ok: true; result: Result } | { ok: false }): Result {
  assert.ok(answer.ok, JSON.stringify(answer));
  return answer.result;
}

function outageFindings(files: readonly InputFile[]) {
  return resultOf(check(files))
    .files.flatMap(({ findings }) => findings)
    .filter(({ code }) => code === 'state/offline-now');
}

const quarter = /^✕ 25 % .*offline now.* quorum/;
const twoDown: State = { stores: { 1: 'Down', 3: 'Down' } };

const rows: readonly (readonly [name: string, State, headline: RegExp | undefined])[] = [
  ['all stores up', {}, undefined],
  ['one store down', { stores: { 1: 'Down' } }, undefined],
  ['a whole zone down', { stores: { 1: 'Down', 2: 'Down' } }, undefined],
  ['stores of two zones down', twoDown, quarter],
  ['the same, not yet Down', { stores: { 1: 'Disconnected', 3: 'Disconnected' } }, quarter],
  ['one of them is scaled in and answers', { stores: { 1: 'Down', 3: 'Offline' } }, undefined],
  ['one of them is scaled in and dead', { stores: { 1: 'Down', 3: 'dead' } }, quarter],
  ['a recovery has removed both and failed', { stores: { 1: 'Tombstone', 3: 'Tombstone' } }, quarter],
  [
    'a recovery has finished',
    { stores: { 1: 'Tombstone', 3: 'Tombstone' }, regions: ['5 1L 3L', '2 4 6'] },
    undefined,
  ],
  ['the two share no Region', { ...twoDown, regions: ['1 4 5', '2 3 6'] }, undefined],
  ['a learner has no vote', { ...twoDown, regions: ['1 3 5 2L 4L', '2 4 5', '2 4 6', '1 4 6'] }, quarter],
  [
    'a joint consensus needs its old voters',
    { ...twoDown, regions: ['5 1D 2I 3', '2 4 5', '2 4 6', '1 4 6'] },
    quarter,
  ],
  ['no dump of the Regions', { ...twoDown, dumped: 'none' }, /^✕ About 25 % .*offline now/],
  [
    'the same, with one store emptied',
    { ...twoDown, dumped: 'none', regions: ['2 3 5', '2 4 6'] },
    undefined,
  ],
  ['one PD member down', { deadMembers: 1 }, undefined],
  ['two PD members down', { deadMembers: 2 }, /^✕ All data .* PD /],
];

describe('an outage that is there already', () => {
  for (const [name, state, headline] of rows) {
    it(`${name}: ${headline ? 'an alarm' : 'no alarm'}`, () => {
      const files = [topology, ...dumpsOf(state)];
      const { outcome, now, overall } = resultOf(why(files));
      assert.equal(now === undefined, headline === undefined);
      if (headline) assert.match(formatOutcome(outcome), headline);
      assert.deepEqual(
        outageFindings(files).map(({ severity, message }) => [
          severity,
          message.includes(now?.sentence ?? ''),
        ]),
        headline === undefined ? [] : [['error', true]],
      );
      const stuck = overall?.blockedBy.find(({ reason }) => reason === 'no-leader')?.regions ?? 0;
      assert.equal(stuck / (overall?.regions.count ?? 0), now?.unavailable ?? 0);
    });
  }

  for (const [name, state, first, last] of [
    ['quorums', twoDown, /start .*10\.0\.1\.1:20160,10\.0\.2\.1:20160/, /remove-failed-stores 1,3/],
    ['PD', { deadMembers: 2 }, /start .*10\.0\.1\.1:2379,10\.0\.2\.1:2379/, /pd-recover.*10\.0\.3\.1:2379/],
  ] as const) {
    it(`gives every answer one headline and one recovery: ${name}`, () => {
      const files = [topology, ...dumpsOf(state)];
      const wanted = [{ ...topology, text: zoned(3, 3) }];
      const plan = resultOf(change(files, wanted));
      const [overall, ...others] = [
        resultOf(why(files)),
        resultOf(why(files, { store: '6' })),
        resultOf(why(files, { region: '107' })),
        resultOf(survive(files)),
        resultOf(simulate(files, { fail: 'store=10.0.1.2:20160' })),
        resultOf(size(files)),
        plan,
        resultOf(change(files, [topology])),
      ];
      for (const { outcome, now, errors } of others)
        assert.deepEqual(
          [formatOutcome(outcome), now, errors],
          [formatOutcome(overall.outcome), overall.now, undefined],
        );
      assert.deepEqual([overall.verdict.ok, plan.steps, plan.refused.length], [false, [], 1]);
      const [bringBack, lastResort] = overall.next;
      assert.match(bringBack?.commands.join('\n') ?? '', first);
      assert.match(lastResort?.title ?? '', /^Only if .* never/);
      const commands = overall.next.flatMap((step) => step.commands).join('\n');
      assert.match(commands.split('scale-in')[0] ?? '', last);
    });
  }

  it('gives the lens the same share in a few words', () => {
    const { outcome } = resultOf(survive([topology, ...dumpsOf(twoDown)]));
    assert.match(formatShortOutcome(outcome), /^✕ 25 % .{0,30}$/);
  });

  it('names removed stores in the recovery, and does not start them', () => {
    const { next } = resultOf(why([topology, ...dumpsOf({ stores: { 1: 'Down', 3: 'Tombstone' } })]));
    assert.deepEqual(next[0]?.title.match(/[\d.]+:20160/g), ['10.0.1.1:20160']);
    assert.match(next[1]?.commands[0] ?? '', /remove-failed-stores 1,3/);
  });

  it('ignores the leader in the record of a Region without a quorum', () => {
    const leaders = (region: string) =>
      resultOf(why([topology, ...dumpsOf(twoDown)], { region })).region?.peers.filter(
        ({ isLeader }) => isLeader,
      ).length;
    assert.deepEqual([leaders('100'), leaders('107')], [0, 1]);
  });

  it('counts a hypothetical failure together with the stores that are down', () => {
    const files = [topology, ...dumpsOf({ stores: { 1: 'Disconnected' } })];
    const { now, verdict } = resultOf(why(files, { region: '100', fail: 'store=10.0.2.1:20160' }));
    assert.equal(now, undefined);
    assert.match(verdict.sentence, /without a quorum/);
  });

  it('detects the outage from a partial dump, and takes the share from the placement', () => {
    const { now } = resultOf(survive([topology, ...dumpsOf({ ...twoDown, dumped: 'first' })]));
    assert.deepEqual([now?.basis, now?.unavailable], ['expected', 0.25]);
  });

  it('only warns if unknown labels could prevent the outage', () => {
    const stores = [1, 2, 3, 4, 5].map(
      (n) => `  - host: 10.0.0.${n}${n < 3 ? ' # regionwise: state=Down' : ''}\n`,
    );
    const text = `# regionwise: unknown=store-labels\npd_servers:\n  - host: 10.0.1.1\ntikv_servers:\n${stores.join('')}`;
    const files = [{ path: 'topology.yaml', text }];
    const { now, outcome } = resultOf(survive(files));
    assert.equal(now?.basis, 'possible');
    assert.match(outcome.headline, /\b30 % .* may /);
    assert.deepEqual(
      outageFindings(files).map(({ severity }) => severity),
      ['warning'],
    );
  });
});

describe('a dump of the Regions without one of the rules', () => {
  it('keeps TiFlash’s learners through a simulation', () => {
    const files = [topology, ...dumpsOf({ tiflash: 6, regions: ['1 3 5 6L', '1 4 5 6L', '2 3 5', '2 4 5'] })];
    const { stores } = resultOf(simulate(files, { fail: 'store=10.0.1.1:20160' }));
    const peers = stores.flatMap(({ role, before, after }) =>
      role === 'tiflash' ? [before.peers, after.peers] : [],
    );
    assert.deepEqual(peers, [2, 2]);
  });
});
