import { strict as assert } from 'node:assert';
import { change } from '#core/index';
import { clusterOf, type Shape } from './cluster';

const plan = 'workload: { sizeOnDisk: 4.5 TB }\nobserved: { regions: 54000, otherFiles: 0 }';

function planned(minutes: number, before: Partial<Shape> = {}, after: Partial<Shape> = {}) {
  const answer = change(
    clusterOf({ zones: [2, 2, 2], plan, ...before }),
    clusterOf({ plan, ...before, zones: [3, 3, 3], ...after }),
    { withinMs: minutes * 60_000 },
  );
  assert.ok(answer.ok);
  return answer.result;
}

const limitsIn = (blocks: readonly { readonly commands: readonly string[] }[]) =>
  blocks.flatMap(({ commands }) => commands.flatMap((line) => /^pd store limit (.+)/.exec(line)?.[1] ?? []));

// Each new store takes a third of its zone's 54,000 replicas: 18,000, or 500 GB. At 15 a minute, that takes 20 hours.
describe('a change with a deadline', () => {
  it('ends in 600 minutes with a limit of about 30, and restores 15', () => {
    const { storeLimit = 0, steps, rollback, minutes } = planned(600);
    assert.ok(storeLimit >= 30 && storeLimit <= 33, `${storeLimit}`);
    assert.ok(minutes && minutes.mid <= 600);
    assert.deepEqual(limitsIn(steps), [`all ${storeLimit}`, 'all 15']);
    assert.deepEqual(limitsIn(rollback), [`all ${storeLimit}`, 'all 15']);
  });

  it('keeps the limit if that is fast enough', () => {
    const { storeLimit, steps, ok } = planned(24 * 60);
    assert.deepEqual([ok, storeLimit, limitsIn(steps)], [true, undefined, []]);
  });

  it('fails below the 90 minutes that the highest limit needs, and succeeds in the time that it advises', () => {
    const { outcome, refused } = planned(60);
    assert.deepEqual([outcome.status, outcome.decidedBy], ['failed', 'deadline']);
    const advised = Number(/--within (\d+)min/.exec(refused[0]?.instead ?? '')?.[1]);
    assert.ok(advised >= 90 && advised <= 105, `${advised}`);
    assert.ok(planned(advised).ok);
  });

  it('also speeds up a scale-in @all', () => {
    const { storeLimit = 0, minutes } = planned(300, { zones: [3, 3, 3] }, { zones: [2, 2, 2] });
    // Three stores leave in turn, and two share the 18,000 replicas of each: 3 × 9,000 ÷ 300 = 90.
    assert.ok(storeLimit >= 90 && storeLimit <= 99 && minutes && minutes.mid <= 300, `${storeLimit}`);
  });

  it('restores the limit of TiFlash too', () => {
    const { steps } = planned(600, { topology: 'tiflash_servers: [{ host: 10.0.1.50 }]' });
    assert.deepEqual(limitsIn(steps).slice(1), ['all 15', 'all engine tiflash 30']);
  });

  it('restores the limits that saved output shows', () => {
    const ids = [11, 12, 21, 22, 31, 32];
    const stores = ids.map((id) => {
      const zone = Math.floor(id / 10);
      const labels = Object.entries({ zone: `z${zone}`, host: `h${id}` }).map(([key, value]) => ({
        key,
        value,
      }));
      return {
        store: { id, address: `10.0.${zone}.${10 + (id % 10)}:20160`, labels, state_name: 'Up' },
        status: { capacity: '2TB', available: '1250GB', used_size: '750GB', region_count: 27_000 },
      };
    });
    const limits = ids.map((id) => [id, { 'add-peer': id === 21 ? 5 : 15, 'remove-peer': 15 }]);
    const files = {
      'state/store.json': JSON.stringify({ count: 6, stores }),
      'state/config.json': JSON.stringify({
        replication: { 'max-replicas': 3, 'location-labels': 'zone,host' },
        schedule: { 'store-limit': Object.fromEntries(limits) },
      }),
    };
    assert.deepEqual(limitsIn(planned(600, { files }).steps).slice(1), ['all 15', '21 5 add-peer']);
  });

  it('promises nothing if the amount of data is unknown', () => {
    const { outcome, storeLimit } = planned(60, { plan: '' });
    assert.deepEqual([outcome.status, outcome.decidedBy, storeLimit], ['unknown', 'deadline', undefined]);
  });

  it('fails if the commands alone take longer', () => {
    const { outcome, refused } = planned(1, {}, { zones: [2, 2, 2], tidb: 4 });
    assert.equal(outcome.status, 'failed');
    assert.match(refused[0]?.reason ?? '', /store limit .*not help/);
  });
});
