import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { render } from '#core/base/messages/message';
import { applyEdits } from '#core/base/text/edit/edit';
import { absolute } from '#core/base/text/tree/place';
import { analyse } from '#core/check/analyse';
import { runs } from '../../../tools/mocha/runs';
import { groups } from '../examples/groups';
import { tidbCluster } from '../examples/tidb-cluster';
import { exampleTopology, hosts, serverAt } from '../examples/topology';
import { size } from '../lazy-size/library';

const cache = (capacity: string) => `storage.block-cache.capacity: ${capacity}`;
const machines = (gib: number) => `hardware: { default: { memory: ${gib} GiB } }\n`;
const apart = { version: 'v8.5.0', pd: ['10.0.9.1'], tidb: ['10.0.9.2'] };
const toml = (capacity: string, indent: string) =>
  `config: |\n  [storage.block-cache]\n  capacity = "${capacity}" # why\n`.replace(/^(?=.)/gm, indent);

function pods(limits: string, capacity: string): string {
  return tidbCluster({ tikv: limits }).replace('    config: {}\n  tidb', `${toml(capacity, '    ')}  tidb`);
}

const requesting = (text: string) => text.replace(/( {2}tikv:.*?requests:\n)/s, '$1      memory: 1Gi\n');

const filesOf = (text: string, plan: string) => [
  { path: 'a.yaml', text },
  { path: 'a.plan.yaml', text: plan },
];

function findings(text: string, plan: string) {
  const all = analyse(filesOf(text, plan), { language: 'en' }).byFile.get('a.yaml') ?? [];
  return all.filter(({ code }) => /^(?:resources|k8s|config)\/.*(?:cache|memory|limit$|unit)/.test(code));
}

/** The text after the fix of the first finding, if it offers one. */
function fixed(text: string, plan: string): string | undefined {
  const edits = findings(text, plan)[0]?.fixes[0]?.edits ?? [];
  return edits.length === 0 ? undefined : applyEdits(text, edits);
}

function statuses(text: string, plan: string): string[] {
  const answer = size(filesOf(text, plan));
  assert.ok(answer.ok);
  const memory = answer.result.budgets.filter(({ resource }) => resource === 'memory');
  return [...new Set(memory.map(({ status }) => status))];
}

