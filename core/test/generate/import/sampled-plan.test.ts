import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { sampledPlan } from '#core/generate/import/sampled-plan';
import { describeCluster } from '#core/model/description/describe';
import { openWorkspace } from '#core/workspace/workspace';
import { threeZones } from '../../three-zones';

const schema = { path: 'schema.sql', text: 'CREATE TABLE t (id BIGINT PRIMARY KEY, note VARCHAR(200));' };
const lines = Array.from({ length: 1000 }, (_, id) => `${id},${`note ${(id * 7919) % 1009} `.repeat(12)}\n`);
const rows = { path: 't.csv', text: `id,note\n${lines.join('')}` };
/** 5 billion rows of 200 bytes are 1 TB in MySQL. */
const sizes = {
  path: 'sizes.tsv',
  text: 'TABLE_NAME\tENGINE\tTABLE_ROWS\tDATA_LENGTH\tINDEX_LENGTH\nt\tInnoDB\t5000000000\t1000000000000\t0\n',
};

function opened(text: string) {
  const { clusters, plans } = openWorkspace(threeZones(text));
  const [cluster] = clusters;
  assert.ok(cluster);
  return { cluster, plan: plans.get(cluster) };
}

function sampled(text: string, files = [schema, rows]): string {
  const answer = sampledPlan(opened(text), { path: 'topology.plan.yaml', text }, files, 'en');
  return answer.ok ? answer.result.text : render(answer.problem, 'en');
}

function diskSpace(text: string) {
  const { cluster, plan } = opened(text);
  const space = describeCluster(cluster, plan).demand.sheet.value('storage_provisioned');
  assert.ok(space, text);
  return space;
}

describe('a sample of rows in a plan', () => {
  for (const key of ['data', 'innodbSize', 'exportSize'])
    it(`keeps ${key}, and narrows the disk space`, () => {
      const text = `workload: { ${key}: 4 TB } # mine\n`;
      const after = sampled(text);
      assert.ok(after.startsWith(text) && after.includes('compression_ratio'), after);
      // These rows repeat themselves, so they take less than is assumed.
      const [before, now] = [diskSpace(text), diskSpace(after)];
      assert.ok(now.mid < before.mid && now.high - now.low < before.high - before.low);
      assert.equal(sampled(after), after);
    });

  it('keeps the amount of the plan if the statistics cover only a part of it', () => {
    const dataOf = (text: string) =>
      opened(sampled(text, [schema, rows, sizes])).plan?.workload.data?.value.mid ?? 0;
    assert.equal((dataOf('workload:\n  innodbSize: 4 TB\n') / dataOf('')).toFixed(1), '4.0');
  });

  it('keeps a growth in bytes in proportion to the data', () => {
    const { plan } = opened(
      sampled('workload: { innodbSize: 1 TB, growth: 8.5 GB/day }', [schema, rows, sizes]),
    );
    const { data, growth } = plan?.workload ?? {};
    // 8.5 GB are a hundredth of 0.85 × 1 TB.
    assert.equal((((growth?.value.mid ?? 0) * 86_400) / (data?.value.mid ?? 1)).toFixed(3), '0.010');
  });

  for (const [plan, files, reason] of [
    ['workload: { sizeOnDisk: 4 TB }', [schema, rows], /used space of this cluster is known/],
    ['observed: { storeUsed: 1 TB }', [schema, rows], /used space of this cluster is known/],
    ['', [schema], /no rows to measure/],
    ['', [rows], /CREATE TABLE/],
  ] as const)
    it(`is refused with ${reason} for “${plan}”`, () => assert.match(sampled(plan, [...files]), reason));
});
