import { strict as assert } from 'node:assert';
import { judgingTakeDowns } from '#core/answers/maintenance/take-down';
import { lossOutcome } from '#core/answers/simulate/outcome';
import { render } from '#core/base/messages/message';
import { toEnd } from '#core/base/steps';
import { analyse } from '#core/check/analyse';
import { simulate } from '#core/commands/simulate';
import { outcomeLines } from '#core/editor/outcomes/outcome-lines';
import { describeCluster } from '#core/model/description/describe';
import { resolveFailure } from '#core/model/description/failures/failure-domain';

const zones = ['a', 'b', 'c'];
const store = (zone: string, n: number) =>
  `{ host: ${zone}${n}, config: { server.labels: { zone: ${zone}, host: ${zone}${n} } } }`;

/** Each zone has two TiKV, and PD and TiDB on its first machine. TiFlash, TiCDC and monitoring share second machines. */
const topology = (pd = 'a1 b1 c1') => `server_configs: { pd: { replication.location-labels: [zone, host] } }
pd_servers: [${pd.split(' ').map((host) => `{ host: ${host} }`)}]
tidb_servers: [{ host: a1 }, { host: b1 }, { host: c1 }]
tikv_servers: [${zones.flatMap((zone) => [store(zone, 1), store(zone, 2)])}]
tiflash_servers: [{ host: a2 }, { host: b2 }]
cdc_servers: [{ host: a2 }, { host: b2 }]
monitoring_servers: [{ host: b2 }]
`;

const manifest = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: s }
spec:
  version: v8.5.0
  topologySpreadConstraints: [{ topologyKey: topology.kubernetes.io/zone }]
  pd: { replicas: 3, config: 'replication.location-labels = ["zone", "host"]' }
  tidb: { replicas: 2 }
  tikv: { replicas: 6 }
`;

const plain = [{ path: 'topology.yaml', text: topology() }];
const pods = [
  { path: 'topology.yaml', text: manifest },
  { path: 'topology.plan.yaml', text: 'sites: [{ zone: a }, { zone: b }, { zone: c }]' },
];
const stores = zones
  .flatMap((zone) => [1, 2].map((n) => ({ zone, host: zone + n })))
  .map(({ zone, host }, at) => ({
    store: {
      id: at + 1,
      address: `${host}:20160`,
      state_name: host === 'a1' ? 'Down' : 'Up',
      labels: Object.entries({ zone, host }).map(([key, value]) => ({ key, value })),
    },
  }));
const dumped = [
  ...plain,
  { path: 'state/store.json', text: JSON.stringify({ count: 6, stores }), state: true as const },
];

function opened(files: typeof dumped, fail: string) {
  const { clusters, plans } = analyse(files, { language: 'en', withoutRules: true });
  const [cluster] = clusters;
  assert.ok(cluster);
  const described = describeCluster(cluster, plans.get(cluster));
  const found = fail === '' ? undefined : resolveFailure(described, fail);
  assert.ok(found?.ok !== false);
  return { cluster, described, domains: found?.result ?? [] };
}

function simulated(fail: string) {
  const answer = simulate(plain, { fail, how: 'crash', seed: 1, language: 'en' });
  assert.ok(answer.ok);
  return answer.result;
}

describe('“Can I take this down now?”', () => {
  const unplacedPd = [{ path: 'topology.yaml', text: topology('x y z') }];
  for (const [what, files, fail, id, expected] of [
    ['all is up', plain, '', 'c2:20160', /^ok: Yes \| No file shows another node as down/],
    ['a store of its zone is down', dumped, '', 'a2:20160', /^ok: Yes .*Already down: a1:20160/],
    [
      'a store of another zone is down',
      dumped,
      '',
      'c2:20160',
      /^failed: No\. Without it, 25.% of the Regions/,
    ],
    ['a zone is down in a simulation', plain, 'zone=a', 'c2:20160', /^failed: No.* 50.%.*simulation: a\./],
    [
      'it has the second PD',
      [{ path: 'topology.yaml', text: topology('a1 b1') }],
      '',
      'a1:2379',
      /^failed: No.*PD has no majority/,
    ],
    ['it is down already', plain, 'zone=a', 'a1:20160', /^no answer$/],
    [
      'PD may be in the zone that is down',
      unplacedPd,
      'zone=a',
      'x:2379',
      /^unknown: Cannot tell.*location of PD/,
    ],
    [
      'it has TiCDC and monitoring',
      plain,
      '',
      'b2:9090',
      /changefeeds move to a2\..*lose your metrics and alerts/,
    ],
    ['it is a Pod', pods, '', 's-tikv-3', /^ok: Yes/],
    [
      'a Pod is only assumed to share its zone',
      pods,
      'store=s-tikv-0',
      's-tikv-3',
      /^unknown: .*only if all stopped TiKV Pods are in one zone/,
    ],
  ] as const)
    it(what, () => {
      const { described, domains } = opened([...files], fail);
      const found = toEnd(judgingTakeDowns(described, domains, 'en')).get(id);
      assert.match(
        found ? [`${found.status}: ${found.answer}`, ...found.notes].join(' | ') : 'no answer',
        expected,
      );
    });
});

describe('a failure', () => {
  for (const [fail, companions, next, tier = ''] of [
    [
      'host=c2',
      [],
      'Bring back store c2:20160. If that takes long, check that the other stores have room for the replicas that PD rebuilds.',
      ' @all',
    ],
    ['host=a1,host=c1', [], 'Bring back PD on a1:2379 and c1:2379 to restore its majority.'],
    ['zone=a', ['The changefeeds move to b2.'], 'Bring back zone a.', ' @all'],
    [
      'zone=b,host=c2',
      ['You lose your metrics and alerts, because no Prometheus is left.'],
      'If the disks are intact, bring back store c2:20160 to restore the quorum.',
      ' @all',
    ],
    [
      'host=a2,host=b2',
      [
        'The changefeeds stop, because no TiCDC is left.',
        'You lose your metrics and alerts, because no Prometheus is left.',
      ],
      'If the disks are intact, bring back stores a2:20160 and b2:20160 to restore the quorum.',
    ],
  ] as const)
    it(`of ${fail} has the judge’s headline, its companions, and only what is needed first${tier}`, () => {
      const result = simulated(fail);
      const { described, domains } = opened(plain, fail);
      const early = lossOutcome(described, domains);
      assert.deepEqual(
        [early?.status, early && render(early.headline, 'en')],
        [result.outcome.status, result.outcome.headline],
      );
      assert.deepEqual(result.companions?.map(({ sentence }) => sentence) ?? [], companions);
      assert.equal(result.verdict.next[0]?.title, next);
    });

  it('marks the lines of TiCDC and monitoring', () => {
    const { instances } = opened(plain, '').cluster;
    const companions = instances.filter(({ role }) => role === 'ticdc' || role === 'monitoring');
    assert.deepEqual(
      outcomeLines(simulated('zone=b'), companions, 'en').map(({ text }) => text),
      ['↑ takes over changefeeds', '✕ down', '✕ down · no monitoring'],
    );
  });
});
