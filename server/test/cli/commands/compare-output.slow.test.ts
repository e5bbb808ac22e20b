import { strict as assert } from 'node:assert';
import { chmodSync, existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { filesOf, threeZones } from '../../../../core/test/generate/reshape/clusters';
import { Desk } from '../command';

const textsOf = (tikv: number[]) => filesOf({ ...threeZones, tikv }).map(({ text }) => text);
const [topology = '', plan = ''] = textsOf([1, 1, 1]);
const [larger = ''] = textsOf([2, 2, 2]);
const measuredPlan = `${plan}observed: { storeUsed: 70 %, tikvCpu: 40 % }\n`;
const today = { 'today/topology.yaml': topology, 'today/topology.plan.yaml': plan };

const policy = (name: string, base: string) => `-- regionwise: base=${base}
CREATE PLACEMENT POLICY ${name} LEADER_CONSTRAINTS="[+zone=z1]" FOLLOWER_CONSTRAINTS="{+zone=z2: 1}";
ALTER DATABASE ${name} PLACEMENT POLICY=${name};
`;
const policies = {
  'today/shop/policies.sql': policy('shop', '../topology.yaml'),
  'today/billing/policies.sql': policy('billing', '../topology.yaml'),
};
const rules = JSON.stringify([
  { group_id: 'pd', id: 'default', start_key: '', end_key: '', role: 'voter', count: 2 },
]);
const config = JSON.stringify({
  'cluster-version': '7.5.1',
  schedule: { 'max-store-down-time': '2h0m0s' },
  replication: { 'max-replicas': 1, 'location-labels': 'zone,host', 'isolation-level': 'zone' },
});
const stores = (...states: string[]) =>
  JSON.stringify({
    count: states.length,
    stores: states.map((state, at) => ({
      store: {
        id: at + 1,
        address: `10.0.${at + 1}.1:20160`,
        version: '7.5.1',
        state_name: state,
        labels: [
          { key: 'zone', value: `z${at + 1}` },
          { key: 'host', value: `h${at + 1}-1` },
        ],
      },
      status: {
        capacity: '1000GiB',
        available: '400GiB',
        used_size: '600GiB',
        region_count: 9000,
        region_size: 1536000,
      },
    })),
  });
const manifest = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: shop }
spec:
  version: v8.5.0
  pd: { baseImage: pingcap/pd, replicas: 3, requests: { storage: 10Gi }, config: {} }
  tikv: { baseImage: pingcap/tikv, replicas: 3, storageClassName: local, requests: { storage: 2Ti }, config: {} }
  tidb: { baseImage: pingcap/tidb, replicas: 2, config: {} }
