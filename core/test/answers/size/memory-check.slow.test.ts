import { strict as assert } from 'node:assert';
import { sum } from '#core/base/collections/sum';
import type { SizeResult } from '#core/model/results/size-result';
import { size } from '../../lazy-size/command';

function sized(
  workload: string,
  cache: string,
  pd = '16 GiB',
  tidb = '{ host: d1 }, { host: d2 }',
): SizeResult {
  const text = `server_configs: { tikv: { storage.block-cache.capacity: ${cache} } }
pd_servers: [{ host: p1 }, { host: p2 }, { host: p3 }]
tidb_servers: [${tidb}]
tikv_servers: [{ host: k1 }, { host: k2 }, { host: k3 }]
cdc_servers: [{ host: c1 }]`;
  const plan = `version: v8.5.0
workload: { data: 100 GB, qps: 1000, ${workload} }
hardware:
  tikv: { cpu: 16, memory: 64 GiB, disk: 2 TB }
  tidb: { cpu: 16, memory: 32 GiB }
  pd: { cpu: 8, memory: ${pd} }`;
  const files = [
    { path: 'a.yaml', text },
    { path: 'a.plan.yaml', text: plan },
  ];
  const answer = size(files, { language: 'en' });
  assert.ok(answer.ok);
  return answer.result;
}

describe('memory in the verdict of size', () => {
  const rows: readonly (readonly [workload: string, cache: string, status: string, headline: RegExp])[] = [
    ['', '28GB', 'ok', /\benough\b/],
    ['', '42GB', 'warning', /^TiKV\D+75 GiB\D+64 GiB$/],
    // No store is ordered, however little of the memory is left for peers.
    ['', '50GB', 'warning', /^TiKV\D+89 GiB/],
    ['', '60GB', 'failed', /^TiKV on k1\D+7\d.* GiB\D+64 GiB$/],
    // One server could not carry them after the other has failed. A setting comes before a purchase.
    ['connections: 100000', '28GB', 'failed', /connection pools .* now$/],
    ['connections: 50000, qpsGrowth: 100 %/year', '28GB', 'warning', /connection pools .* month \d+/],
  ];
  for (const [workload, cache, status, headline] of rows) {
    it(`is ${status} with a cache of ${cache} ${workload}`, () => {
      const { outcome } = sized(workload, cache);
      assert.match(outcome.headline, headline);
      assert.equal(outcome.status, status);
    });
  }

  it('names the cause in the reason of the condition', () =>
    assert.match(
      sized('', '60GB').outcome.conditions.find(({ what }) => what === 'memory')?.reason ?? '',
      /^k1\D+7\d.* GiB\D+64 GiB\D+block caches\D+60 GiB$/,
    ));

  it('outranks an order for redundancy only if a process would be killed today', () => {
    const headline = (cache: string) => sized('', cache, '16 GiB', '{ host: d1 }').outcome.headline;
    assert.match(headline('60GB'), /^TiKV on k1\b/);
    const { outcome } = sized('', '50GB', '16 GiB', '{ host: d1 }');
    assert.match(outcome.headline, /\b1 TiDB now$/);
    assert.match(outcome.conditions.find(({ what }) => what === 'nodes')?.reason ?? '', /redundancy$/);
  });

  it('warns of a machine that becomes too small later', () => {
    const { outcome } = sized('growth: 1000 %/year', '28GB', '1530 MiB');
    assert.match(outcome.headline, /^p1\D+memory\D+month [1-9]\d?$/);
    assert.equal(outcome.status, 'warning');
  });

  it('lists memory of unknown size, and derives each budget from its parts', () => {
    const { outcome, budgets, figures } = sized('connections: 500', '28GB');
    assert.deepEqual(outcome.conditions.find(({ what }) => what === 'memory')?.rests, [
      'hardware.ticdc.memory',
    ]);
    for (const { scope, parts, neededBytes } of budgets.filter(({ resource }) => resource === 'memory')) {
      const figure = figures.find((one) => one.name === 'memory.needed' && one.scope === `machine=${scope}`);
      const children = figure?.derivation.children ?? [];
      assert.equal(children.length, parts.length, scope);
      assert.ok(children.every(({ source, expression }) => source !== '' && expression !== ''));
      assert.ok(Math.abs(sum(children.map(({ mid }) => mid)) - neededBytes.mid) < parts.length);
    }
  });
});
