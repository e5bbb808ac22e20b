import { strict as assert } from 'node:assert';
import type { WhyResult } from '#core/model/results/why-result';
import { Desk, topologyText } from './command';

/** Four stores of a dump, the fourth 85 % full, the third down; a Region that has lost its peer there. */
const stores = [
  [1, '10.0.1.1', 'Up', 50],
  [2, '10.0.1.2', 'Up', 50],
  [3, '10.0.1.3', 'Down', 50],
  [4, '10.0.1.4', 'Up', 15],
] as const;

const storeDump = {
  count: stores.length,
  stores: stores.map(([id, host, state, free]) => ({
    store: { id, address: `${host}:20160`, state_name: state },
    status: {
      capacity: '100GiB',
      available: `${free}GiB`,
      region_count: 300,
      leader_count: 100,
      region_size: 28_800,
    },
  })),
};

const peers = [1, 2, 3].map((store) => ({ id: 10 + store, store_id: store, role_name: 'Voter' }));
const regionDump = {
  count: 1,
  regions: [
    {
      id: 10,
      start_key: '',
      end_key: '',
      peers,
      leader: peers[0],
      down_peers: [{ down_seconds: 9000, peer: peers[2] }],
    },
  ],
};

const topology = `pd_servers: [{host: 10.0.0.1}]
tikv_servers:
${stores.map(([, host]) => `  - host: ${host}\n`).join('')}`;

describe('why on the command line', () => {
  const desk = new Desk();
  before(() => {
    desk.write({
      'topology.yaml': topology,
      'other/three.yaml': topologyText(3, 1),
      'state/store.json': JSON.stringify(storeDump),
      'state/region.json': JSON.stringify(regionDump),
    });
  });
  after(() => desk.clear());

  const why = (...args: string[]) => desk.run(['why', 'topology.yaml', '--state', 'state', ...args]);

  it('says what blocks Regions, with the figures of the filter', () => {
    const { code, out, err } = why('--all');
    assert.deepEqual([code, err], [1, '']);
    assert.match(out, /^▲ Store 10\.0\.1\.3:20160 is down.* 300 Regions\.\n/);
    assert.match(out, /\n {2}Stuck +1\n/);
    assert.match(out, /10\.0\.1\.4:20160, because\s.*low space.* 85 % of 100 GiB .* 15 GiB free/);
    assert.match(out, /balance-region: /);
    assert.match(out, /Assumptions\n {2}- .*pd-ctl output \(store, region\)/);
  });

  it('shows what was tried for a Region, and every store as a candidate', () => {
    const { code, out } = why('--region', '10', '--all');
    assert.equal(code, 1);
    assert.match(out, /10\.0\.1\.3:20160 {2}voter, down +Down/);
    assert.match(out, /\nWhat PD tries\n {2}- Replace .* down\n {4}- 10\.0\.1\.1:20160: it has a peer/);
    assert.match(out, /\nWhere .*pd\/default.*\n/);
  });

  it('puts the scores of a store beside the others', () => {
    const { out } = why('--store', '10.0.1.4:20160', '--all');
    assert.match(out, /Takes peers {4}✕ no \(it has low space/);
    assert.match(out, /→ 10\.0\.1\.4:20160 .* 85 % {2}low-space\n/);
  });

  it('lists the next steps, their commands below', () => {
    const { out } = why();
    assert.match(
      out,
      /\n\nTo do\n {2}1 {2}Bring back store 10\.0\.1\.3:20160\. Do not .*\n(?: {5}.*\n){1,2} {5}tiup cluster start <cluster-name> -N 10\.0\.1\.3:20160\n/,
    );
    assert.match(out, /\n {2}2 {2}Free .* 10\.0\.1\.4:20160/);
    assert.match(desk.run(['why', 'other/three.yaml']).out, /To do\n {2}Save the pd-ctl output/);
  });

  it('markdown: is a whole page for an incident, with the cause first and every command', () => {
    const { code, out } = why('--format', 'markdown');
    assert.equal(code, 1);
    assert.match(out, /^\*\*▲ Store 10\.0\.1\.3:20160 is down.*\*\*\n\n.*no store .* low space/);
    assert.match(
      out,
      /\| 10\.0\.1\.3:20160 \|.*\*\*Why\*\*.*are stuck.*ruled out.*\*\*To do\*\*\n\n1\. Bring back/s,
    );
    assert.match(out, /```sh\nexport CLUSTER=.*\ntiup cluster start .*\n```/);
    assert.match(out, /tiup cluster prune.*<details><summary>Assumptions/s);
    assert.doesNotMatch(out, /--all has/);
  });

  it('says that the output of pd-ctl hot is not used', () => {
    desk.write({ 'hot.json': '{"as_peer": {}, "as_leader": {}}' });
    for (const paths of [['hot.json'], ['topology.yaml', 'hot.json']]) {
      const { out, err } = desk.run(['why', ...paths]);
      assert.match(err, /`pd-ctl hot`.*not used/);
      assert.doesNotMatch(out + err, /cannot be read|Save it again/);
    }
  });

  it('answers in Chinese', () => {
    const { out } = why('--lang', 'zh-cn', '--region', '10', '--all');
    assert.match(
      out,
      /PD 找不到可按规则 pd\/default 存放新副本的 store。.*PD 不会为 Region 10 生成 operator。/s,
    );
    assert.match(out, /前提假设/);
  });

  it('json: has the documented keys', () => {
    const parse = (...args: string[]) => JSON.parse(why('--format', 'json', ...args).out) as WhyResult;
    const common = [
      'schema',
      'outcome',
      'cluster',
      'path',
      'question',
      'failed',
      'verdict',
      'statements',
      'next',
    ];
    const overall = parse();
    assert.deepEqual(Object.keys(overall), [
      ...common,
      'overall',
      'assumptions',
      'symptoms',
      'compared',
      'diskContents',
      'notUp',
      'inputFiles',
    ]);
    assert.equal(overall.schema, 'regionwise/why/1');
    assert.deepEqual(overall.overall?.regions, { source: 'dump', count: 1, well: 0, helped: 0, stuck: 1 });
    const [blocked] = overall.overall?.blockedBy ?? [];
    assert.deepEqual(
      [blocked?.reason, blocked?.regions, blocked?.rule, blocked?.store, blocked?.example],
      ['low-space', 1, 'pd/default', { id: 4, address: '10.0.1.4:20160' }, '10'],
    );
    const store = parse('--store', '4').store;
    const [refusal] = store?.takesPeers ?? [];
    assert.deepEqual([refusal?.code, refusal?.figures.lowSpaceRatio], ['low-space', 0.8]);
    assert.equal(parse('--region', '10', '--fail', 'store=10.0.1.2:20160').region?.peers[1]?.isDown, true);
  });
});
