/** Other tests check that the commands agree. These check that the answers for small clusters point the right way. */
import { strict as assert } from 'node:assert';
import { holdsOf } from '#core/answers/size/holds/holds';
import { trialSize } from '#core/answers/size/quick-size';
import { toEnd } from '#core/base/steps';
import { comparingVersions } from '#core/commands/compare/compare';
import { otherVersion } from '#core/commands/compare/versions';
import { openToday } from '#core/commands/open-proposal';
import { simulate } from '#core/index';
import { someOf } from '../../../../tools/mocha/runs';
import { size } from '../../lazy-size/library';
import {
  descriptionOf,
  filesOf,
  gib,
  nameOf,
  type Ordinary,
  ordinaryValues,
  pairedClusters,
  roomByHand,
} from './clusters';

/** Adds a test for each example, and for some clusters of the sweep. */
function law(
  title: string,
  examples: readonly Ordinary[],
  sweep: readonly Ordinary[],
  holds: (cluster: Ordinary) => void,
) {
  const others = sweep.filter((cluster) => !examples.map(nameOf).includes(nameOf(cluster)));
  describe(title, () => {
    for (const cluster of examples) it(nameOf(cluster), () => holds(cluster));
    for (const cluster of someOf(others, 2)) it(`${nameOf(cluster)} @all`, () => holds(cluster));
  });
}

const ordinary = (
  stores: number,
  labels: Ordinary['labels'],
  diskGib: number,
  platform: Ordinary['platform'] = 'tiup',
): Ordinary => ({ stores, labels, diskBytes: diskGib * gib, platform });

const paired = pairedClusters();

/** The room depends on the count, the labels and the disk together, so it gets all their combinations. */
const everyLayout = ordinaryValues.diskBytes.flatMap((diskBytes) =>
  pairedClusters({ diskBytes: [diskBytes] }),
);

/** Returns what `compare` says on each changed cluster. It leaves out the change plans, which no law reads. */
function differences(today: Ordinary, ...changes: Partial<Ordinary>[]) {
  const [files, options] = [filesOf(today), { language: 'en' } as const];
  const versions = changes.map((change) =>
    otherVersion(files, filesOf({ ...today, ...change }), undefined, options),
  );
  assert.ok(versions.every(({ proposal }) => proposal.ok));
  const { result } = toEnd(
    comparingVersions('today', openToday(files, options), versions, options, 'figures'),
  );
  const [, first = assert.fail(), ...others] = result.options;
  return [first, ...others] as const;
}

const withData = (cluster: Ordinary, bytes: number) =>
  filesOf(cluster, `workload: { sizeOnDisk: ${Math.round(bytes)} B, qps: 100 }`);

function lacksStores(cluster: Ordinary, bytes: number): boolean {
  const { needs } = trialSize(descriptionOf(withData(cluster, bytes)), { language: 'en' });
  return needs.some(({ component, short }) => component === 'tikv' && short !== null);
}

describe('the answers for ordinary clusters', () => {
  law('give the room that arithmetic gives', paired, everyLayout, (cluster) => {
    const [inPlace, anywhere] = roomByHand(cluster);
    const { usedBytes, usedBytesInPlace, innodbSize } = holdsOf(descriptionOf(filesOf(cluster)));
    assert.ok(Math.abs((usedBytes ?? 0) / anywhere - 1) < 0.005, `${usedBytes}`);
    assert.ok(Math.abs((usedBytesInPlace ?? 0) / inPlace - 1) < 0.005, `${usedBytesInPlace}`);
    assert.ok(innodbSize && innodbSize.low > innodbSize.high / 4);
    assert.deepEqual(
      [0.98, 1.02].map((share) => lacksStores(cluster, share * anywhere)),
      [false, true],
    );
  });

  law('call larger disks a gain', [ordinary(3, 'zones', 100, 'kubernetes')], paired, (cluster) => {
    const [{ gains, drawbacks }] = differences(cluster, { diskBytes: 2 * cluster.diskBytes });
    assert.ok(gains.some(({ what }) => what === 'capacity'));
    assert.deepEqual(drawbacks, []);
  });

  law(
    'call one more store in each zone a gain',
    [ordinary(3, 'zones', 10), ordinary(4, 'zones', 100)],
    pairedClusters({ labels: ['zones', 'isolated'] }),
    (cluster) => {
      const [{ gains, drawbacks }] = differences(cluster, { stores: cluster.stores + 3 });
      assert.notDeepEqual(gains, []);
      assert.deepEqual(drawbacks, []);
    },
  );

  law(
    'let correct labels cost no survival, and room only in unequal zones or on small disks',
    [ordinary(6, 'none', 100)],
    pairedClusters({ labels: ['none'] }),
    (cluster) => {
      const [{ drawbacks }] = differences(cluster, { labels: 'zones' });
      const mayCostRoom = cluster.stores % 3 !== 0 || cluster.diskBytes <= 25 * gib;
      assert.deepEqual(
        drawbacks.filter(({ what }) => what === 'survival' || (what === 'capacity' && !mayCostRoom)),
        [],
      );
    },
  );

  law(
    'name fewer than three replicas as the first drawback',
    [ordinary(3, 'none', 10)],
    paired,
    (cluster) => {
      const options = differences(cluster, { replicas: 1 }, { replicas: 2 });
      assert.deepEqual(
        options.map(({ drawbacks }) => drawbacks[0]?.what),
        ['survival', 'survival'],
      );
    },
  );

  law(
    'ask for no node back if a tenth more data follows a saving',
    [ordinary(9, 'none', 100)],
    pairedClusters({ stores: [9, 12] }),
    (cluster) => {
      const [roomOfSix] = roomByHand({ ...cluster, stores: 6 });
      const counts = [0.5, 0.95].flatMap((share) => {
        const answer = size(withData(cluster, share * roomOfSix));
        assert.ok(answer.ok);
        const stores = answer.result.saving?.nodes.find(({ component }) => component === 'tikv')?.count;
        if (stores === undefined) return [];
        assert.equal(lacksStores({ ...cluster, stores }, 1.1 * share * roomOfSix), false);
        assert.ok(cluster.labels === 'none' ? stores > 3 : stores >= 6 && stores % 3 === 0, `${stores}`);
        return stores;
      });
      assert.notDeepEqual(counts, []);
    },
  );

  law('end no repair clearly above PD’s limit', [ordinary(4, 'isolated', 100)], paired, (cluster) => {
    const fail = cluster.platform === 'tiup' ? '10.0.1.11' : 'store=shop-tikv-0';
    for (const files of [filesOf(cluster), withData(cluster, 1.1 * roomByHand(cluster)[1])]) {
      const answer = simulate(files, { fail });
      assert.ok(answer.ok);
      // PD balances a disk that starts above its limit, which can take another one above it too.
      const fullest = Math.max(...answer.result.stores.map(({ before }) => before.usedBytes));
      for (const { after, capacityBytes } of answer.result.stores)
        assert.ok(
          after.usedBytes <= Math.max(fullest, 0.82 * capacityBytes),
          `${after.usedBytes / capacityBytes}`,
        );
    }
  });
});
