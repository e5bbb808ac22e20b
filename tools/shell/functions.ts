/** `npm run test:shell`: printed commands and their functions run in real shells. Windows has none of them, so `npm test` leaves this out. */

import { strict as assert } from 'node:assert';
import { spawnSync } from 'node:child_process';
import type { ClusterAccess } from '#core/answers/actions/action';
import { setupLines } from '#core/answers/actions/setup';
import { rendered, type Words } from '#core/base/messages/rendered';
import { storeDump } from '../../core/test/answers/change/written';
import { allLines } from '../../core/test/answers/diagnosis/advice/lost-clusters';

const access: ClusterAccess = {
  platform: 'tiup',
  cluster: 'shop',
  version: 'v8.5.0',
  pdAddress: '10.0.0.1:2379',
};

/** The exit code and the last line of a command in each shell, with a pd-ctl that prints `reply` and exits with 0. */
function run(command: string, reply: string, own = access): string[] {
  const script = [
    'tiup() { printf "%s\\n" "$REPLY_OF_PD"; }; kubectl() { tiup; }; sleep() { :; }',
    ...rendered<Words[]>(setupLines({ commands: [command], access: own }), 'en'),
    command,
  ].join('\n');
  return ['bash', 'dash'].map((shell) => {
    const env = { PATH: process.env.PATH, REPLY_OF_PD: reply };
    // With a socket as its input, bash would read the user's .bashrc.
    const { status, stdout } = spawnSync(shell, ['-c', script], {
      env,
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    return `${status} ${stdout.trimEnd().split('\n').at(-1)}`;
  });
}

describe('the shell functions of printed commands', () => {
  for (const [reply, status] of [
    ['Success!', 0],
    ['"Update rules and groups successfully."', 0],
    ['{\n  "count": 0\n}', 0],
    ['[]', 0],
    ['Failed to set config: [400] "not updated successfully"', 1],
    ['[500] "no leader"', 1],
    ['store_id should be a number', 1],
    ['', 1],
  ] as const)
    it(`pd exits with ${status} on ${JSON.stringify(reply)}`, () => {
      const wanted = `${status} ${reply.split('\n').at(-1)}`;
      assert.deepEqual(run('pd store', reply), [wanted, wanted]);
    });

  const hosts = ['10.0.0.11', '10.0.0.1', '[fd00::1]', 'db-tikv-10.peer.svc', 'db-tikv-1.peer.svc'];
  const stores = JSON.stringify(JSON.parse(storeDump(hosts.map((host) => ({ host, labels: {} })))), null, 2);
  for (const [addresses, platform, wanted] of [
    ['10.0.0.1:20160', 'tiup', '0 2'],
    ["10.0.0.11:20160 '[fd00::1]:20160'", 'tiup', '0 1,3'],
    ['10.0.0.1:2016', 'tiup', '1 unknown'],
    ['10.0.0.1:20160 10.0.0.9:20160', 'tiup', '1 unknown'],
    ['db-tikv-1', 'kubernetes', '0 5'],
  ] as const)
    it(`store_id ${addresses} gives ${wanted}`, () => {
      const own = { ...access, platform, namespace: 'db' };
      assert.deepEqual(run(`store_id ${addresses}`, stores, own), [wanted, wanted]);
    });
});

describe('the shell functions that drain stores', () => {
  const reply = (regions: number) => {
    const store = (id: number, state_name: string, status: object) => ({
      store: { id, address: `10.0.0.${id}:20160`, status_address: `10.0.0.${id}:20180`, state_name },
      status,
    });
    const stores = [store(1, 'Up', { region_count: regions, region_weight: 0.5 }), store(11, 'Offline', {})];
    return JSON.stringify({ count: 2, stores }, null, 2);
  };
  /** Each `sleep` takes one Region away, down to `last`. The command prints how often it slept. */
  const falling = (last: number) =>
    [
      'all=$REPLY_OF_PD slept=0',
      `sleep() { slept=$((slept + 1)); REPLY_OF_PD=$(echo "$all" | sed "s/: 12,/: $((12 - slept > ${last} ? 12 - slept : ${last})),/"); }`,
      'until_drained 1 11 && echo $slept',
    ].join('\n');
  for (const [name, command, text, wanted] of [
    ['accept the weight', 'stores_have region_weight 0.5 10.0.0.1:20160', reply(7), '0 10.0.0.1:20160 0.5'],
    ['notice one lost weight', 'stores_have region_weight 0 1 11', reply(7), '1 11 0'],
    ['read an omitted weight as 0', 'stores_have region_weight 0 11', reply(7), '0 11 0'],
    ['notice an unknown store', 'stores_have region_weight 0 5', reply(7), '1 5 gone'],
    ['accept a Tombstone', "stores_have state_name 'Offline|gone' 11 5", reply(7), '0 5 gone'],
    ['notice a lost deletion', "stores_have state_name 'Offline|gone' 1", reply(7), '1 1 Up'],
    ['confirm nothing without PD', "stores_have state_name 'Offline|gone' 1", 'Failed to get store', '1 '],
    ['fail to wait without PD', 'until_drained 1', 'Failed to get store', '1 '],
    ['wait until the stores are empty', falling(0), reply(12), '0 12'],
    ['wait ten rounds after the last fall', falling(9), reply(12), '0 13'],
  ] as const)
    it(name, () => assert.deepEqual(run(command, text), [wanted, wanted]));
});

describe('the shell functions that replace Pods', () => {
  const stores = { count: 1, stores: [{ store: { address: 'db-tikv-10.peer.svc:20160' } }] };
  const leader = { name: 'db-pd-1.peer.db.svc.cluster.local' };
  const members = { members: [{ name: 'db-pd-0' }, leader, { name: 'db-pd-10.peer' }], leader };
  for (const [command, reply, wanted] of [
    ['store_gone db-tikv-1', stores, '0 '],
    ['store_gone db-tikv-10', stores, '1 '],
    ['store_gone db-tikv-1', 'no leader', '1 '],
    ['member_name db-pd-0', members, '0 db-pd-0'],
    ['member_name db-pd-1', members, `0 ${leader.name}`],
  ] as const)
    it(`${command} gives ${wanted}`, () => {
      const own = { ...access, platform: 'kubernetes', namespace: 'db' } as const;
      assert.deepEqual(run(command, JSON.stringify(reply, null, 2), own), [wanted, wanted]);
    });
});

describe('zones_even', () => {
  const nodes = ['a', 'b', 'c', '']
    .map((zone) => `n-${zone || 'x'} Ready <none> 9d v1.34.3 ${zone}`)
    .join('\n');
  // Each letter is the zone of one Pod. The Node of `x` has no zone, and `-` is Pending.
  for (const [zones, leaving, status] of [
    ['abc', '', 0],
    ['ab', '', 0],
    ['ccab', '', 0],
    ['ccab', 'kv-3', 1],
    ['abcc', 'kv-3', 0],
    ['aaabbc', '', 1],
    ['aab', 'kv-10', 1],
    ['ab-', '', 1],
    ['abx', '', 1],
    ['', '', 1],
  ] as const)
    it(`exits with ${status} for "${zones}" without "${leaving}"`, () => {
      const pods = [...zones].map(
        (zone, at) =>
          `kv-${at} 1/1 ${zone === '-' ? 'Pending 0 1d <none> <none>' : `Running 1 (2h ago) 1d 10.0.0.1 n-${zone}`} <none> <none>`,
      );
      const command = `echo '${['NAME READY', ...pods].join('\n')}' | zones_even zone 3 ${leaving} >/dev/null`;
      assert.deepEqual(run(command, nodes), [`${status} `, `${status} `]);
    });
});

describe('until_rolled', () => {
  /** A TidbCluster of generation 5, and a StatefulSet of two Pods on which the operator has noted `seen`. */
  const rows = (seen: string, updated = 2, status = 'True|Normal Normal') =>
    `5||||||${status}\n3|${seen}|3|2|${updated || ''}|2||`;
  // Each `sleep` moves on to the next reply, and the last one stays. The command prints how often it slept.
  for (const [name, replies, wanted] of [
    ['waits a minute if the patch is in force', [rows('5')], '0 6'],
    [
      'waits for the operator to begin',
      [rows('4'), rows('4'), rows('5', 0), rows('5', 1), rows('5')],
      '0 10',
    ],
    ['begins the minute anew', [rows('5'), rows('5', 2, 'False|Normal'), rows('5')], '0 8'],
    ['waits for another component', [rows('5', 2, 'True|Upgrade Normal'), rows('5')], '0 7'],
    ['fails if the operator never begins', [rows('4')], '1 60'],
    ['follows an old operator', [rows(''), rows('', 1), rows('')], '0 8'],
    ['fails if an old operator never begins', [rows('')], '1 60'],
    ['fails if kubectl fails', [rows('5'), ''], '1 1'],
  ] as const)
    it(name, () => {
      const command = [
        `slept=0; kubectl() { echo "$REPLY_OF_PD" | awk -v RS=@ -v n=$slept 'NR <= n + 1 { last = $0 } END { print last; exit last !~ /5/ }'; }`,
        'sleep() { slept=$((slept + 1)); }',
        'until_rolled tidbcluster/a statefulset/a-tikv; code=$?; echo $slept; exit $code',
      ].join('\n');
      assert.deepEqual(run(command, replies.join('@')), [wanted, wanted]);
    });
});

describe('the check that each Region keeps a majority', () => {
  /** Store 1 stops, and store 5 is down. A letter is a store's role: Voter, Learner, Incoming, Demoting, or none. */
  const roles: Record<string, string> = { V: 'Voter', L: 'Learner', I: 'IncomingVoter', D: 'DemotingVoter' };
  const region = (letters: string, pending: readonly number[], down: readonly number[]) => {
    const peer = (store_id: number) => ({
      id: 70 + store_id,
      store_id,
      role_name: roles[letters[store_id - 1] ?? ''],
    });
    return {
      id: 7,
      start_key: '',
      epoch: { version: 1 },
      peers: [1, 2, 3, 4, 5].map(peer).filter(({ role_name }) => role_name),
      leader: peer(1),
      ...(down.length > 0 && { down_peers: down.map((store) => ({ peer: peer(store), down_seconds: 700 })) }),
      ...(pending.length > 0 && { pending_peers: pending.map(peer) }),
    };
  };
  for (const [letters, pending, down, status] of [
    ['VVV', [], [], 0],
    ['VV', [], [], 1],
    ['VVL', [], [], 1],
    ['LV', [], [], 0],
    ['VVV', [1], [], 0],
    ['VVV', [2], [], 1],
    ['VVV', [], [3], 1],
    ['VVVL', [4], [4], 0],
    ['VVVV', [4], [], 1],
    ['VV--V', [], [], 1],
    ['VVVVV', [5], [5], 0],
    ['VVVVV', [2], [], 1],
    ['L-V-V', [], [], 0],
    ['VVID', [], [], 0],
    ['VVID', [3], [], 1],
    ['VVID', [4], [], 1],
    ['DVVI', [4], [], 0],
  ] as const)
    it(`exits with ${status} for ${letters}, pending on [${pending}] and down on [${down}]`, () => {
      const rows = String.raw`store_rows() { printf 'wave 1 Up 0 0\ndown 5 Down 0 0\n'; }`;
      const regions = [region('VVV', [], []), region(letters, pending, down), region('VVV', [], [])];
      // PD prints one line or indents, depending on its version.
      for (const indent of [0, 2])
        assert.deepEqual(run(`${rows}; stores_stay a`, JSON.stringify({ count: 3, regions }, null, indent)), [
          `${status} `,
          `${status} `,
        ]);
    });

  for (const reply of ['Failed to get regions: [500]', '{"count":2,"regions":[{"id":7,"start_key":""}'])
    it(`fails on the incomplete answer ${reply}`, () =>
      assert.deepEqual(run("store_rows() { echo 'wave 1 Up 0 0'; }; stores_stay a", reply), ['1 ', '1 ']));

  for (const [time, state] of [
    ['08:59:50', 'Up'],
    ['08:55:00', 'Offline'],
  ] as const)
    it(`counts an Offline store as ${state} if it last reported at ${time}, and another store at 09:00`, () => {
      const store = (id: number, state_name: string, at: string) => ({
        store: { id, address: `10.0.0.${id}:20160`, state_name },
        status: { leader_count: 3, last_heartbeat_ts: `2026-03-01T${at}.123+08:00` },
      });
      const reply = JSON.stringify(
        // The same reply serves `scheduler show`.
        { running: 'label-scheduler', stores: [store(1, 'Up', '09:00:00'), store(2, 'Offline', time)] },
        null,
        2,
      );
      const row = `0 other 2 ${state} 3 0 0 2-0-10.0.0.2:20160`;
      assert.deepEqual(run("store_rows ''", reply), [row, row]);
    });
});

describe('the commands of a recovery', () => {
  it('are valid for a shell', () => {
    const { status, stderr } = spawnSync('sh', ['-n'], { input: allLines().join('\n'), encoding: 'utf8' });
    assert.equal(status, 0, stderr);
  });
});
