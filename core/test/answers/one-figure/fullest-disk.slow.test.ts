/** The fullest disk has one figure in the table, the uses and the curve of `size`, and in a simulation. */

import { strict as assert } from 'node:assert';
import { stringify } from 'yaml';
import { simulate } from '#core/index';
import { diskFill } from '#core/model/results/simulation/disk-fill';
import { usedBytesOf } from '#core/present/summaries/size/budgets';
import type { InputFile } from '#core/workspace/files';
import { size } from '../../lazy-size/library';
import { base, rackedFiles, today } from './racked';

function sized(files: readonly InputFile[]) {
  const answer = size(files, { today });
  assert.ok(answer.ok);
  return answer.result;
}

function assertNear(actual: number | undefined, expected: number, what: string): void {
  assert.ok(Math.abs((actual ?? NaN) - expected) <= 0.02, `${what} has ${actual}, and not ${expected}`);
}

describe('the fullest disk after the loss of a machine', () => {
  // A zone keeps its replicas, so each of its n stores then holds n ÷ (n − 1) times as much, whatever the racks.
  for (const [racks, fill, isolation, expected, tag] of [
    [[2, 1], 0.45, true, 0.675, ''],
    [[2, 1], 0.45, false, 0.675, ''],
    [[2, 2], 0.58, true, 0.773, ''],
    [[2, 2], 0.58, false, 0.773, ' @all'],
    [[2, 2], 0.3, false, 0.4, ' @all'],
    [[3, 2], 0.4, true, 0.5, ' @all'],
  ] as const)
    it(`is ${expected} for racks of ${racks} at ${fill}, ${isolation ? 'with' : 'without'} isolation-level${tag}`, () => {
      const { curve } = sized(rackedFiles({ ...base, racks: [racks, racks, racks], fill, isolation }));
      assert.match(`${curve?.failure}`, /^machine=/);
      assertNear(curve?.points[0]?.use.mid, expected, 'the curve');
    });
});

describe('the fullest of unequal disks', () => {
  // biome-ignore format: One row a line is easier to check.
  const rows = [
    { disksGb: [1600, 1600, 1600, 700, 700], usedGb: 3600, zones: 0 },
    { disksGb: [1600, 1600, 1600, 700, 700], usedGb: 1500, zones: 0, tag: ' @all' },
    { disksGb: [4000, 4000, 4000, 4000, 1000], usedGb: 6000, zones: 0, tag: ' @all' },
    { disksGb: [3000, 3000, 3000, 1000, 1000, 1000], usedGb: 4500, zones: 3, tag: ' @all' },
    { disksGb: [2000, 2000, 2000, 2000, 2000, 2000, 900, 900, 900], usedGb: 6000, zones: 3 },
  ];
  for (const { disksGb, usedGb, zones, tag = '' } of rows)
    for (const repair of ['anywhere', 'replace'])
      it(`is that of a simulation for ${usedGb} GB on ${disksGb}, with repair: ${repair}${tag}`, () => {
        const hosts = disksGb.map((_, at) => `10.0.1.${at + 1}`);
        const topology = {
          ...(zones > 0 && { server_configs: { pd: { 'replication.location-labels': ['zone', 'host'] } } }),
          pd_servers: [1, 2, 3].map((at) => ({ host: `10.0.2.${at}` })),
          tidb_servers: [1, 2].map((at) => ({ host: `10.0.3.${at}` })),
          tikv_servers: hosts.map((host, at) => ({
            host,
            ...(zones > 0 && { config: { 'server.labels': { zone: `z${at % zones}`, host } } }),
          })),
        };
        const plan = {
          version: 'v8.5.1',
          workload: { sizeOnDisk: `${usedGb} GB` },
          objectives: { repair },
          hosts: Object.fromEntries(hosts.map((host, at) => [host, { disk: `${disksGb[at]} GB` }])),
        };
        const files = [
          { path: 'topology.yaml', text: stringify(topology) },
          { path: 'topology.plan.yaml', text: stringify(plan) },
        ];
        const run = simulate(files, { today, fail: 'tidb=10.0.3.1:4000', seed: 1 });
        assert.ok(run.ok);
        const expected = Math.max(...run.result.stores.map((store) => diskFill(store, 'before')));
        const { uses, budgetsToday, curve } = sized(files);
        const disks = budgetsToday.filter(
          (one) => one.resource === 'disk' && one.components.includes('tikv'),
        );
        assertNear(uses.find(({ resource }) => resource === 'disk-space')?.use, expected, 'the use');
        if (repair === 'replace') assertNear(curve?.points[0]?.use.mid, expected, 'the curve');
        assertNear(
          Math.max(...disks.map((one) => usedBytesOf(one) / (one.totalBytes ?? 0))),
          expected,
          'the table',
        );
      });
});
