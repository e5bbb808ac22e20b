import { strict as assert } from 'node:assert';
import { largestCuts } from '#core/answers/size/saving/room';
import { size } from '#core/commands/size';
import type { InputFile } from '#core/workspace/files';
import { describedIn, edited, filesOf, type Shape, threeZones } from '../../generate/reshape/clusters';

const hardware = 'hardware:\n  default: { cpu: 16, memory: 64 GiB, disk: 2 TB }\n';
const idle = `workload: { data: 300 GB, qps: 2000 }\n${hardware}`;
const cluster = (more: Partial<Shape>) => filesOf({ ...threeZones, tikv: [4, 4, 4], plan: idle, ...more });

const manifest = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: shop }
spec:
  version: v8.5.0
  pd: { baseImage: pingcap/pd, replicas: 3, requests: { storage: 100Gi }, config: {} }
  tikv: { baseImage: pingcap/tikv, replicas: 9, requests: { storage: 2Ti }, config: {} }
  tidb: { baseImage: pingcap/tidb, replicas: 8, config: {} }
`;

function sized(files: readonly InputFile[]) {
  const answer = size(files, { language: 'en' });
  return answer.ok ? answer.result : assert.fail();
}

describe('the saving', () => {
  // A lost store needs a second one in its isolated zone, or else a fourth one anywhere.
  const rows: [string, InputFile[], string[], string?][] = [
    ['no labels', cluster({ tikv: [8], levels: [], isolation: undefined }), ['remove 4 tikv'], ' @all'],
    ['two stores in each isolated zone', cluster({ tikv: [2, 2, 2] }), []],
    ['unequal zones', cluster({ tikv: [6, 3, 3] }), ['remove 6 tikv']],
    ['one spare machine in seven', cluster({ tikv: [3, 2, 2] }), []],
    ['two spare machines in eight', cluster({ tikv: [3, 3, 2] }), ['remove 2 tikv']],
    [
      'shared machines',
      cluster({ isShared: true, plan: idle.replace('64', '256') }),
      ['remove 6 tikv'],
      ' @all',
    ],
    [
      'two stores on a machine',
      cluster({ storesPerMachine: 2, plan: idle.replace('64', '128') }),
      ['remove 9 tikv'],
      ' @all',
    ],
    [
      'a manifest',
      [
        { path: 'shop.yaml', text: manifest },
        { path: 'shop.plan.yaml', text: idle },
      ],
      ['remove 5 tikv', 'remove 5 tidb'],
    ],
  ];
  for (const [title, files, edits, tag = ''] of rows)
    it(`is ${edits.join(' and ') || 'null'} for ${title}, and leaves a ✓ and nothing more to save${tag}`, () => {
      assert.deepEqual(sized(files).saving?.edits ?? [], edits);
      const after = sized(edited(files, ...edits));
      assert.deepEqual([after.outcome.status, after.saving], ['ok', null]);
    });

  const withoutRoom = {
    'no QPS': `workload: { data: 300 GB }\n${hardware}`,
    'no data': `workload: { qps: 2000 }\n${hardware}`,
    'no cores': idle.replace('cpu: 16, ', ''),
    'no disks': idle.replace(', disk: 2 TB', ''),
    'growth that fills the disks': idle.replace('300 GB', '300 GB, growth: 3000 %'),
  };
  for (const [title, plan] of Object.entries(withoutRoom))
    it(`is not tried for a plan with ${title}`, () =>
      assert.deepEqual(largestCuts(describedIn(cluster({ plan })), 12), []));

  it('keeps enough stores for a measured load, and asks only for what is not measured', () => {
    // The load fills 12 × 37 % = 4.44 stores. At 80 %, six must be left after the loss of a zone.
    const { saving } = sized(
      cluster({ plan: `${idle}objectives: { survive: zone }\nobserved: { tikvCpu: 37 % }\n` }),
    );
    assert.deepEqual(saving?.nodes, [{ component: 'tikv', count: 9 }]);
    assert.deepEqual([saving.costPerMonth, saving.measureFirst?.keys], [null, ['observed.storeUsed']]);
  });
});
