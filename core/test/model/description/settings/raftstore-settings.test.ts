import { strict as assert } from 'node:assert';
import { type RaftstoreSettings, raftstoreDefaults } from '#core/engines/raft/tikv/settings';
import { raftstoreOf } from '#core/model/description/settings/raftstore-settings';
import { clusterOf } from '../../../cluster-of';

const minute = 60_000;

/** A topology of three stores with these shared settings; `own` has those of single stores. */
function topology(shared: string, own: readonly string[] = [], version = ''): string {
  const stores = [0, 1, 2].map((at) => `  - host: 10.0.0.${at + 1}\n    config: { ${own[at] ?? ''} }\n`);
  return `${version}server_configs:\n  tikv: { ${shared} }\ntikv_servers:\n${stores.join('')}`;
}

describe("TiKV's Raft settings in force", () => {
  const defaults = raftstoreDefaults('v8.5.7');
  const rows: readonly (readonly [string, string, readonly string[], Partial<RaftstoreSettings>])[] = [
    ['nothing is said', '', [], {}],
    ['a duration', 'raftstore.max-peer-down-duration: 20m', [], { maxPeerDownMs: 20 * minute }],
    ['a nested key', 'raftstore: { raft-heartbeat-ticks: 3 }', [], { heartbeatTicks: 3 }],
    ['a switch', 'raftstore.hibernate-regions: false', [], { hibernateRegions: false }],
    ['a size', 'raftstore.raft-log-gc-size-limit: 1GB', [], { logGcBytesLimit: 1024 ** 3 }],
    [
      'a split size',
      'coprocessor.region-split-size: 16MB',
      [],
      { logGcBytesLimit: 12 * 1024 ** 2, logGcCountLimit: 12_288 },
    ],
    [
      'a split size beside one limit of the log',
      'coprocessor.region-split-size: 1GB, raftstore.raft-log-gc-size-limit: 1MB',
      [],
      { logGcBytesLimit: 1024 ** 2, logGcCountLimit: 786_432 },
    ],
    ['a split size that leaves no room for one entry', 'coprocessor.region-split-size: 100B', [], {}],
    [
      'a RocksDB for each Region',
      'storage.engine: partitioned-raft-kv',
      [],
      { logGcBytesLimit: 200 * 1024 ** 2, logGcCountLimit: 10_000 },
    ],
    [
      'several',
      'raftstore.raft-base-tick-interval: 500ms, raftstore.raft-store-max-leader-lease: 4s',
      [],
      { baseTickMs: 500, maxLeaderLeaseMs: 4000 },
    ],
    ['a number without its unit', 'raftstore.max-peer-down-duration: 20', [], {}],
    ['a number in quotes', 'raftstore.raft-heartbeat-ticks: "3"', [], {}],
    ['a count below zero', 'raftstore.raft-log-reserve-max-ticks: -1', [], {}],
    ['a placeholder', 'raftstore.max-peer-down-duration: <minutes>', [], {}],
    ['a lease longer than the election timeout', 'raftstore.raft-base-tick-interval: 500ms', [], {}],
    [
      'all stores say otherwise',
      'raftstore.raft-heartbeat-ticks: 3',
      Array.from({ length: 3 }, () => 'raftstore.raft-heartbeat-ticks: 4'),
      { heartbeatTicks: 4 },
    ],
    [
      'one store says otherwise',
      'raftstore.raft-heartbeat-ticks: 3',
      ['raftstore.raft-heartbeat-ticks: 4'],
      { heartbeatTicks: 3 },
    ],
  ];
  for (const [name, shared, own, differing] of rows) {
    it(name, () => {
      assert.deepEqual(raftstoreOf(clusterOf(topology(shared, own))), { ...defaults, ...differing });
    });
  }

  it('the limits of the log follow the split size only since v6.1.0', () => {
    const countIn = (version: string) =>
      raftstoreOf(
        clusterOf(
          topology('coprocessor.region-split-size: 16MB', [], `component_versions: { tikv: ${version} }\n`),
        ),
      ).logGcCountLimit;
    assert.deepEqual(['v6.0.0', 'v6.1.0'].map(countIn), [73_728, 12_288]);
  });

  it("the version is TiKV's own", () => {
    const version = 'component_versions: { tikv: v5.0.0 }\n';
    assert.deepEqual(raftstoreOf(clusterOf(topology('', [], version))), raftstoreDefaults('v5.0.0'));
  });

  it('reads the settings from a Kubernetes manifest', () => {
    const manifest = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: basic }
spec:
  version: v8.5.0
  tikv:
    replicas: 3
    requests: { storage: 100Gi }
    config: |
      [raftstore]
      raft-election-timeout-ticks = 20
`;
    assert.equal(raftstoreOf(clusterOf(manifest)).electionTicks, 20);
  });
});
