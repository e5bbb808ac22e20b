import { strict as assert } from 'node:assert';
import { change, simulate } from '#core/index';
import { eachPair } from '../../../../tools/mocha/combinations';
import { stated } from '../../stated';

type Layout = 'unlabelled' | 'zones' | 'isolated' | 'Kubernetes';
const gib = 2 ** 30;

/** Returns a cluster whose stores are dealt to three zones in turn. A disk of 0 bytes is left unstated. */
function filesOf(layout: Layout, count: number, diskBytes: number, plan = '') {
  const stores = Array.from({ length: count }, (_, at) => {
    const labels = `, config: { server.labels: { zone: z${at % 3}, host: h${at} } }`;
    return `{ host: 10.0.0.${at + 1}${layout === 'unlabelled' ? '' : labels} }`;
  });
  const isolation = layout === 'isolated' ? ', replication.isolation-level: zone' : '';
  const tiup = `${layout === 'unlabelled' ? '' : `server_configs: { pd: { replication.location-labels: [zone, host]${isolation} } }`}
pd_servers: [{ host: 10.0.1.1 }, { host: 10.0.1.2 }, { host: 10.0.1.3 }]
tidb_servers: [{ host: 10.0.1.4 }, { host: 10.0.1.5 }]
tikv_servers: [${stores.join(', ')}]`;
  const manifest = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: a }
spec:
  version: v8.5.0
  pd: { baseImage: pingcap/pd, replicas: 3, requests: { storage: 10Gi }, config: {} }
  tidb: { baseImage: pingcap/tidb, replicas: 2, config: {} }
  tikv: { baseImage: pingcap/tikv, replicas: ${count}, requests: { storage: "${diskBytes}" }, config: {} }`;
  const disk =
    layout === 'Kubernetes' || diskBytes === 0 ? '' : `hardware: { tikv: { disk: ${diskBytes} B } }\n`;
  return [
    { path: 'a.yaml', text: layout === 'Kubernetes' ? manifest : tiup },
    { path: 'a.plan.yaml', text: disk + plan },
  ];
}

function run(files: ReturnType<typeof filesOf>, fail: string) {
  const answer = simulate(files, { fail });
  assert.ok(answer.ok, JSON.stringify(answer));
  const { stores, repair } = answer.result;
  const fills = (when: 'before' | 'after') =>
    stores.map((store) => store[when].usedBytes / store.capacityBytes);
  assert.ok(Math.max(...fills('after')) < 0.82, `${fills('after')}`);
  assert.ok(repair?.blockedBy.every(({ reason }) => reason !== 'low-space'));
  return { ...answer.result, fill: fills('before').reduce((a, b) => a + b) / stores.length };
}

describe('the assumed amount of data', () => {
  // Data may take 80 % less the placeholder file of 1 %. Of 10 GiB, TiKV reserves 5, and its placeholder takes 1.
  // On machines, ext4 reserves another 5 %.
  const disks = [
    [10 * gib, 0.4],
    [100 * gib, 0.79],
    [2e12, 0.79],
  ] as const;
  // The mean fill as a share of the fullest disk's fill after the worst repair, for 3, 4, 5, 6, 9 and 12 stores.
  // Up to 6 stores in zones, one store ends with a whole replica. With more, a zone's loss leaves two thirds.
  const shares = [
    ['unlabelled', ['10.0.0.1'], [1, 3 / 4, 4 / 5, 5 / 6, 8 / 9, 11 / 12]],
    ['Kubernetes', ['a-tikv-0'], [1, 3 / 4, 4 / 5, 5 / 6, 8 / 9, 11 / 12]],
    ['zones', ['10.0.0.1', 'zone=z0'], [1, 3 / 4, 3 / 5, 1 / 2, 2 / 3, 2 / 3]],
    ['isolated', ['10.0.0.1'], [1, 3 / 4, 3 / 5, 1 / 2, 2 / 3, 3 / 4]],
  ] as const;
  const counts = [3, 4, 5, 6, 9, 12];
  for (const [[layout, failures, byCount], count, [bytes, usable]] of eachPair(shares, counts, disks))
    it(`fits the repairs of ${count} stores of ${bytes} bytes, ${layout}${count === 3 || count === 9 ? '' : ' @all'}`, () => {
      const limit = (usable - (layout === 'Kubernetes' ? 0 : 0.05)) * (byCount[counts.indexOf(count)] ?? 0);
      for (const failure of failures) {
        const { fill } = run(filesOf(layout, count, bytes), failure);
        assert.ok(Math.abs(fill - Math.min(0.6, 0.95 * limit)) < 0.001, `${fill}`);
      }
    });

  // The assumed fill is 95 % of the limit, which is 74 % × 2/3. That is 46.9 % of 13.5 TB.
  for (const plan of ['workload: { sizeOnDisk: 6.3315 TB }', 'observed: { storeUsed: 46.9 % }'])
    it(`gives the figures of “${plan}”`, () => {
      const assumed = run(filesOf('zones', 9, 0), 'zone=z0');
      assert.match(assumed.timeAssumes ?? '', /46\.9 % full/);
      const figures = ({ repair, stores }: typeof assumed) => [
        [repair?.endsMs, repair?.bytes, repair?.regions],
        stores.map(({ after }) => after.peers),
      ];
      assert.deepEqual(figures(run(filesOf('zones', 9, 1.5e12, plan), 'zone=z0')), figures(assumed));
    });

  it('follows a stated share of unknown disks', () => {
    const { timeAssumes } = run(filesOf('zones', 9, 0, 'observed: { storeUsed: 20 % }'), '10.0.0.1');
    assert.match(timeAssumes ?? '', /2\.7 TB .* 20 % full/);
  });

  it('does not lower a stated share that finds no room', () => {
    const answer = simulate(filesOf('isolated', 9, 0, 'observed: { storeUsed: 60 % }'), { fail: '10.0.0.1' });
    assert.ok(answer.ok);
    assert.equal(answer.result.repair?.blockedBy[0]?.reason, 'low-space');
  });

  it('is halved for a larger loss, and the answer says how full the disks may be', () => {
    // The last store of the zone gets three times its data, so it may start at 80 % / 3.
    const result = run(filesOf('isolated', 9, 0), '10.0.0.1,10.0.0.4');
    assert.match(result.timeAssumes ?? '', /23\.\d % full/);
    assert.match(stated(result, 'lowered-fill'), /\b25 % full/);
  });

  it('refuses no scale-in', () => {
    const answer = change(filesOf('unlabelled', 6, 1e11), filesOf('unlabelled', 3, 1e11));
    assert.ok(answer.ok);
    assert.ok(answer.result.ok);
  });
});
