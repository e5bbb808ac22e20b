import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { survive, why } from '#core/index';
import { readPasted } from '#core/input/import/read';
import type { InputFile } from '#core/workspace/files';
import { zoned } from '../cluster-of';

const topology = { path: 'topology.yaml', text: zoned(3, 1) };

/** The store of a zone. `minute` is that of its last heartbeat. */
const store = (zone: number, state = 'Up', minute?: number) => ({
  store: { id: zone, address: `10.0.${zone}.1:20160`, state_name: state },
  status: {
    region_count: 90,
    leader_count: state === 'Up' ? 30 : 0,
    last_heartbeat_ts: minute && `2026-12-31T10:${minute}:00Z`,
  },
});
type Entry = ReturnType<typeof store>;
const json = (...stores: Entry[]) => JSON.stringify({ count: stores.length, stores });
const table = (...stores: Entry[]) =>
  `STORE_ID,ADDRESS,STORE_STATE_NAME,LAST_HEARTBEAT_TS\n${stores
    .map(
      ({ store, status }) =>
        `${Object.values(store)},${String(status.last_heartbeat_ts ?? 'NULL').replace(/T(.*)Z/, ' $1')}\n`,
    )
    .join('')}`;
const paste = (text: string) => ({ path: 'paste.txt', text });
const saved = (text: string, path = 'dumps/store.json') => ({ path, text, state: true }) as const;

describe('what a list of stores covers', () => {
  const sql = 'mysql> select * from information_schema.tikv_store_status';
  for (const [command, isFiltered] of [
    ['$ pd-ctl store', false],
    ['$ pd-ctl store check down', true],
    ['$ pd-ctl store --state Offline -u 10.0.0.1:2379', true],
    ['$ pd-ctl store --state Up,Offline,Tombstone', false],
    ['» label store zone z1', true],
    ['$ curl pd:2379/pd/api/v1/stores?state=1', true],
    ['$ curl "pd:2379/pd/api/v1/stores?state=0&state=1"', false],
    ['$ tiup cluster display db -N 10.0.1.1:20160', true],
    [`${sql} order by 1;`, false],
    [`${sql} WHERE store_id < 3;`, true],
    [`${sql} limit 2;`, true],
    [`${sql} limit 100;`, false],
  ] as const)
    it(`${command} lists ${isFiltered ? 'some' : 'all'} stores`, () => {
      const read = readPasted(`${command}\n${(command.startsWith(sql) ? table : json)(store(1), store(2))}`);
      assert.ok(read?.ok);
      assert.equal(
        read.result.some((part) => part.isFiltered),
        isFiltered,
      );
    });

  const all = [store(1), store(2), store(3)];
  const display =
    'Cluster type: tidb\nID            Role  Host    Ports  Status\n--            ----  ----    -----  ------\ndb1.lan:20160  tikv  db1.lan  20160  Down\nTotal nodes: 1\n';
  const rows: readonly (readonly [string, InputFile, RegExp])[] = [
    ['a whole list', paste(json(...all)), /^safe/],
    ['a filtered list', paste(`» store --state Up\n${json(store(1))}`), /^unknown.*only some stores/],
    ['a list below its count', saved(json(store(1)).replace('1', '3')), /^unknown.*only some stores/],
    ['one store that is down', saved(json(store(1, 'Down'))), /^unsafe(?!.*even if nothing else fails)/],
    ['other addresses', saved(json(store(7), store(8))), /^refused.*10.0.7.1:20160.*10.0.1.1:20160/],
    ['other addresses in SQL', paste(table(store(7), store(8))), /^refused.*paste.txt.*10.0.7.1:20160/],
    ['other addresses in display', paste(display), /^refused.*db1.lan:20160/],
    [
      'another cluster found nearby',
      { ...saved(json(store(7)), 'state/store.json'), companion: true },
      /^safe/,
    ],
    [
      'a store down in output found nearby',
      { ...saved(json(store(7), store(8, 'Down')), 'state/store.json'), companion: true },
      /^unknown.*matches no node/,
    ],
    [
      'a filtered display',
      paste(
        `$ tiup cluster display db -N 10.0.1.1:20160\n${display.replace('db1.lan:20160  tikv  db1.lan  20160  Down', '10.0.1.1:20160  tikv  10.0.1.1  20160  Up')}`,
      ),
      /^unknown.*only some stores/,
    ],
    ['a list that breaks off', paste(json(...all).slice(0, 200)), /^refused.*paste.txt/],
    ['an empty file', paste('\n'), /^refused paste.txt is empty/],
    [
      'an error instead of a list',
      paste('ssh: connection timed out\n'),
      /^refused paste.txt was not understood/,
    ],
    [
      'a plan file that cannot be read',
      { path: 'topology.plan.yaml', text: 'other: 1\n' },
      /^unknown.*topology.plan.yaml/,
    ],
    ['an unlisted store that is down', saved(json(...all, store(4, 'Down'))), /^(?:unsafe|unknown)/],
  ];
  for (const [name, file, expected] of rows)
    it(`answers --require beside ${name}`, () => {
      const answer = survive([topology, file], { require: 'store' });
      const { safety, outcome } = answer.ok ? answer.result : {};
      assert.match(
        answer.ok ? `${safety?.answer} ${safety?.sentence}` : `refused ${render(answer.problem, 'en')}`,
        expected,
      );
      assert.ok(safety?.answer === 'safe' || outcome?.status !== 'ok');
    });

  for (const [state, capacity, recovers] of [
    ['Disconnected', '0B', false],
    ['Disconnected', '1TiB', true],
    ['Down', '0B', true],
  ] as const)
    it(`${recovers ? 'offers' : 'withholds'} a recovery for two ${state} stores of ${capacity}`, () => {
      const silent = [2, 3]
        .map((zone) => store(zone, state))
        .map((one) => ({ ...one, status: { ...one.status, capacity, available: capacity } }));
      const answer = why([paste(json(store(1), ...silent))]);
      assert.ok(answer.ok);
      assert.equal(JSON.stringify(answer.result).includes('remove-failed-stores'), recovers);
    });

  it('answers about one store that is Up', () => {
    const answer = why([topology, paste(JSON.stringify(store(2)))]);
    assert.ok(answer.ok);
    assert.deepEqual([answer.result.store?.peers, answer.result.outcome.status], [90, 'unknown']);
  });

  it('reports an outage only if the dead stores still have all leaders', () => {
    const dead = all.map((one) => ({ ...one, store: { ...one.store, state_name: 'Down' } }));
    const marks = [dead, dead.slice(1)].map((stores) => {
      const answer = why([paste(json(...stores))]);
      return answer.ok && answer.result.outcome.status;
    });
    assert.deepEqual(marks, ['failed', 'warning']);
  });
});

