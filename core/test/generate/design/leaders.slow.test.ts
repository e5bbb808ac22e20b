import { strict as assert } from 'node:assert';
import { check } from '#core/check/check';
import type { InputFile } from '#core/workspace/files';
import { size } from '../../lazy-size/command';
import { stated } from '../../stated';
import { edited } from '../reshape/clusters';
import { catalogue, designed } from './wishes';

const sites = 'sites: [{ zone: e, region: east }, { zone: w, region: west }, { zone: n, region: north }]';
const planOf = (zone: string, objectives: string) =>
  `workload: { data: 500 GB, qps: 20k${zone} }\nobjectives: { ${objectives} }\nnetwork: { region: 30 ms }\n${sites}\n${catalogue}`;

function sized(files: readonly InputFile[]) {
  const answer = size(files, { language: 'en' });
  assert.ok(answer.ok);
  return answer.result;
}

describe('design keeps the leaders in the zone of the application', () => {
  for (const [platform, key] of [
    ['tiup', 'zone'],
    ['kubernetes', 'topology.kubernetes.io/zone'],
  ] as const)
    it(`${platform}: the design meets a p99 that it misses otherwise${platform === 'kubernetes' ? ' @all' : ''}`, () => {
      const { result, files: own } = designed(planOf(', zone: w', 'survive: region, p99: 80 ms'), {
        platform,
        isBrief: true,
      });
      const text = (name: string) => own.find(({ path }) => path === name)?.text ?? '';
      const [leader] = JSON.parse(text('leaders.json'));
      assert.deepEqual(
        [leader.role, leader.count, leader.label_constraints],
        ['voter', 2, [{ key, op: 'in', values: ['w'] }]],
      );
      assert.match(text('leaders.sh'), /placement-rules save.*member leader_priority/s);
      // A write saves four of its five trips between regions, of 30 ms each.
      const { p99Ms, spreadP99Ms } = result.designs[0]?.leaders ?? {};
      assert.ok(Math.abs((spreadP99Ms ?? 0) - (p99Ms ?? 0) - 120) < 5, `${p99Ms} and ${spreadP99Ms}`);
      assert.ok(sized(own).needs.every(({ short }) => short === null));
      const findings = check(own, { language: 'en' }).files.flatMap((file) => file.findings);
      assert.deepEqual(
        findings.filter(({ severity }) => severity === 'error' || severity === 'warning'),
        [],
      );
    });

  it('gives two cities the rules and settings that the edit would write', () => {
    const plan = `version: v4.0.16\nworkload: { data: 100 GB, qps: 1k, zone: z1 }\nobjectives: { survive: zone }\n${catalogue}`;
    const { files } = designed(plan, { layout: 'two-cities', isBrief: true });
    const rulesIn = (all: readonly InputFile[]) => all.find(({ path }) => path === 'leaders.json')?.text;
    assert.match(
      files[0]?.text ?? '',
      /enable-placement-rules: true.*gzip.*region: west.*timeout-ticks: 50/s,
    );
    assert.equal(rulesIn(edited(files, 'layout two-cities')), rulesIn(files));
  });

  it('prints the p99 over regions where the plan names no zone', () => {
    const { result } = designed(planOf('', 'survive: region'), { isBrief: true });
    assert.match(stated(result), /p99 .*\b1\d\d ms/);
  });

  it('misses that p99 where the plan names no zone, and offers to name one @all', () => {
    const { ok, instead } = designed(planOf('', 'survive: region, p99: 80 ms')).result;
    assert.equal(ok, false);
    assert.match(instead[0] ?? '', /`workload\.zone: e`/);
  });

  it('writes no rules for a cluster in one zone', () => {
    const { result, files } = designed(planOf(', zone: w', 'survive: host'), { isBrief: true });
    assert.deepEqual(Object.keys(result.designs[0]?.nodes[0]?.byZone ?? {}), ['w']);
    assert.deepEqual(
      files.map(({ path }) => path),
      ['topology.yaml', 'topology.plan.yaml'],
    );
  });
});

describe('size puts the queries on the TiDB servers of the application’s zone', () => {
  const zones = ['a', 'b', 'c'];
  const hosts = (count: number) =>
    zones.flatMap((zone) => Array.from({ length: count }, (_, at) => `${zone}${at}`));
  const store = (host: string) =>
    `{ host: ${host}s, config: { server.labels: { zone: ${host[0]}, host: ${host} } } }`;
  const topology = `server_configs: { pd: { replication.location-labels: [zone, host] } }
pd_servers: [${hosts(1).map((host) => `{ host: ${host}s }`)}]
tidb_servers: [${hosts(2).map((host) => `{ host: ${host} }`)}]
tikv_servers: [${hosts(3).map(store)}]
`;
  const places = hosts(2).map((host) => `${host}: { labels: { zone: ${host[0]} } }`);
  const isShort = (zone: string) =>
    sized([
      { path: 'a.yaml', text: topology },
      {
        path: 'a.plan.yaml',
        text: `workload: { data: 100 GB, qps: 40k, costPerQuery: simple${zone} }\nobjectives: { survive: zone }\nhosts: { ${places} }\n`,
      },
    ]).needs.some(({ component, short }) => component === 'tidb' && short !== null);

  // Two servers carry the load and one does not. Whichever zone it is, the loss of a server there must be judged.
  for (const zone of zones) it(`one of two in ${zone} may fail`, () => assert.ok(isShort(`, zone: ${zone}`)));
  it('all six are enough without the key', () => assert.ok(!isShort('')));
});
