import { strict as assert } from 'node:assert';
import { ordersOf } from '#core/answers/size/verdict/accepted-orders';
import { applyEdits } from '#core/base/text/edit/edit';
import { addNodes } from '#core/edits/add-nodes';
import { placedFleetOf } from '#core/model/capacity/assumed-domains';
import { judgedUsages } from '#core/model/capacity/judge';
import { servingLoad } from '#core/model/capacity/serving-load';
import type { Usage } from '#core/model/capacity/usage';
import { describeCluster } from '#core/model/description/describe';
import type { InputFile } from '#core/workspace/files';
import { openWorkspace } from '#core/workspace/workspace';
import { filesOf, leadersInFirstZone } from '../../model/capacity/clusters';

function descriptionOf(files: readonly InputFile[]) {
  const { clusters, plans } = openWorkspace(files);
  const [cluster] = clusters;
  assert.ok(cluster);
  return describeCluster(cluster, plans.get(cluster));
}

describe('an order for stores with unequal cores', () => {
  it('is enough, although it changes the cores of the median store', () => {
    const tables = '[{ name: hot, rows: 3994e6, row: 1 kB }, { name: cold, rows: 104e6, row: 1 kB }]';
    const files = filesOf(
      {
        tikv: [1, 1, 3],
        tidb: [1, 3, 3],
        storesPerMachine: 2,
        isShared: true,
        first: 'cpu: 6',
        rules: leadersInFirstZone,
      },
      `workload: { qps: 79996, reads: 80 %, tables: ${tables} }\nobjectives: { survive: host }\nobserved: { regions: 1000 }`,
    );
    const before = descriptionOf(files);
    const edits =
      addNodes(
        before,
        ordersOf(before).filter(({ short }) => short !== null),
      ) ?? [];
    const after = descriptionOf(
      files.map(({ path, text }) => ({
        path,
        text: applyEdits(
          text,
          edits.filter(({ at }) => at.block.path === path),
        ),
      })),
    );
    assert.notEqual(after.demand.subject.shapes.tikv.cpuCores, before.demand.subject.shapes.tikv.cpuCores);
    assert.deepEqual(
      ordersOf(after).filter(({ short }) => short !== null),
      [],
    );
  });
});

describe('a store with few cores and a small disk', () => {
  // With nearly empty disks, it has as many copies, and so writes, as the others. As the disks fill, it gets fewer.
  const orderAt = (qps: number, growth: string) => {
    const plan = `workload: { data: 20 GB, qps: ${qps}, reads: 10 %, growth: ${growth} }\nobjectives: { survive: none }`;
    const [tikv] = ordersOf(descriptionOf(filesOf({ tikv: [3, 3, 3], first: 'cpu: 4, disk: 200 GB' }, plan)));
    return { because: tikv?.because, from: tikv?.short?.month, count: tikv?.count.mid ?? 0 };
  };

  for (const qps of [40_000, 44_000, 50_000])
    for (const growth of ['1 GB/day', '3 GB/day'])
      it(`is short of CPU today at ${qps} QPS, also if the data grows by ${growth}`, () => {
        const [steady, growing] = [orderAt(qps, '0 %'), orderAt(qps, growth)];
        assert.deepEqual([steady.because, steady.from, growing.from], ['cpu', 0, 0]);
        assert.ok(growing.count >= steady.count, `${growing.count} stores against ${steady.count}`);
      });

  for (const data of ['20 GB', '200 GB', '600 GB'])
    for (const disk of ['200 GB', '600 GB', '3 TB'])
      it(`has the same CPU in size and survive after a loss, with ${data} of data and a disk of ${disk}`, () => {
        const plan = `workload: { data: ${data}, qps: 60000, reads: 10 % }\nobjectives: { survive: host }`;
        const described = descriptionOf(filesOf({ tikv: [3, 3, 3], first: `cpu: 4, disk: ${disk}` }, plan));
        const highestCpu = (usages: readonly Usage[]) =>
          Math.max(
            ...usages.map(({ component, resource, use }) =>
              `${component} ${resource}` === 'tikv cpu' ? use : 0,
            ),
          );
        const inSize = judgedUsages(placedFleetOf(described), described.demand, { month: 0, end: 'mid' });
        const inSurvive = described.nodes.flatMap((lost) =>
          servingLoad(
            described,
            described.nodes.filter((node) => node !== lost),
          ),
        );
        assert.ok(highestCpu(inSize) > 0.8);
        assert.equal(highestCpu(inSurvive).toFixed(6), highestCpu(inSize).toFixed(6));
      });
});
