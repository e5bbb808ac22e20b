import assert from 'node:assert/strict';
import { analyse } from '#core/check/analyse';
import { change, survive } from '#core/index';
import { describeCluster } from '#core/model/description/describe';
import { domainOf } from '#core/model/description/nodes';
import { size } from '../lazy-size/library';
import { stated } from '../stated';

const zone = 'topology.kubernetes.io/zone';
const spread = `topologySpreadConstraints: [{ topologyKey: ${zone} }]`;
const named = `${spread}
  affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [
    { matchExpressions: [{ key: ${zone}, operator: In, values: [a, b, c] }] }] } } }`;

const manifest = (stores: number, scheduling = spread, level = zone) => `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: x }
spec:
  version: v8.5.2
  ${scheduling}
  pd: { replicas: 3, requests: { storage: 20Gi }, config: { replication: { location-labels: [${level}, host] } } }
  tikv: { replicas: ${stores}, requests: { storage: 500Gi }, config: {} }
  tidb: { replicas: 3, config: {} }
`;

const group = (kind: string, replicas: number, fields = '') => `apiVersion: core.pingcap.com/v1alpha1
kind: ${kind}Group
metadata: { name: x }
spec:
  cluster: { name: x }
  replicas: ${replicas}
  schedulePolicies: [{ type: EvenlySpread, evenlySpread: { topologies: [${[...'abc'].map((name) => `{ topology: { ${zone}: ${name} } }`)}] } }]
  template: { spec: { version: v8.5.2, ${fields} } }
`;
const groups = `${group('PD', 3, `config: 'replication.location-labels = ["zone"]'`)}---\n${group('TiKV', 6)}`;

const sites = 'sites: [{ zone: a }, { zone: b }, { zone: c }]\n';

/** States the zone of each store by a letter. */
const hosts = (zones: string, key = zone) =>
  `hosts:\n${[...zones].map((name, index) => `  x-tikv-${index}: { labels: { ${key}: ${name} } }\n`).join('')}`;

const filesOf = (text: string, plan: string) => [
  { path: 'x.yaml', text },
  { path: 'x.plan.yaml', text: `observed: { storeUsed: 100 GiB }\n${plan}` },
];

describe('the zones of Pods', () => {
  const rows: readonly (readonly [name: string, manifest: string, plan: string, zones: string])[] = [
    ['sites are dealt in turn', manifest(6), sites, 'abcabc'],
    ['hosts outrank sites', manifest(6), sites + hosts('aabbcc'), 'aabbcc'],
    ['hosts outrank the zones of a manifest', manifest(6, named), hosts('aabbcc'), 'aabbcc'],
    ['hosts need neither sites nor a spread', manifest(4, ''), hosts('aabb'), 'aabb'],
    ['other Pods fill the emptiest zones', manifest(6), sites + hosts('aa'), 'aabcbc'],
    ['three stated zones stand for sites', manifest(6), hosts('abbc'), 'abbcac'],
    ['two stated zones do not', manifest(4), hosts('ab'), 'ab??'],
    ['the plan may use the short name', manifest(3), hosts('cca', 'zone'), 'cca'],
    ['PD may use the short name', manifest(3, spread, 'zone'), hosts('cca'), 'cca'],
    ['groups are dealt in turn', groups, '', 'abcabc'],
    ['hosts outrank the policy of a group', groups, hosts('aabbcc'), 'aabbcc'],
  ];
  for (const [name, text, plan, zones] of rows)
    it(name, () => {
      const workspace = analyse(filesOf(text, plan), { language: 'en' });
      const [cluster] = workspace.clusters;
      assert.ok(cluster);
      const { nodes, levels } = describeCluster(cluster, workspace.plans.get(cluster));
      // PD sees the labels, and failures go by the domains.
      const stores = nodes.filter(({ role }) => role === 'tikv');
      const [level = ''] = levels;
      assert.equal(stores.map((node) => domainOf(node, level) ?? '?').join(''), zones);
      assert.equal(
        stores.map(({ labels }) => labels.find(({ key }) => key === level)?.value ?? '?').join(''),
        zones,
      );
    });

  const assumed = /zones round-robin/;

  it('says that the order is assumed only if it is', () => {
    const said = [sites, sites + hosts('aa'), hosts('aabbcc')].map((plan) => {
      const storesOnly = manifest(6, '').replace('replicas: 6,', `replicas: 6, ${spread},`);
      return [survive, size].map((answer) => assumed.test(JSON.stringify(answer(filesOf(storesOnly, plan)))));
    });
    assert.deepEqual(said, [
      [true, true],
      [true, true],
      [false, false],
    ]);
  });

  const scaleIns: readonly (readonly [
    name: string,
    today: string,
    wanted: string,
    status: string,
    isAssumed: boolean,
  ])[] = [
    ['rests on the order without stated zones @all', sites, sites, 'ok', true],
    [
      'is safe if each zone keeps Pods @all',
      sites + hosts('aabbccabc'),
      sites + hosts('aabbcc'),
      'ok',
      false,
    ],
    [
      'is not safe if it empties a zone',
      sites + hosts('aaabbbccc'),
      sites + hosts('aaabbb'),
      'warning',
      false,
    ],
    ['leaves Pods where only today’s plan has them', sites + hosts('aaabbbccc'), sites, 'warning', false],
  ];
  for (const [name, today, wanted, status, isAssumed] of scaleIns)
    it(`a scale-in ${name}`, () => {
      const answer = change(filesOf(manifest(9), today), filesOf(manifest(6), wanted));
      assert.ok(answer.ok);
      const { outcome } = answer.result;
      assert.deepEqual(
        [outcome.status, assumed.test(stated(outcome, 'assumes'))],
        [status, isAssumed],
        outcome.headline,
      );
    });
});