`;
/** Without a dump, room is kept for TiKV's placeholder file. So a folder is exact only if its plan keeps none. */
const noPlaceholder = { 'today/topology.plan.yaml': `${plan}formulas: { placeholder_share: 0 }\n` };
const addTidb = ['--edit', 'add 1 tidb'];
const addTikv = ['--edit', 'add 3 tikv'];

/** A title, the files besides today's two, the arguments after `compare today`, and what some written files must have. */
type Row = readonly [string, Record<string, string>, string[], Record<string, RegExp>];

const rows: readonly Row[] = [
  [
    'policies in subfolders',
    policies,
    addTidb,
    { 'shop/policies.sql': /shop/, 'billing/policies.sql': /billing/ },
  ],
  ['dumped rules @all', { 'today/state/rules.json': rules }, addTidb, { 'state/rules.json': /voter/ }],
  [
    'settings of two folders',
    {
      '.regionwise.yaml':
        'clusterVersion: v7.1.0\nignore:\n  - { code: tiup/*, path: today/topology.yaml }\n  - { code: pd/*, path: other }\n',
      'today/.regionwise.yaml': 'clusterVersion: v7.5.0\n',
      'today/topology.yaml': `${topology}colour: red\n`,
    },
    addTidb,
    { '.regionwise.yaml': /^clusterVersion: v7.5.0\nignore:\n.*tiup\/\*, path: "topology.yaml"/ },
  ],
  [
    'settings with a comment @all',
    { 'today/.regionwise.yml': '# Ours\nfailOn: never\n' },
    addTidb,
    { '.regionwise.yml': /^# Ours/ },
  ],
  [
    'the flags for the version and the name @all',
    { 'today/topology.yaml': `# regionwise: version=v8.1.0\n${topology}` },
    [...addTidb, '--cluster-version', 'v6.5.0', '--cluster-name', 'shop'],
    { 'topology.yaml': /^# regionwise: name=shop\n# regionwise: version=v6.5.0\nglobal/ },
  ],
  [
    'the dumps of --state @all',
    { 'dumps/a.json': rules, 'dumps/b.json': config },
    [...addTidb, '--state', 'dumps'],
    { 'state/config.json': /2h0m0s/ },
  ],
  [
    'a dumped setting that the edit changes @all',
    { 'today/state/config.json': config },
    ['--edit', 'replicas 2'],
    { 'state/config.json': /^(?!.*max-replicas).*2h0m0s/s },
  ],
  [
    'stores whose copies stay @all',
    { 'today/state/store.json': stores('Up', 'Up', 'Down') },
    addTidb,
    { 'state/store.json': /Down/ },
  ],
  [
    'a store that is down while copies move',
    { 'today/state/store.json': stores('Up', 'Up', 'Down'), ...noPlaceholder },
    addTikv,
    { 'topology.yaml': /version=v7.5.1.*10.0.3.1 # regionwise: state=Down/s },
  ],
  [
    'a second topology and today’s dump',
    {
      'today/state/store.json': stores('Up', 'Up', 'Up'),
      ...noPlaceholder,
      'more.yaml': larger,
    },
    ['more.yaml'],
    { 'topology.plan.yaml': /tikv: 3.*storeUsed: 600 GiB.*otherFiles: 0/s },
  ],
  ...[340, 390].map(
    (freeGib): Row => [
      `${400 - freeGib} GiB of other files in today’s dump${freeGib === 340 ? ' @all' : ''}`,
      { 'today/state/store.json': stores('Up', 'Up', 'Up').replaceAll('400GiB', `${freeGib}GiB`) },
      addTikv,
      { 'topology.plan.yaml': new RegExp(`otherFiles: ${400 - freeGib} GiB`) },
    ],
  ),
  [
    'a second topology with a base and its own policy @all',
    {
      'next/more.yaml': `# regionwise: base=../today/topology.yaml\n${larger}`,
      'next/own.sql': policy('own', 'more.yaml'),
    },
    ['next'],
    { 'topology.yaml': /^global/, 'own.sql': /base=topology.yaml/ },
  ],
  [
    'a policy above its topology @all',
    { 'next/tiup/more.yaml': larger, 'next/own.sql': policy('own', 'tiup/more.yaml') },
    ['next'],
    { 'own.sql': /base=tiup\/topology.yaml/ },
  ],
  [
    'a second plan and today’s measurements',
    {
      'today/topology.plan.yaml': measuredPlan,
      'more.yaml': larger,
      'more.plan.yaml': plan.replace(/workload.*/, 'workload: { growth: 50 % }').replace('2 TB', '3 TB'),
    },
    ['more.yaml'],
    { 'topology.plan.yaml': /qps: 5000.*storeUsed: 1400 GB.*tikv: 3/s },
  ],
  [
    'a size on disk in place of a measurement @all',
    { 'today/topology.plan.yaml': measuredPlan },
    ['--edit', 'set workload.sizeOnDisk=1TB'],
    { 'topology.plan.yaml': /^(?!.*storeUsed)/s },
  ],
  [
    'a scale-out file @all',
    {
      ...policies,
      'today/state/config.json': config,
      'next/scale-out.yaml': 'tidb_servers:\n  - host: 10.0.1.119\n',
    },
    ['next/scale-out.yaml'],
    { 'scale-out.yaml': /119/, 'topology.yaml': /pd_servers/, 'shop/policies.sql': /shop/ },
  ],
  [
    'a manifest and its StorageClass',
    {
      'today/topology.yaml': manifest,
      'today/topology.plan.yaml': 'workload: { data: 500 GB }\n',
      'today/class.yaml':
        'apiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: { name: local }\nprovisioner: kubernetes.io/no-provisioner\n',
    },
    addTidb,
    { 'class.yaml': /no-provisioner/ },
  ],
];

