import { strict as assert } from 'node:assert';
import { change, check, type InputFile, simulate, size, why } from '#core/index';
import { splitByKeysNote } from '#core/model/capacity/many-regions';
import { descriptionOf, file, inState, resultOf } from '../../commands/standings/imports';

const hostsOf = (count: number) => Array.from({ length: count }, (_, at) => `{ host: 10.0.1.${at + 1} }`);

const topology = (stores: readonly string[], settings = '') =>
  file(
    'topology.yaml',
    `server_configs: { tikv: { ${settings} } }
pd_servers: [{ host: 10.0.0.1 }, { host: 10.0.0.2 }, { host: 10.0.0.3 }]
tidb_servers: [{ host: 10.0.0.4 }, { host: 10.0.0.5 }]
tikv_servers: [${stores}]`,
  );

const plan = (workload = '') =>
  file(
    'topology.plan.yaml',
    `version: v8.5.1\nhardware: { default: { cpu: 16, memory: 32 GiB } }\nworkload: { ${workload} }`,
  );

const usual = {
  ...{ capacity: '1TiB', available: '600GiB', used_size: '400GiB', uptime: '900h0m0s' },
  ...{ leader_count: 1000, region_count: 3000, region_size: 900_000 },
  last_heartbeat_ts: '2026-03-02T10:00:00Z',
};

/** Returns the saved list of `count` stores, of which the first `oddCount` have `odd` and `state`. */
function listed(count: number, oddCount: number, odd: object, state = 'Up'): InputFile {
  const stores = Array.from({ length: count }, (_, at) => ({
    store: {
      id: at + 1,
      address: `10.0.1.${at + 1}:20160`,
      version: '8.5.1',
      state_name: at < oddCount ? state : 'Up',
    },
    status: { ...usual, ...(at < oddCount && odd) },
  }));
  return inState(file('store.json', { count, stores }));
}

describe('an Offline store', () => {
  const successor = '{ host: 10.0.1.1, port: 20161, status_port: 20181 }';
  const [old = '', ...others] = hostsOf(4);
  for (const [heartbeat, isGone] of [
    ['2026-03-01T10:00:00Z', true],
    ['2026-03-02T09:59:55Z', false],
  ] as const) {
    const state = listed(4, 1, { last_heartbeat_ts: heartbeat }, 'Offline');
    const changedTo = (...stores: string[]) =>
      JSON.stringify(
        resultOf(
          change(
            [topology([old, ...others]), plan(), state],
            [{ ...topology([...stores, ...others]), path: 'new/topology.yaml' }],
          ),
        ),
      );
    // Two TiKV with default settings need more than 32 GiB.
    it(isGone ? 'without heartbeats takes no memory' : 'with heartbeats takes its memory', () => {
      const findings = JSON.stringify(check([topology([old, successor, ...others]), plan(), state]));
      for (const said of [changedTo(successor), changedTo(old, successor), findings])
        assert.equal(/block caches|of memory/.test(said), !isGone);
    });
    it(`is ${isGone ? '' : 'not '}told to use another port`, () =>
      assert.equal(/stays taken.*another `port`/.test(changedTo(old)), isGone));
  }
});

// PD evicts only a single slow store. Source: tikv/pd, evict_slow_store.go.
describe('slow stores', () => {
  for (const count of [1, 2, 3])
    it(`${count === 1 ? 'lose' : 'keep'} their leaders if there are ${count}`, () => {
      const { verdict, next } = resultOf(why([listed(9, count, { slow_score: 100 })]));
      assert.equal(/keep their leaders/.test(verdict.sentence), count > 1);
      assert.match(next[0]?.title ?? '', count > 1 ? /^Evict/ : /slow_score/);
    });
});

describe('stores that are low on space', () => {
  for (const [lowCount, regions] of [
    [3, 3000],
    [3, 2400],
    [4, 2400],
  ] as const)
    it(`promise no room if ${lowCount} of 4 are, with ${regions} Regions each`, () => {
      const { verdict } = resultOf(
        why([listed(4, lowCount, { available: '150GiB', region_count: regions })]),
      );
      assert.doesNotMatch(verdict.sentence, /can place every|No placement rule/);
    });
});

describe('many Regions on a store', () => {
  for (const regions of [3000, 60_000, 240_000])
    it(`are named by simulate as by size, for ${regions}`, () => {
      const files = [
        topology(hostsOf(3)),
        plan(),
        listed(3, 3, { region_count: regions, leader_count: regions / 3 }),
      ];
      const [sized, simulated] = [size(files), simulate(files, { fail: '10.0.1.1:20160' })].map(
        (answer) => JSON.stringify(answer).match(/holds [\d,]+ Regions: above[^"]*/)?.[0],
      );
      assert.equal(sized !== undefined, regions > 50_000);
      assert.equal(simulated, sized);
    });
});

describe('the limit of keys in a Region', () => {
  // The limit is 3 million keys or 2 GiB.
  for (const [rowBytes, splitsAt] of [
    [100, '300 MB'],
    [200, '600 MB'],
    [1000, undefined],
  ] as const)
    it(`splits rows of ${rowBytes} B at ${splitsAt ?? 'the full size'}`, () => {
      const settings = 'coprocessor.region-split-size: 2GB, coprocessor.region-split-keys: 3000000';
      const tables = `tables: [{ name: t, rows: 2000000000, row: ${rowBytes} B, indexes: 0 }]`;
      const described = descriptionOf([topology(hostsOf(3), settings), plan(tables)]);
      assert.equal(splitByKeysNote(described)?.args.bytes, splitsAt);
    });
});

describe('a Pod that is Pending', () => {
  for (const [storageClass, status, first] of [
    ['gp3', 'Pending', /^Find the zone/],
    ['local-storage', 'Pending', /^Find the Node/],
    ['gp3', 'CrashLoopBackOff', /^Bring back/],
    ['custom', 'Pending', /^Bring back/],
  ] as const)
    it(`starts with ${first} for ${status} on ${storageClass}`, () => {
      const set = `{ replicas: 3, storageClassName: ${storageClass}, requests: { storage: 100Gi }, config: {} }`;
      const manifest = `apiVersion: pingcap.com/v1alpha1\nkind: TidbCluster\nmetadata: { name: db }\nspec: { version: v8.5.1, pd: ${set}, tikv: ${set}, tidb: { replicas: 3, config: {} } }`;
      const rows = ['pd', 'tikv', 'tidb']
        .flatMap((role) => [0, 1, 2].map((at) => `db-${role}-${at}`))
        .map((pod) => `${pod}   ${pod === 'db-tikv-2' ? `0/1   ${status}` : '1/1   Running'}   0   3d`);
      const pods = ['NAME   READY   STATUS   RESTARTS   AGE', ...rows].join('\n');
      const { next } = resultOf(why([file('db.yaml', manifest), file('pods.txt', pods)]));
      assert.match(next[0]?.title ?? '', first);
    });
});