describe('two lists of stores', () => {
  const others = (minute?: number) => [store(2, 'Up', minute), store(3, 'Up', minute)];
  const rows: readonly (readonly [string, Entry[], Entry[], string[], RegExp])[] = [
    [
      'a store came back',
      [store(1, 'Down', 10), ...others(45)],
      [store(1, 'Up', 50), ...others(50)],
      [],
      /later.*5 min/,
    ],
    [
      'a store went down',
      [store(1, 'Up', 10), ...others(10)],
      [store(1, 'Down', 10), ...others(50)],
      ['Down'],
      /later.*40 min/,
    ],
    [
      'a store left @all',
      [store(1, 'Up', 10), store(4, 'Offline', 10), ...others(10)],
      [store(1, 'Up', 50), ...others(50)],
      [],
      /later/,
    ],
    ['no heartbeats', [store(1, 'Down'), ...others()], [store(1), ...others()], ['Down'], /worse state/],
  ];
  for (const [name, one, other, states, note] of rows)
    it(`give one answer in any order and form: ${name}`, () => {
      for (const [a, b] of [
        [one, other],
        [other, one],
      ] as const)
        for (const files of [
          [paste(`${json(...a)}\n${json(...b)}`)],
          [paste(`${table(...a)}\n${table(...b)}`)],
          [topology, paste(`${table(...a)}\n${table(...b)}`)],
          [topology, saved(json(...a)), paste(json(...b))],
        ]) {
          const answer = why(files);
          assert.ok(answer.ok);
          const { notUp = [], warnings = [] } = answer.result;
          assert.deepEqual(
            notUp.flatMap(({ nodes }) => nodes.map(({ state }) => state)),
            states,
          );
          assert.match(warnings.join(), note);
        }
    });
});
