import { strict as assert } from 'node:assert';
import { nonRegionPartsReader } from '#core/model/sizing/disk/own-parts';
import { describedWithPlan } from '../../described';

const topology = `pd_servers: [{ host: pd }, { host: pd-with-disk }]
tidb_servers: [{ host: tidb }]
tikv_servers: [{ host: a }, { host: b }, { host: c }]
cdc_servers: [{ host: cdc }]
monitoring_servers: [{ host: monitor, storage_retention_size: 50GB }]
tiflash_servers:
  - { host: write, config: { flash.disaggregated_mode: tiflash_write } }
  - { host: compute, config: { flash.disaggregated_mode: tiflash_compute, storage.remote.cache.capacity: ${100 * 2 ** 30} } }
`;
const plan = `workload: { data: 100 GB, qps: 1000, qpsGrowth: 100 %/year }
hosts: { pd-with-disk: { disk: 1 TB } }
formulas:
  pd_files: 1 GiB
  pd_reserve: 2 GiB
  tidb_temporary: 3 GiB
  changefeed_backlog: 4 GiB
  profiling_data: 5 GiB
  write_node_pending: 6 GiB
  raft_engine_purge_threshold: 7 GiB
  write_node_temporary: 8 GiB
`;

describe('a disk without Regions, after the load has doubled', () => {
  for (const [host, gibByPart] of [
    ['pd', { data: 1, reserve: 2 }],
    ['pd-with-disk', { data: 1 }],
    ['tidb', { temporary: 3 }],
    ['cdc', { temporary: 2 * 4 }],
    ['monitor', { metrics: 50, temporary: 5 }],
    ['write', { data: 2 * 6, 'raft-log': 7, temporary: 8 }],
    ['compute', { cache: 100 }],
  ] as const)
    it(`has the parts ${Object.keys(gibByPart).join(', ')} on ${host}`, () => {
      const { demand } = describedWithPlan(topology, plan);
      const instance = demand.subject.cluster.instances.find(({ id }) => id.startsWith(`${host}:`));
      const parts = nonRegionPartsReader(demand, 12)(instance ?? assert.fail());
      assert.deepEqual(
        Object.fromEntries(parts.map(({ name, bytes }) => [name, bytes.mid / 2 ** 30])),
        gibByPart,
      );
    });
});
