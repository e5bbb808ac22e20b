import { strict as assert } from 'node:assert';
import { loadReasons } from '#core/answers/size/arithmetic/load-reasons';
import { countedInputs, countersOf } from '#core/answers/size/count-nodes';
import { sizedRepairPrice } from '#core/answers/size/verdict/accepted-orders';
import { render } from '#core/base/messages/message';
import { rendered } from '#core/base/messages/rendered';
import type { Reason } from '#core/model/results/remedy';
import { storageGrowthOf } from '#core/model/sizing/forecast/growing';
import { descriptionOf } from '../../../described';
import { filesOf } from '../../../model/capacity/clusters';

const three = { tikv: [1, 1, 1], isIsolated: true };
const six = { tikv: [2, 2, 2] };

describe('the counts of nodes', () => {
  it('are 12 TiKV for the disks and 3 for the load, with 6 TB and no queries', () => {
    // A zone has 2 TB, which fill 3 disks of 1 TB to less than 74 %. A fourth disk is for the repair.
    const described = descriptionOf(filesOf(three, 'workload: { sizeOnDisk: 6 TB }'));
    const inputs = new Map(
      countedInputs(described, described.demand, countersOf(described, described.demand), 0),
    );
    assert.deepEqual(
      ['tikv_for_disk', 'tikv_for_load'].map((name) => inputs.get(name)?.value.mid),
      [12, 3],
    );
  });

  it('have TiDB before TiFlash, also if TiFlash shares the machines of TiKV', () => {
    const files = filesOf(three, 'workload: { data: 1 GB, qps: 100 }').map((file) => ({
      ...file,
      text: file.text.replace('pd_servers:', 'tiflash_servers: [{ host: 10.0.1.1 }, { host: 10.0.2.1 }]\n$&'),
    }));
    const described = descriptionOf(files);
    assert.deepEqual(
      countersOf(described, described.demand)
        .map(({ component }) => component)
        .slice(0, 3),
      ['tikv', 'tidb', 'tiflash'],
    );
  });
});

describe('growing data', () => {
  for (const [month, factor] of [
    [0, 1],
    [12, 1.5],
    [24, 2.25],
  ] as const)
    it(`takes ${factor} times the storage after ${month} months at 50 % a year`, () => {
      const { demand } = descriptionOf(filesOf(six, 'workload: { sizeOnDisk: 1 TB, growth: 50 %/year }'));
      assert.equal(storageGrowthOf(demand, month).toFixed(2), factor.toFixed(2));
    });

  it('is written at the observed rate', () => {
    const { demand } = descriptionOf(filesOf(six, 'workload: { data: 1 TB }\nobserved: { ingest: 7 MB/s }'));
    assert.equal(demand.sheet.value('write_rate')?.mid, 7e6);
  });

  // A zone's last disk takes a third of the data, and has room for 0.74 TB. So repairs leave the zone above 2.22 TB.
  const rows = [
    ['2 TB', 'never'],
    ['2 TB, growth: 50 %/year', 'later'],
    ['3 TB', 'today'],
  ] as const;
  for (const [used, when] of rows)
    it(`of ${used} is repaired across zones: ${when}`, () => {
      const price = sizedRepairPrice(descriptionOf(filesOf(six, `workload: { sizeOnDisk: ${used} }`)), 12);
      assert.equal(
        price ? (render(price, 'en').startsWith('In 12 months') ? 'later' : 'today') : 'never',
        when,
      );
    });
});

describe('the reason for more cores', () => {
  it('shows that twice the cores halve the use', () => {
    // The needed cores are those at which the use is 80 %.
    const files = filesOf(three, 'workload: { qps: 1000 }\nformulas: { tidb_cores_needed: 30 }');
    const larger = files.map((file) => ({ ...file, text: file.text.replace('cpu: 10', 'cpu: 20') }));
    const causes = { present: [], purchases: [], ordered: [] };
    const [reason] = rendered<Reason[]>(
      loadReasons(descriptionOf(files), descriptionOf(larger), causes, 0, undefined),
      'en',
    );
    assert.deepEqual(
      reason?.rows.map(({ cells }) => cells.slice(0, 2)),
      [
        ['3 TiDB of 10 cores (present)', '80 %'],
        ['3 TiDB of 20 cores', '40 %'],
      ],
    );
  });
});
