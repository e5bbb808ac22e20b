import { strict as assert } from 'node:assert';
import type { Language } from '#core/base/messages/message';
import { absolute } from '#core/base/text/tree/place';
import { shareHints } from '#core/editor/hints/shares';
import { openWorkspace } from '#core/workspace/workspace';

/** Each hint behind the value that it stands at. */
function hints(text: string, plan = 'version: v8.5.0', language: Language = 'en'): string[] {
  const { clusters, plans } = openWorkspace([
    { path: 'a.yaml', text },
    { path: 'a.plan.yaml', text: plan },
  ]);
  return clusters
    .flatMap((cluster) => shareHints(cluster, plans.get(cluster), language))
    .map(({ at, label }) => `${text.slice(absolute(at).from, absolute(at).to)} → ${label}`);
}

const tiup = (configs: string, own = '') => `${configs}
pd_servers: [{ host: p }]
tidb_servers: [{ host: d }]
tiflash_servers: [{ host: f }]
cdc_servers: [{ host: c }]
tikv_servers: [{ host: a }, { host: b, ${own} }]
`;
const shared = (text: string, own = '') => tiup(`server_configs: { ${text} }`, own);
const cache = 'tikv: { storage.block-cache.capacity: 28GB }';
const machines = 'hardware: { default: { memory: 64 GiB, disk: 2 TiB } }\n';
const larger = `${machines}hosts: { b: { memory: 128 GiB } }`;

const v1 = (resources: string) => `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: a }
spec:
  tikv:
    replicas: 3
    ${resources}
    config: |
      [storage]
      reserve-space = "50GB"
      [storage.block-cache]
      capacity = "8GB" # tuned
`;
const v2 = `apiVersion: core.pingcap.com/v1alpha1
kind: TiKVGroup
metadata: { name: kv }
spec:
  cluster: { name: a }
  replicas: 3
  template:
    spec:
      resources: { memory: 16Gi }
      config: |
        memory-usage-limit = "12GiB"
`;

describe('the share of a setting', () => {
  // biome-ignore format: one case a line
  const cases: readonly (readonly [name: string, text: string, plan: string | undefined, hints: string[]])[] = [
    ['a shared cache', shared(cache), machines, ['28GB → · 44 % of memory']],
    ['machines that differ', shared(cache), larger, ['28GB → · 22–44 % of memory']],
    ['an own value', shared(cache, 'config: { storage: { block-cache: { capacity: 32GB } } }'), larger, ['28GB → · 44 % of memory', '32GB → · 25 % of memory']],
    ['no machine', shared(cache), undefined, []],
    ['one unknown machine', shared(cache), 'hosts: { a: { memory: 64 GiB } }', []],
    ['a size that TiKV refuses', shared('tikv: { storage.block-cache.capacity: 28gigs }'), machines, []],
    ['a size without a unit', shared('tikv: { storage.block-cache.capacity: 28 }'), machines, ['28 → · <1 % of memory']],
    ['0 for the whole disk', shared('tikv: { raftstore.capacity: 0 }'), machines, []],
    ['one anchor for memory and disk', shared('tikv: { memory-usage-limit: &a 9GB, storage.reserve-space: *a }'), machines, []],
    ['a capacity', shared('tikv: { raftstore.capacity: 1TB }'), machines, ['1TB → · 50 % of the disk']],
    ['a capacity beyond the disk', shared('tikv: { raftstore.capacity: 3TB }'), machines, ['3TB → · 150 % of the disk']],
    ['limits of services', tiup('global: { resource_control: { memory_limit: 16G } }', 'resource_control: { memory_limit: 48G }'), machines, ['16G → · 25 % of memory', '48G → · 75 % of memory']],
    ['TiDB', shared('tidb: { instance.tidb_server_memory_limit: 50%, tikv-client.copr-cache.capacity-mb: 2048 }'), machines, ['50% → · 32 GiB', '2048 → · 3 % of memory']],
    ['PD', shared('pd: { pd-server.server-memory-limit: 0.75 }'), machines, ['0.75 → · 48 GiB']],
    ['TiFlash', shared('tiflash: { profiles.default.max_memory_usage: 17179869184, storage.main.capacity: [549755813888] }'), machines, ['17179869184 → · 25 % of memory', '[549755813888] → · 25 % of the disk']],
    ['TiFlash on two disks', shared('tiflash: { storage.remote.cache.capacity: 549755813888 }'), 'hardware: { tiflash: { disks: [{ path: /a, size: 1 TB }, { path: /b, size: 2 TB }] } }', []],
    ['TiCDC', shared('cdc: { sorter.cache-size-in-mb: 8192 }'), machines, ['8192 → · 13 % of memory']],
    ['a TidbCluster', v1('limits: { memory: 32Gi }\n    requests: { storage: 500Gi }'), undefined, ['"50GB" → · 10 % of the disk', '"8GB" → · 25 % of memory']],
    ['a Pod without a limit', v1('requests: { memory: 32Gi }'), undefined, []],
    ['a group', v2, undefined, ['"12GiB" → · 75 % of memory']],
  ];
  for (const [name, text, plan, expected] of cases)
    it(`is right for ${name}`, () => assert.deepEqual(hints(text, plan).sort(), expected.sort()));

  it('is in the language of the reader', () =>
    assert.deepEqual(hints(shared(cache), machines, 'zh-cn'), ['28GB → · 占内存的 44%']));
});
