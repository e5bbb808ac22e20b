import assert from 'node:assert/strict';
import { simulate } from '#core/index';
import { describeCluster } from '#core/model/description/describe';
import { handoverMsOf } from '#core/model/description/settings/graceful-shutdown';
import { openWorkspace } from '#core/workspace/workspace';

const topology = (version: string, more = '') => `# regionwise: version=${version}
pd_servers: [{ host: 10.0.0.9 }]
tidb_servers: [{ host: 10.0.0.9 }]
tikv_servers: [{ host: 10.0.0.1 }, { host: 10.0.0.2 }, { host: 10.0.0.3 }]
${more}
`;
const shared = (value: string) => `server_configs: { tikv: { server.graceful-shutdown-timeout: ${value} } }`;
const manifest = (tikv: string, pd = '') => `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: db }
spec:
  version: v8.5.5
  pd: { replicas: 3, baseImage: pingcap/pd, config: {}, ${pd} }
  tikv: { replicas: 3, baseImage: pingcap/tikv, ${tikv} }
`;
const longWait = `config: 'server.graceful-shutdown-timeout = "2m"'`;

describe('the handover of leaders on SIGTERM', () => {
  const rows: readonly (readonly [name: string, text: string, seconds: number | undefined])[] = [
    ['v8.5.4', topology('v8.5.4'), undefined],
    ['the default of v8.5.5', topology('v8.5.5'), 20],
    ['a longer timeout', topology('v8.5.5', shared('1m')), 60],
    ['a timeout of 0', topology('v8.5.5', shared('0s')), undefined],
    ['the default timeout of systemd', topology('v8.5.5', shared('5m')), 90],
    [
      'a longer timeout of systemd',
      topology('v8.5.5', `${shared('5m')}\nglobal: { resource_control: { timeout_stop_sec: 2min } }`),
      120,
    ],
    ['the default grace period', manifest(longWait), 30],
    ['a longer grace period', manifest(`${longWait}, terminationGracePeriodSeconds: 600`), 120],
    ['no grace period', manifest('config: {}, terminationGracePeriodSeconds: 0'), undefined],
    ['an older PD', manifest('config: {}', 'version: v8.5.4'), undefined],
  ];
  for (const [name, text, seconds] of rows)
    it(`${name} gives ${seconds} s`, () => {
      const described = describeCluster(
        openWorkspace([{ path: 'a.yaml', text }]).clusters[0] ?? assert.fail(),
        undefined,
      );
      const msOf = (role: string) =>
        handoverMsOf(described, described.nodes.find((node) => node.role === role) ?? assert.fail());
      assert.deepEqual([msOf('tikv'), msOf('pd')], [seconds && seconds * 1000, undefined]);
    });

  it('is named beside a crash, and does not shorten it', () => {
    const answer = (version: string, value: string, how: 'crash' | 'power' = 'crash') => {
      const files = [{ path: 'a.yaml', text: topology(version, shared(value)) }];
      const outcome = simulate(files, { fail: '10.0.0.1', how, untilMs: 120_000 });
      return outcome.ok ? outcome.result : assert.fail();
    };
    const [on, off] = [answer('v8.5.5', '20s'), answer('v8.5.5', '0s')];
    assert.deepEqual(on.client, off.client);
    assert.deepEqual(
      [on, off, answer('v8.5.4', '20s'), answer('v8.5.5', '20s', 'power')].map((one) =>
        /SIGTERM/.test(JSON.stringify(one)),
      ),
      [true, false, false, false],
    );
  });
});
