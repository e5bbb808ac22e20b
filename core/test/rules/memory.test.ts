import { strict as assert } from 'node:assert';
import { check } from '#core/index';
import { exampleTopology } from '../examples/topology';
import { size } from '../lazy-size/library';

const partitioned = 'storage.engine: partitioned-raft-kv';
const cache = (capacity: string) => `storage.block-cache.capacity: ${capacity}`;
const limit = (bytes: string) => `memory-usage-limit: ${bytes}`;
const families = ['defaultcf', 'writecf', 'lockcf'].map((name) => `rocksdb.${name}.block-cache-size: 2GiB`);

/** Three TiKV on machines of 40 GiB. */
function tiup(version: string, tikvConfig: readonly string[], head = '') {
  return [
    { path: 'a.yaml', text: head + exampleTopology({ version, tikvConfig }) },
    { path: 'a.plan.yaml', text: 'hardware: { tikv: { memory: 40 GiB } }\n' },
  ];
}

function manifest(resources: string, ...config: string[]) {
  const text = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: a }
spec:
  version: v8.5.0
  pd: { replicas: 3 }
  tikv:
    replicas: 3
    ${resources}
    config: |
${config.map((line) => `      ${line.replace(/: (.*)/, ' = "$1"')}\n`).join('')}`;
  return [{ path: 'a.yaml', text }];
}

function found(files: Parameters<typeof check>[0], code: string): string {
  const answer = check(files);
  assert.ok(answer.ok);
  return answer.result.files
    .flatMap(({ findings }) => findings)
    .flatMap((finding) => (finding.code === code ? `${finding.severity}: ${finding.message}` : []))
    .join('\n');
}

const nothing = /^$/;

describe('memory-usage-limit', () => {
  const rows = [
    [
      'below the default cache',
      tiup('v8.5.0', [limit('17GiB')]),
      /^error.*cache of 18 GiB \(45 % of 40 GiB\).*10444MiB[^\n]*$/,
    ],
    ['as large as the default cache', tiup('v8.5.0', [limit('18GiB')]), nothing],
    ['below it, in the first version that refuses', tiup('v7.3.0', [limit('17GiB')]), /^error/],
    ['below it, in a version that starts', tiup('v7.1.6', [limit('17GiB')]), /^information/],
    ['with a small cache', tiup('v8.5.0', [limit('17GiB'), cache('10GiB')]), nothing],
    ['with small caches of the column families', tiup('v8.5.0', [limit('17GiB'), ...families]), nothing],
    [
      'below a cache that is set, which another rule reports',
      tiup('v8.5.0', [limit('8GiB'), cache('9GiB')]),
      nothing,
    ],
    [
      'below the defaults of the partitioned engine',
      tiup('v8.5.0', [limit('19GiB'), partitioned]),
      /^error.*12 GiB \(30 %.*8 GiB of write buffers/,
    ],
    ['as large as those', tiup('v8.5.0', [limit('20GiB'), partitioned]), nothing],
    [
      'below cache and write buffers',
      tiup('v8.5.0', [limit('12GiB'), cache('10GiB'), 'rocksdb.write-buffer-limit: 4GiB']),
      /^error.*10 GiB plus 4 GiB/,
    ],
    ['above the memory', tiup('v6.5.0', [limit('41GiB')]), /^error.*above the 40 GiB/],
    ['where the memory is unknown', tiup('v8.5.0', [limit('1GiB')]).slice(0, 1), nothing],
    ['below the default cache of a Pod', manifest('limits: { memory: 40Gi }', limit('17GiB')), /^error/],
    [
      'above the requests of a Pod without a limit',
      manifest('requests: { memory: 8Gi }', limit('17GiB')),
      nothing,
    ],
  ] as const;
  for (const [name, files, expected] of rows)
    it(name, () => assert.match(found(files, 'resources/usage-limit'), expected));

  it('does not replace the memory limit of a Pod', () => {
    assert.match(found(manifest('', limit('17GiB')), 'k8s/no-memory-limit'), /45 % of its Node/);
  });
});

describe('the default block cache of the partitioned engine is 30 %', () => {
  const limited = 'global: { resource_control: { memory_limit: 20G } }\n';
  for (const engine of [partitioned, 'storage.engine: raft-kv2']) {
    const large = [engine, cache('30GiB')];
    const rows = [
      ['resources/cache-beyond-limit', tiup('v8.5.0', large, limited), /to 6GiB\./],
      // The system takes its part of the machine first.
      ['resources/block-caches', tiup('v8.5.0', large), /to 11GiB\./],
      ['k8s/block-cache', manifest('limits: { memory: 40Gi }', ...large), /to 12GiB\./],
      ['k8s/no-memory-limit', manifest('', engine), /30 % of its Node/],
    ] as const;
    for (const [code, files, expected] of rows)
      it(`in ${code}, with ${engine}`, () => assert.match(found(files, code), expected));

    it(`in the figures of size, with ${engine}`, () => {
      const answer = size(tiup('v8.5.0', [engine]));
      assert.ok(answer.ok);
      const figure = answer.result.figures.find(({ name }) => name === 'memory.blockCache');
      assert.equal(Math.round((figure?.derivation.mid ?? 0) / 2 ** 30), 12);
    });
  }
});

describe('a Pod without a memory limit', () => {
  const requests = 'requests: { memory: 16Gi }';
  const ofQueries = (value: string) =>
    `${requests}, config: { config: "profiles.default.max_memory_usage_for_all_queries = ${value}" }`;
  const rows = [
    ['tidb', requests, /spec\.tidb requests 16Gi and has no memory limit/],
    ['tiflash', requests, /spec\.tiflash requests 16Gi/],
    ['tiflash', ofQueries('0.5'), /spec\.tiflash requests 16Gi/],
    ['tiflash', ofQueries('10000000000'), nothing],
    ['tidb', `${requests}, limits: { memory: 16Gi }`, nothing],
    ['tidb', `${requests}, nodeSelector: { dedicated: tidb }`, nothing],
    ['tidb', 'config: {}', nothing],
    ['tiproxy', requests, nothing],
  ] as const;
  for (const [component, fields, expected] of rows)
    it(`${component} with ${fields}`, () => {
      const files = manifest('limits: { memory: 32Gi }').map(({ path, text }) => ({
        path,
        text: `${text}  ${component}: { replicas: 2, ${fields} }\n`,
      }));
      assert.match(found(files, 'k8s/no-memory-limit'), expected);
    });
});
