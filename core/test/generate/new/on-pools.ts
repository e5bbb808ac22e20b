/** Asks the scheduler's engine about written files on the pools that come with them. */

import { strict as assert } from 'node:assert';
import type { SchedulingOutcome } from '#core/engines/scheduler/outcome';
import { describeWritten } from '#core/generate/new/cluster-files';
import { starterPools, starterTopology } from '#core/generate/new/files';
import { onPools } from '#core/generate/new/node-pools';
import { discoveryRefusalOf, podOutcomeOf } from '#core/input/formats/operator/pod-outcomes';
import type { NodePool } from '#core/model/results/design-result';
import type { InputFile } from '#core/workspace/files';

/** Returns the manifest that `new` writes for these numbers of machines and zones, and its pools. */
export function written(machines: number, zones: number) {
  const wishes = {
    platform: 'kubernetes',
    machines: { count: machines },
    zones: { count: zones },
    survive: 'machine',
    data: '100 GB',
  } as const;
  return {
    file: { path: 'db.yaml', text: starterTopology(wishes, 'db.yaml', 'en') },
    pools: starterPools(wishes),
  };
}

/** Asserts that in every placement all Pods start, and no two of a component share a Node. */
export function assertStarts(files: readonly InputFile[], pools: readonly NodePool[]): void {
  const { kubernetes } = onPools(pools, describeWritten(files).source.cluster);
  assert.ok(kubernetes && kubernetes.podSets.length >= 3);
  // The pools of TiDB Operator's examples have a taint like their label.
  const nodes = kubernetes.nodes?.map((node) => {
    const value = node.labels.get('dedicated');
    return { ...node, taints: value ? [{ key: 'dedicated', value, effect: 'NoSchedule' }] : [] };
  });
  for (const set of kubernetes.podSets) {
    assert.equal(discoveryRefusalOf({ ...kubernetes, nodes }, set), undefined);
    const { pending, mostOnNode, isComplete }: Partial<SchedulingOutcome> =
      podOutcomeOf(kubernetes, set) ?? {};
    assert.deepEqual([set.name, pending?.most, mostOnNode, isComplete], [set.name, 0, 1, true]);
  }
}

const machines = `catalogue: # example prices
  - { name: small, cpu: 8, memory: 16 GiB, disk: 500 GB, price: 0.3 USD/h, for: [pd, tiproxy, monitoring] }
  - { name: big, cpu: 48, memory: 192 GiB, disk: 1 TB, price: 1 USD/h }`;

/** Plans whose designs have every component between them, each with the pools besides those of PD, TiDB and TiKV. */
export const plansWithPools = [
  [
    'three zones',
    'monitoring',
    `workload: { data: 2 TB, qps: 20k }\nobjectives: { survive: zone }\n${machines}`,
  ],
  [
    'three regions with TiFlash',
    'tiflash monitoring',
    `workload: { qps: 2000, tables: [{ rows: 1e9, row: 200 B, tiflash: 2 }] }\nobjectives: { survive: region }\n${machines}`,
  ],
  [
    'TiFlash on S3, TiProxy and TiCDC',
    'tiflash-write tiflash-compute tiproxy ticdc monitoring',
    `workload: { qps: 2000, cdc: all, tables: [{ rows: 5e10, row: 200 B, tiflash: 2 }] }
proxy: tiproxy
prices: { s3: 0.001 USD/GB/month }
${machines}`,
  ],
] as const;