describe('findings on memory sit on the line that was typed', () => {
  const documented =
    'hardware: { tikv: { memory: 64 GiB }, tidb: { memory: 48 GiB }, pd: { memory: 16 GiB }, tiflash: { memory: 128 GiB } }';
  const withCache = (capacity: string) => exampleTopology({ ...apart, tikvConfig: [cache(capacity)] });
  const rows = [
    ['documented machines', exampleTopology({ ...apart, tiflash: ['10.0.9.3'] }), documented, /^$/],
    [
      'one cache for all',
      withCache('60GB'),
      documented,
      /^warning 60GB The block cache is 94 % .* on each of 3 machines\.[^\n]*$/,
    ],
    ['a cache without a unit', withCache('30'), documented, /^warning 30 TiKV reads .* as 30 bytes[^\n]*$/],
    ['megabytes without a unit', withCache('30720'), documented, /^warning 30720 TiKV reads[^\n]*$/],
    [
      'one store with its own cache',
      exampleTopology({
        ...apart,
        tikv: [hosts[0], hosts[1], serverAt(hosts[2], `config: { ${cache('70GB')} }`)],
      }),
      documented,
      /^error 70GB .* on 10\.0\.3\.1\.[^\n]*$/,
    ],
    [
      'defaults on shared machines',
      exampleTopology({ version: 'v8.5.0' }),
      machines(64),
      /^information 10\.0\.1\.1 .* may take 103 GiB of memory on each of 2 machines.* Set .*block-cache\.capacity` to \d+GiB[^\n]*$/,
    ],
    [
      'a Pod that is too small',
      tidbCluster({ tikv: 'limits:\n  memory: 1Gi' }),
      '',
      /^warning 1Gi About .* Pods[^\n]*$/,
    ],
    [
      'a Pod without a limit',
      requesting(tidbCluster({ tikv: 'limits:\n  cpu: 8' })),
      '',
      /^information \S+ spec.tikv has no memory limit[^\n]*$/,
    ],
    ['a cache above the request of a Pod', requesting(pods('limits:\n  cpu: 8', '16GiB')), '', /^$/],
  ] as const;
  for (const [name, text, plan, expected] of rows)
    it(name, () => {
      const lines = findings(text, plan).map(({ severity, at, message }) => {
        const { from, to } = absolute(at);
        return `${severity} ${text.slice(from, to)} ${render(message, 'en')}`;
      });
      assert.match(lines.join('\n'), expected);
    });
});

describe('the fix that shares the memory out', () => {
  const v2 = groups({}).replace('        memory: 32Gi\n', `$&${toml('30GiB', '      ')}`);
  const rows = [
    [
      'gives a TiKV that is alone the usual cache',
      exampleTopology({ ...apart, tikvConfig: [`${cache('60GB')} # why`] }),
      machines(64),
      [`${cache('"28GiB"')} # why`],
    ],
    [
      'lowers memory-usage-limit with the cache',
      exampleTopology({ ...apart, tikvConfig: [cache('60GB'), 'memory-usage-limit: 63GB'] }),
      machines(64),
      [cache('"28GiB"'), 'memory-usage-limit: "48GiB"'],
    ],
    [
      'limits TiKV, TiDB and TiFlash at once',
      exampleTopology({ ...apart, tidb: hosts, tiflash: hosts }),
      machines(120),
      [
        ...hosts.map(() => 'resource_control: { memory_limit: 29G }'),
        'server_configs:',
        'tikv:',
        cache('"23GiB"'),
        'tiflash:',
        `profiles.default.max_memory_usage_for_all_queries: ${39 * 2 ** 30}`,
      ],
    ],
    [
      'changes the TOML of a TidbCluster',
      pods('limits:\n  memory: 32Gi', '32GiB'),
      '',
      ['capacity = "14GiB" # why'],
    ],
    ['changes the TOML of a TiKVGroup', v2, '', ['capacity = "14GiB" # why']],
    ['is not offered where no settings fit', exampleTopology({ version: 'v8.5.0' }), machines(3), undefined],
  ] as const;
  for (const [name, text, plan, expected] of rows)
    it(name, () => {
      assert.notEqual(findings(text, plan).length, 0);
      const added = fixed(text, plan)
        ?.split('\n')
        .filter((line) => !text.split('\n').includes(line));
      assert.deepEqual(
        added?.map((line) => line.trim()),
        expected,
      );
    });

  it('fixes every machine that uses the line of the finding', () => {
    const ports = [0, 1].map((at) => [`port: ${20160 + at}`, `status_port: ${20180 + at}`]);
    // On the machine with TiDB, that server takes most, so its shortage is another finding.
    const text = exampleTopology({
      version: 'v8.5.0',
      tikvConfig: [cache('19GiB'), 'storage.engine: partitioned-raft-kv'],
      tikv: hosts.flatMap((host) => ports.map((lines) => serverAt(host, ...lines))),
      tidb: hosts.slice(0, 1),
    });
    assert.equal(findings(text, machines(64)).length, 2);
    assert.deepEqual(statuses(fixed(text, machines(64)) ?? text, machines(64)), ['ok']);
  });

  it('makes every budget ok, keeps the comments, and exists for machines of 64 GiB and more', () => {
    const drawn = fc.record({
      version: fc.constantFrom('v6.1.0', 'v7.5.0', 'v8.5.0'),
      gib: fc.constantFrom(16, 32, 64, 96, 256, 512),
      stores: fc.integer({ min: 1, max: 3 }),
      tidb: fc.integer({ min: 1, max: 3 }),
      tiflash: fc.integer({ min: 0, max: 3 }),
      cachePercent: fc.option(fc.integer({ min: 20, max: 120 })),
      isPartitioned: fc.boolean(),
    });
    const property = fc.property(
      drawn,
      ({ version, gib, stores, tidb, tiflash, cachePercent, isPartitioned }) => {
        const plan = `${machines(gib)}workload: { data: 200 GB, connections: 500 }\n`;
        const ports = Array.from({ length: stores }, (_, n) => [
          `port: ${20160 + n}`,
          `status_port: ${20180 + n}`,
        ]);
        const text = exampleTopology({
          version,
          tikvConfig: [
            cachePercent === null ? '' : cache(`${Math.ceil((gib * cachePercent) / 100)}GiB`),
            isPartitioned && version !== 'v6.1.0' ? 'storage.engine: partitioned-raft-kv' : '',
          ],
          tikv: hosts.flatMap((host) => ports.map((lines) => serverAt(host, ...lines))),
          tidb: hosts.slice(0, tidb),
          tiflash: hosts.slice(0, tiflash),
        }).replace(/(?<!version=.*)\n/g, ' # keep\n');
        const after = fixed(text, plan);
        if (after === undefined) return assert.ok(gib < 64, text);
        assert.deepEqual(statuses(after, plan), ['ok'], after);
        assert.equal(after.split('# keep').length, text.split('# keep').length);
      },
    );
    fc.assert(property, runs(60));
  });
});
