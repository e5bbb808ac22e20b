import { strict as assert } from 'node:assert';
import { check } from '#core/index';
import { eachFix } from '../check/harm';
import { exampleTopology, serverAt, withConfig } from '../examples/topology';

type Files = { path: string; text: string }[];

/** Three TiKV with shared settings, by default on 8 cores and 32 GiB. */
function tiup(version: string, settings: string, hardware = 'cpu: 8, memory: 32 GiB'): Files {
  const topology = { path: 'a.yaml', text: exampleTopology({ version, tikvConfig: settings.split('; ') }) };
  return hardware === ''
    ? [topology]
    : [topology, { path: 'a.plan.yaml', text: `hardware: { tikv: { ${hardware} } }\n` }];
}

function manifest(resources: string, toml: string): Files {
  const text = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: a }
spec:
  version: v8.5.0
  tikv:
    replicas: 3
    ${resources}
    config: |
      ${toml}
`;
  return [{ path: 'a.yaml', text }];
}

/** The findings on settings, a line each. */
function found(files: Files): string {
  const answer = check(files);
  assert.ok(answer.ok);
  return answer.result.files
    .flatMap(({ findings }) => findings)
    .filter(({ code }) => /^(?:config\/(?!deprecated)|resources\/usage-limit|internal\/)/.test(code))
    .map(({ severity, code, message }) => `${severity} ${code} ${message}`)
    .join('\n');
}

const starts = /^$/;
const refused = /^error [^\n]*$/;
const partitioned = 'storage.engine: partitioned-raft-kv';
const inMemory = 'in-memory-engine.enable: true';

describe('TiKV’s validation', () => {
  const rows: readonly (readonly [version: string, settings: string, expected: RegExp])[] = [
    // Regions: defaults and derived limits, by version.
    [
      'v8.4.0',
      'coprocessor.region-max-size: 192MiB',
      /\(192MiB\) must be at least .*split-size \(256 MiB by default\)/,
    ],
    ['v8.3.0', 'coprocessor.region-max-size: 192MiB', starts],
    ['v8.5.0', 'raftstore.region-max-size: 192MiB', refused],
    ['v8.5.0', 'raftstore.region-max-size: 192MiB; raftstore.region-split-size: 128MiB', starts],
    ['v6.0.0', 'coprocessor.region-split-size: 200MiB', /region-max-size \(144 MiB by default\)/],
    ['v6.1.0', 'coprocessor.region-split-size: 200MiB', starts],
    [
      'v7.5.0',
      'coprocessor.region-split-size: 200MiB; coprocessor.region-max-keys: 1500000',
      /2,000,000 by default: 10,000 for each MiB/,
    ],
    ['v8.5.0', `${partitioned}; coprocessor.region-max-size: 1GiB`, /10 GiB by default/],
    ['v7.1.0', 'coprocessor.region-split-size: 64MiB; coprocessor.enable-region-bucket: true', refused],
    ['v7.5.0', 'coprocessor.region-split-size: 64MiB; coprocessor.enable-region-bucket: true', starts],
    ['v8.5.0', 'coprocessor.region-bucket-merge-size-ratio: 0.7', starts],
    // Raft. One line that breaks several checks has one finding, the first of TiKV.
    [
      'v8.5.0',
      'raftstore.raft-base-tick-interval: 1m',
      /^[^\n]*at most server.grpc-keepalive-time \(10 s by default\)[^\n]*$/,
    ],
    ['v8.5.0', 'raftstore.raft-heartbeat-ticks: 0', /^error config\/out-of-range[^\n]*$/],
    ['v8.5.0', 'raftstore.raft-max-election-timeout-ticks: 10', refused],
    ['v8.5.0', 'raftstore.raft-max-election-timeout-ticks: 0', starts],
    ['v8.5.3', 'raftstore.region-compact-tombstones-percent: 0', refused],
    ['v8.5.4', 'raftstore.region-compact-tombstones-percent: 0', starts],
    // Pools and the cores.
    ['v8.5.0', 'storage.scheduler-worker-pool-size: 9', /^error config\/out-of-range.*max\(4, 8 cores\) = 8/],
    ['v8.5.0', 'storage.scheduler-worker-pool-size: 8', starts],
    ['v5.4.0', 'storage.scheduler-worker-pool-size: 9', starts],
    ['v8.5.0', 'raftstore.store-pool-size: 81', refused],
    ['v8.5.0', 'readpool.unified.min-thread-count: 7', /max-thread-count \(6 by default/],
    ['v8.5.0', 'readpool.coprocessor.low-concurrency: 0', refused],
    [
      'v8.5.0',
      'readpool.coprocessor.low-concurrency: 0; readpool.coprocessor.use-unified-pool: true',
      starts,
    ],
    ['v7.1.0', 'rocksdb.max-background-jobs: 0', refused],
    ['v7.5.0', 'rocksdb.max-background-jobs: 0', starts],
    ['v6.5.0', 'rocksdb.max-sub-compactions: 8', /max-background-jobs \(7 by default/],
    ['v7.5.0', 'rocksdb.max-sub-compactions: 8', starts],
    // Memory without a limit.
    [
      'v8.5.0',
      'rocksdb.write-buffer-limit: 10GiB',
      /^error resources\/usage-limit .*\(24 GiB by default\).*14.4 GiB/,
    ],
    ['v8.5.0', 'rocksdb.write-buffer-limit: 9GiB', starts],
    [
      'v8.5.0',
      ['default', 'write', 'lock'].map((cf) => `rocksdb.${cf}cf.block-cache-size: 11GiB`).join('; '),
      /33 GiB/,
    ],
    // Engines.
    ['v8.5.0', `${partitioned}; rocksdb.wal-dir: /wal`, refused],
    ['v8.5.0', `${partitioned}; raft-engine.purge-threshold: 32MiB`, starts],
    ['v8.5.0', 'raft-engine.purge-threshold: 32MiB', /target-file-size \(128 MiB by default\)/],
    ['v8.5.0', 'raft-engine.format-version: 1', refused],
    ['v8.5.0', 'raft-engine.dir: /raft; raftstore.raftdb-path: /raft/', refused],
    ['v7.6.0', 'rocksdb.writecf.titan.min-blob-size: 1KiB', refused],
    ['v7.5.0', 'rocksdb.writecf.titan.min-blob-size: 1KiB', starts],
    ['v7.1.4', 'rocksdb.titan.enabled: true; storage.enable-ttl: true', refused],
    ['v7.5.0', 'rocksdb.titan.enabled: true; storage.enable-ttl: true', starts],
    ['v8.5.0', 'storage.io-rate-limit.mode: all-io', refused],
    ['v8.5.0', `${inMemory}; in-memory-engine.evict-threshold: 3GiB`, /capacity \(2.88 GiB by default/],
    ['v8.5.0', `${inMemory}; in-memory-engine.gc-run-interval: 1s`, refused],
    ['v8.5.0', 'in-memory-engine.gc-run-interval: 1s', starts],
    // What cannot be read.
    ['v8.5.0', 'server.snap-max-write-bytes-per-sec: 1MiB; server.snap-io-max-bytes-per-sec: 1MiB', refused],
    ['v8.5.0', 'rocksdb.lockcf.compression-per-level: [lz4, zstd]', /^error config\/wrong-type/],
    [
      'v8.5.0',
      'rocksdb.lockcf.compression-per-level: [none, no, lz4, LZ4, lz4, zstd, zstd]',
      /^error config\/not-in-enum/,
    ],
    ['v8.5.0', 'raftstore.periodic-full-compact-start-times: ["3am"]', refused],
    ['v8.5.0', 'backup.batch-size: -1', refused],
    ['v8.5.0', 'rocksdb.max-open-files: -1', starts],
    ['v8.5.0', 'security.encryption.master-key.key-id: k', refused],
    ['v8.5.0', 'security.ca-path: /ca.pem', refused],
    // What passes `--config-check` and kills the start.
    ['v8.5.0', 'coprocessor.region-split-size: 96', /^error.*--config-check[^\n]*$/],
    ['v8.5.0', 'server.grpc-concurrency: 0', refused],
    ['v8.5.0', 'rocksdb.writecf.num-levels: 9', refused],
    ['v8.5.0', 'security.encryption.data-encryption-method: aes128-ctr', refused],
    ['v8.5.0', 'rocksdb.max-open-files: 999999', /^warning.*systemd/],
    // What starts.
    ['v8.5.0', 'raftstore.no-key: 1', /^warning .*no effect/],
    ['v8.5.0', 'raftstore.disk-hang-timeout: 1s', /^warning config\/not-yet[^\n]*$/],
    ['v8.5.0', 'pessimistic-txn.wake-up-delay-duration: 5', starts],
    ['v8.5.0', 'raft-engine.recovery-mode: tolerate-corrupted-tail-records', starts],
    ['v8.5.0', 'split.split-balance-score: 3', /^warning/],
    ['v8.5.6', 'server.grpc-raft-conn-num: 0', /^warning/],
    ['v8.5.7', 'server.grpc-raft-conn-num: 0', refused],
    ['v8.5.0', 'storage.block-cache.capacity: 12', /^warning config\/bad-unit .* 12 bytes/],
    [
      'v8.5.0',
      'coprocessor.region-max-size: 192MiB; coprocessor.region-split-size: <size>',
      /^warning config\/placeholder [^\n]*$/,
    ],
  ];
  for (const [version, settings, expected] of rows)
    it(`${version} ${settings}`, () => assert.match(found(tiup(version, settings)), expected));

  const pool = 'storage.scheduler-worker-pool-size';
  const machines: readonly (readonly [string, Files, RegExp])[] = [
    ['an unknown machine', tiup('v8.5.0', `${pool}: 99; rocksdb.write-buffer-limit: 99GiB`, ''), starts],
    [
      'a cache that caps the limit on any machine',
      tiup('v8.5.0', 'storage.block-cache.capacity: 3GiB; rocksdb.write-buffer-limit: 3GiB', ''),
      refused,
    ],
    ['the limit of a Pod', manifest('limits: { cpu: 6500m }', `${pool} = 7`), refused],
    ['the requests of a Pod', manifest('requests: { cpu: 4 }', `${pool} = 7`), starts],
    [
      'a version that no file gives',
      [{ path: 'a.yaml', text: exampleTopology({ tikvConfig: ['coprocessor.region-max-size: 192MiB'] }) }],
      /^information .*not for v8.1/,
    ],
  ];
  for (const [name, files, expected] of machines)
    it(`with ${name}`, () => assert.match(found(files), expected));

  it('reports equal settings of instances on each line, and a shared line once', () => {
    const own = (host: string) => serverAt(host, withConfig(`${pool}: 9`));
    const [, plan] = tiup('v8.5.0', '');
    const tikv = [own('10.0.1.1'), own('10.0.1.2'), '10.0.1.3', '10.0.1.4'];
    const text = exampleTopology({ version: 'v8.5.0', tikvConfig: ['raftstore.apply-pool-size: 99'], tikv });
    const keys = found([{ path: 'a.yaml', text }, ...(plan ? [plan] : [])]).match(/\S+-pool-size/g);
    assert.deepEqual(keys?.toSorted(), ['raftstore.apply-pool-size', pool, pool]);
  });

  it('accepts an instance’s own setting that corrects a shared one', () => {
    const tikvConfig = ['coprocessor.region-max-size: 192MiB', 'server.grpc-concurrency: 0'];
    const tikv = [serverAt('10.0.1.1', withConfig('coprocessor.region-split-size: 128MiB'))];
    const text = exampleTopology({ version: 'v8.5.0', tikvConfig, tikv });
    assert.match(found([{ path: 'a.yaml', text }]), /^error[^\n]*grpc-concurrency[^\n]*$/);
  });

  const fixes: readonly (readonly [Files, RegExp])[] = [
    [tiup('v8.5.0', 'coprocessor.region-max-size: 192MiB'), /region-max-size to 384MiB.*Remove/],
    [tiup('v8.5.0', 'memory-usage-limit: 10GiB'), /capacity to 6144MiB/],
    [tiup('v8.5.0', 'security.encryption.master-key.path: /key'), /type to file/],
    [manifest('limits: { cpu: 6 }', `${pool} = 7`), /pool-size to 6/],
  ];
  for (const [files, expected] of fixes) {
    it(`offers ${expected.source}, without harm`, () => {
      const all = [...eachFix(files)];
      assert.match(all.map(({ name }) => name).join(), expected);
      assert.deepEqual(
        all.flatMap(({ harms }) => harms),
        [],
      );
    });
  }
});
