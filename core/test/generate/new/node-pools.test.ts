import { strict as assert } from 'node:assert';
import { gib } from '#core/base/units/factors';
import { describeWritten } from '#core/generate/new/cluster-files';
import { onPools } from '#core/generate/new/node-pools';
import { pendingPodsOf } from '#core/model/description/pods/pending';
import { assertStarts, written } from './on-pools';

describe('the node pools of `new`', () => {
  // In cores/GiB, PD requests 4/8, TiDB 8/16 and TiKV 15/57.
  for (const [machines, zones, expected] of [
    [1, 1, ['any 1 of 27/81']],
    [2, 1, ['pd-tidb 1 of 12/24', 'tikv 1 of 15/57']],
    [3, 1, ['any 3 of 27/81']],
    [5, 2, ['any 5 of 27/81']],
    [4, 3, ['any 2+1+1 of 27/81']],
    [5, 5, ['any 1+1+1+1+1 of 27/81']],
    [6, 1, ['pd-tidb 3 of 12/24', 'tikv 3 of 15/57']],
    [10, 3, ['pd-tidb 2+1+1 of 12/24', 'tikv 2+2+2 of 15/57']],
    [8, 4, ['pd-tidb 1+1+1+1 of 12/24', 'tikv 1+1+1+1 of 15/57']],
  ] as const)
    it(`start all Pods on ${machines} machines in ${zones} zones`, () => {
      const { file, pools } = written(machines, zones);
      const shown = pools.map(
        ({ labels, byZone, count, requests }) =>
          `${labels.dedicated ?? 'any'} ${Object.values(byZone).join('+') || count} of ${requests.cores}/${requests.memoryBytes / gib}`,
      );
      assert.deepEqual(shown, expected);
      assertStarts([file], pools);
    });

  it('are listed in the manifest, with room for Kubernetes', () => {
    // Of 89 GiB, GKE reserves 2.6 + 6 % of 73, and DaemonSets take 1. That leaves 81.02.
    assert.match(
      written(3, 1).file.text,
      /# - 3 machines with 28 cores and 89 GiB. Each Node needs 27 cores and 81 GiB/,
    );
    assert.match(
      written(9, 3).file.text,
      /dedicated=tikv: 6 machines with 16 cores and 64 GiB \(2 in zone-a, 2 in zone-b,/,
    );
  });

  it('can leave TiKV Pending without the selectors', () => {
    const { file, pools } = written(9, 3);
    const { cluster } = describeWritten([
      { ...file, text: file.text.replaceAll(/.*nodeSelector:.*\n/g, '') },
    ]).source;
    assert.equal(pendingPodsOf(onPools(pools, cluster))[0]?.set.role, 'tikv');
  });

  it('leave a Prometheus Pending that selects another pool', () => {
    const { file, pools } = written(9, 3);
    const text = `${file.text}---
apiVersion: pingcap.com/v1alpha1
kind: TidbMonitor
metadata: { name: tidb }
spec: { clusters: [{ name: tidb }], prometheus: {}, nodeSelector: { dedicated: monitoring } }
`;
    const { cluster } = describeWritten([{ ...file, text }]).source;
    assert.deepEqual(
      pendingPodsOf(onPools(pools, cluster)).map(({ set }) => set.role),
      ['monitoring'],
    );
  });
});
