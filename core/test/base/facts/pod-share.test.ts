import { strict as assert } from 'node:assert';
import { podShareOf } from '#core/base/facts/pod-share';

const gib = 1024 ** 3;

describe('the share of a Node that a Pod may request', () => {
  const rows = [
    { node: [2, 4], pod: [1.5, 2] },
    { node: [8, 16], pod: [7, 12] },
    { node: [16, 64], pod: [15, 57] },
    { node: [32, 128], pod: [31, 117] },
    { node: [96, 768], pod: [95, 744] },
  ] as const;
  for (const { node, pod } of rows)
    it(`of ${node[0]} cores and ${node[1]} GiB`, () => {
      const { cpuCores, memoryBytes } = podShareOf({ cpuCores: node[0], memoryBytes: node[1] * gib });
      assert.deepEqual([cpuCores, memoryBytes / gib], pod);
    });
});
