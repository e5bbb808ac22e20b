import { strict as assert } from 'node:assert';
import { type InputFile, why } from '#core/index';
import { descriptionOf, file, resultOf, stores, written } from '../../commands/standings/imports';

const healthy = { pd: 'Up,Up,Up', tidb: 'Up,Up', tikv: 'Up,Up,Up,Up' };
const ports: Record<string, number> = {
  pd: 2379,
  tidb: 4000,
  tikv: 20_160,
  tiflash: 9000,
  cdc: 8300,
  grafana: 3000,
};

/** Returns `tiup cluster display` with these states of the machines 10.1.0.1, 10.1.0.2 and so on. */
function display(states: Record<string, string> = {}): InputFile {
  const instances = Object.entries({ ...healthy, ...states }).flatMap(([role, words]) =>
    words.split(',').map((status, at) => ({
      id: `10.1.0.${at + 1}:${ports[role]}`,
      role,
      ports: `${ports[role]}`,
      status,
    })),
  );
  return file('display.json', {
    cluster_meta: { cluster_name: 'shop', cluster_version: 'v8.5.0' },
    instances,
  });
}

const fourth = '10.1.0.4:20160';
const shown = (state: string) => display({ tikv: `Up,Up,Up,${state}` });
const three = [1, 2, 3].map(() => ({ regions: 30, leaders: 10 }));
const listed = (state: string) => stores([...three, { state }]);
const sizes = '"capacity":"1TiB","available":"1020GiB","region_size":2880,';
const withSizes = (list: InputFile) => ({
  ...list,
  text: String(list.text).replaceAll('"region_count"', `${sizes}$&`),
});
const single = (state: string, regions: number) =>
  file('one.txt', {
    store: { id: 41, address: fourth, state_name: state },
    status: { region_count: regions },
  });
const topology = file(
  'topology.yaml',
  `pd_servers: [{host: 10.1.0.1}]\ntikv_servers: [${[1, 2, 3, 4].map((at) => `{host: 10.1.0.${at}}`)}]\n`,
);

describe('why, with a node that is not Up', () => {
  // The input, the state, the mark, and the last command of the first step.
  const rows: [string, InputFile[], string, string, RegExp][] = [
    ['every TiDB', [display({ tidb: 'Down,Down' })], 'no-tidb', 'failed', /start .*1:4000,.*2:4000/],
    ['one TiDB', [display({ tidb: 'Up,Down' })], 'server-down', 'warning', /start .*2:4000/],
    ['TiCDC', [display({ cdc: 'Down' })], 'server-down', 'warning', /start .*:8300/],
    ['Grafana', [display({ grafana: 'Down' })], 'monitoring-down', 'warning', /start .*:3000/],
    ['one PD', [display({ pd: 'Up,Up,Down' })], 'pd-down', 'warning', /start .*3:2379/],
    ['TiFlash', [display({ tiflash: 'Down' })], 'store-down', 'warning', /start .*:9000/],
    ['Disconnected', [shown('Disconnected')], 'disconnected', 'warning', /start .*4:20160/],
    ['N/A', [shown('N/A')], 'unknown-to-pd', 'warning', /start .*4:20160/],
    ['a store that only the file has', [topology, stores(three)], 'unknown-to-pd', 'warning', /start/],
    ['N/A beside a topology', [topology, shown('N/A')], 'unknown-to-pd', 'warning', /start .*4:20160/],
    ['Tombstone beside a topology', [topology, shown('Tombstone')], 'tombstone', 'warning', /prune/],
    ['Pending Offline', [shown('Pending Offline')], 'leaving', 'warning', /pd store$/],
    ['Offline without Regions', [listed('Offline')], 'leaving-empty', 'warning', /region store 4$/],
    ['one Offline store', [topology, single('Offline', 671)], 'leaving', 'warning', /pd store$/],
    ['one emptied store', [topology, single('Down', 0)], 'down-empty', 'warning', /scale-in/],
    ['no counts at all', [stores([{}, {}, {}, { state: 'Down' }])], 'store-down', 'warning', /start/],
    ['TiUP’s Tombstone', [shown('Tombstone')], 'tombstone', 'warning', /prune/],
    ['PD’s Tombstone', [withSizes(listed('Tombstone'))], 'tombstone-record', 'ok', /remove-tombstone/],
  ];
  for (const [name, files, what, status, command] of rows)
    it(`names the state and the next step: ${name}`, () => {
      const { notUp, outcome, next } = resultOf(why(files));
      assert.deepEqual([notUp?.map((group) => group.what), outcome.status], [[what], status]);
      assert.doesNotMatch(outcome.headline, /nothing|something/i);
      assert.match(next[0]?.commands.at(-1) ?? '', command);
    });

  it('does not repair a store that PD has emptied', () => {
    assert.equal(resultOf(why([topology, single('Down', 0)])).overall?.regions.helped, 0);
  });

  it('invents no id', () => {
    const { store, notUp } = resultOf(why([shown('Pending Offline')], { store: fourth }));
    assert.equal(store?.isIdAssumed, true);
    assert.deepEqual(notUp?.[0]?.nodes, [{ address: fourth, role: 'tikv', state: 'Pending Offline' }]);
    assert.equal(why([topology, single('Down', 0)], { store: '42' }).ok, false);
  });

  it('answers a question about a store that never joined', () => {
    assert.match(resultOf(why([shown('N/A')], { store: fourth })).outcome.headline, /does not know/);
  });

  it('counts a store that is N/A only if TiUP could not ask PD, or PD lists it', () => {
    const count = (...files: InputFile[]) => descriptionOf(written(...files)).stores.length;
    assert.equal(count(shown('N/A')), 3);
    assert.equal(count(shown('N/A'), listed('Up')), 4);
    assert.equal(count(display({ pd: 'Down,Down,Down', tikv: 'N/A,N/A,N/A,N/A' })), 4);
  });
});
