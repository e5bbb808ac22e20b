import { strict as assert } from 'node:assert';
import { designed } from './wishes';

/** A snapshot of 1.2 TB. A store restores 80 % of 250 MB/s, so its three copies take 5 hours ÷ the stores, and a minute. */
const planWith = (goal: string, stock = '') => `workload: { data: 3 TB, qps: 1000 }
objectives: { survive: host, restore: ${goal} }
backups: { snapshots: 10 }
prices: { s3: 0.02 USD/GB/month }
catalogue:
  - { name: rest, cpu: 16, memory: 64 GiB, disk: 200 GB, price: 400 USD/month, for: [pd, tidb] }
  - { name: store, cpu: 16, memory: 64 GiB, disk: 4 TB, bandwidth: 250 MB/s, price: 900 USD/month, for: [tikv]${stock} }
`;

describe('a design with objectives.restore', () => {
  it('has enough stores for the restore time, and the backups on its bill', () => {
    const [design] = designed(planWith('45 min'), { isBrief: true }).result.designs;
    assert.equal(design?.nodes.find(({ component }) => component === 'tikv')?.count, 7);
    assert.equal(design.bill.find(({ what }) => what === 'backups')?.costPerMonth.mid, 240);
  });

  it('names the shortest time and the least stock where the stock is too small', () => {
    const { ok, instead } = designed(planWith('45 min', ', available: 5')).result;
    assert.equal(ok, false);
    assert.match(instead.join('\n'), /objectives.restore: 70 min.*\n.*7 machines .*“store”/);
  });

  it('is refused where no cluster is that fast @all', () => {
    const { ok, summary, instead } = designed(planWith('30 s', ', available: 5')).result;
    assert.equal(ok, false);
    assert.match(summary, /1\.2 TB.* 30 s/);
    assert.match(instead.join(), /objectives.restore: 70 min/);
  });
});