describe('compare --output', () => {
  let desk: Desk;
  const at = (path: string) => join(desk.folder, path);
  const write = (...args: string[]) => desk.run(['compare', 'today', ...args, '--output', 'wanted']);
  beforeEach(() => {
    desk = new Desk().write(today);
  });
  afterEach(() => desk.clear());

  /** Returns the last column of a table. Measurements are written with few digits, so its numbers are rounded. */
  const lastColumn = ({ out, err }: { out: string; err: string }) => {
    const rounded = (_: string, value: unknown) => (typeof value === 'number' ? value.toPrecision(2) : value);
    const { name, edits, notes, details, warnings, change, added, removed, gains, drawbacks, ...figures } =
      JSON.parse(out || assert.fail(err), rounded).options.at(-1);
    return figures;
  };

  for (const [title, files, args, written] of rows)
    it(`writes a folder that gives the table’s answers, with ${title}`, () => {
      desk.write(files);
      const table = write(...args, '--format', 'json');
      const shown = lastColumn(table);
      for (const [path, pattern] of Object.entries(written))
        assert.match(readFileSync(at(`wanted/${path}`), 'utf8'), pattern);
      const again = desk.run(['compare', 'wanted', '--format', 'json']);
      // Two close days can round to different digits, so they are compared as numbers. From `testDay`, both are in one month.
      const [shownDays, days] = [table, again].map(({ out }) => JSON.parse(out).options.at(-1).daysLeft);
      // The data that fits may differ by 0.5 %, which takes 365 × ln 1.005 ÷ ln 1.5 = 4.5 days to grow at 50 % a year.
      assert.ok(days === shownDays || Math.abs(days - shownDays) < 4.5, `${days} and ${shownDays} days`);
      assert.deepEqual({ ...lastColumn(again), daysLeft: 0 }, { ...shown, daysLeft: 0 });
      assert.doesNotMatch(table.err, /may differ/);
    });

  const options = {
    'its own plan file': { 'more.yaml': larger, 'more.plan.yaml': `${plan}prices: { node: 99 USD/month }\n` },
    'no plan file': { 'more.yaml': larger },
    'other machines @all': { 'more.yaml': larger.replaceAll('host: 10.', 'host: 11.') },
  };
  for (const [what, files] of Object.entries(options))
    it(`shows and writes the values of --set for an option with ${what}`, () => {
      desk.write(files);
      const table = write('more.yaml', '--set', 'prices.node=10 USD/month', '--format', 'json');
      // There are 6 TiKV, 3 PD, 3 TiDB and one machine for monitoring.
      assert.equal(Number(lastColumn(table).costPerMonth), 130);
      assert.match(readFileSync(at('wanted/topology.plan.yaml'), 'utf8'), /node: 10 USD/);
    });

  it('keeps the modes, and recommends the folder if policies are below it', () => {
    desk.write(policies);
    const modes = { 'topology.yaml': 0o600, 'topology.plan.yaml': 0o664, 'shop/policies.sql': 0o640 };
    for (const [path, mode] of Object.entries(modes)) chmodSync(at(`today/${path}`), mode);
    assert.match(write(...addTidb).out, /regionwise change today wanted$/m);
    for (const [path, mode] of Object.entries(modes))
      assert.equal(statSync(at(`wanted/${path}`)).mode & 0o777, mode);
  });

  it('says so if only a dump has one of the stores', () => {
    desk.write({ 'today/state/store.json': stores('Up', 'Up', 'Up', 'Up'), ...noPlaceholder });
    assert.match(write(...addTikv).err, /may differ/);
  });

  it('leaves nothing if the page or one file cannot be written', () => {
    desk.write(policies);
    assert.equal(write(...addTidb, '--html', 'today/topology.yaml/page.html').code, 2);
    assert.equal(existsSync(at('wanted')), false);
    desk.write({ 'wanted/shop/policies.sql': '' });
    assert.equal(write(...addTidb, '--html', 'page.html').code, 2);
    assert.deepEqual(readdirSync(at('wanted')), ['shop']);
    assert.equal(existsSync(at('page.html')), false);
  });
});
