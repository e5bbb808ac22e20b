import { strict as assert } from 'node:assert';
import * as fc from 'fast-check';
import { cached } from '#core/base/collections/maps';
import { randomStream } from '#core/base/random';
import { toEnd } from '#core/base/steps';
import { matchesConstraints } from '#core/engines/placement/label-constraint';
import type { PdRule } from '#core/engines/placement/model/rule';
import { blankStore, type Store } from '#core/engines/placement/model/store';
import { regionScoreKeyOf } from '#core/engines/placement/settle/load';
import { noStore } from '#core/engines/placement/settle/rows';
import { type Sample, type SampleSpec, sampling } from '#core/engines/placement/settle/sample';
import { runs } from '../../../../../tools/mocha/runs';
import { store, view, voterRule } from '../sketch';
import { type Playable, smallClusters } from './clusters';
import { played } from './pd-result';
import type { SettlePlay } from './run-pd';
import { variedClusters } from './varied';

const gib = 1024 ** 3;
const count = 4096;

/** Samples one class of data, whose copies together take `dataBytes`. */
function sampleOf(
  spec: Pick<SampleSpec, 'view' | 'dice'> & { rules: readonly PdRule[]; dataBytes: number; count: number },
): Sample {
  const copyBytes = spec.dataBytes / spec.rules.reduce((copies, rule) => copies + rule.count, 0);
  const [sample] = toEnd(sampling({ ...spec, classes: [{ ...spec, copyBytes }] }));
  assert.ok(sample);
  return sample;
}

function sampled({ view: cluster, usedGib = 50 }: Playable, seed = 1): Sample {
  const rules = cluster.rules.rulesFor('', '');
  const dice = randomStream(seed, 'sample');
  return sampleOf({ view: cluster, rules, dataBytes: usedGib * gib, count, dice });
}

const samples = new Map<Playable, Sample>();
const sharedSample = (cluster: Playable) => cached(samples, cluster, () => sampled(cluster));

/** Only in one cluster does PD leave Regions less isolated than they could be. */
function assertStuckShare({ name }: Playable, { stuckShare }: Sample): void {
  if (name === 'two stores without a zone, on hosts of their own')
    assert.equal(Math.round(stuckShare * 100), 32);
  else assert.equal(stuckShare, 0);
}

/** The ids of the stores of each Region, ascending. */
function copysets(spec: Pick<SampleSpec, 'view'>, { rows }: Sample): readonly (readonly number[])[] {
  return Array.from({ length: rows.count }, (_, row) =>
    [...rows.storeIndexes.subarray(row * rows.width, (row + 1) * rows.width)]
      .filter((place) => place !== noStore)
      .map((place) => spec.view.stores[place]?.id ?? 0)
      .sort((a, b) => a - b),
  );
}

/** The share of the Regions with copies on both of two stores. */
function pairShares(regions: readonly (readonly number[])[]): ReadonlyMap<string, number> {
  const shares = new Map<string, number>();
  for (const stores of regions) {
    stores.forEach((a, at) => {
      for (const b of stores.slice(at + 1)) {
        shares.set(`${a} ${b}`, (shares.get(`${a} ${b}`) ?? 0) + 1 / regions.length);
      }
    });
  }
  return shares;
}

/** Where stores are unequal, or a Region can be stuck, growth leaves a trace in a cluster that was only just filled. */
const historic = [
  'weights of one and two',
  'weights of one, two and four',
  'disks of 500 GiB and 1.5 TiB, six tenths full',
  'two stores without a zone, on hosts of their own',
];
const trace = ({ name }: Playable) => (historic.includes(name) ? 0.05 : 0);

/** Each pair of stores has the Regions in common that the plays leave on both. */
function assertSamePairs(cluster: Playable, plays: readonly SettlePlay[], sample: Sample): void {
  const stores = plays.flatMap(({ settled }) =>
    settled.regions.map(({ peers }) => peers.map(({ storeId }) => storeId).sort((a, b) => a - b)),
  );
  const wanted = pairShares(stores);
  const found = pairShares(copysets(cluster, sample));
  // Three and a half times the deviation of as many Regions drawn at random: there are many pairs.
  const tolerance = (share: number) =>
    3.5 * Math.sqrt(Math.max(0.02, share * (1 - share)) / stores.length) + trace(cluster);
  for (const pair of new Set([...wanted.keys(), ...found.keys()])) {
    const [want, got] = [wanted.get(pair) ?? 0, found.get(pair) ?? 0];
    assert.ok(Math.abs(want - got) < tolerance(got), `${pair}: ${got}, played ${want}`);
  }
}

// `sampledBytes` relies on this to keep one sample for every amount of data.
describe('a sample on equal stores', () => {
  for (const cluster of smallClusters.filter(
    ({ view }) => new Set(view.stores.map(regionScoreKeyOf)).size === 1,
  ))
    it(`${cluster.name}: does not depend on the amount of data @all`, () => {
      const [little, much] = [5, 5000].map((usedGib) => sampled({ ...cluster, usedGib }).rows.storeIndexes);
      assert.deepEqual(little, much);
    });
});

describe('a sample of what a cluster settles to', () => {
  for (const cluster of smallClusters) {
    it(`${cluster.name}: each store holds what the settings lead to`, () => {
      const { peerShares } = sharedSample(cluster);
      assertStuckShare(cluster, sharedSample(cluster));
      peerShares.forEach((share, at) => {
        assert.ok(Math.abs(100 * share - (cluster.peers[at] ?? 0)) < 0.7, `${peerShares}`);
      });
    });

    it(`${cluster.name}: pairs of stores hold the same share as in a full simulation of PD${trace(cluster) === 0 ? ' @all' : ''}`, () => {
      const plays = [1, 2].map((seed) => played(cluster, 120, seed));
      assertSamePairs(cluster, plays, sharedSample(cluster));
    });
  }

  for (const cluster of variedClusters) {
    it(`${cluster.name}: stores, leaders and pairs match a full simulation of PD${trace(cluster) === 0 ? ' @all' : ''}`, () => {
      const count = 100;
      const plays = [1, 2].map((seed) => played(cluster, count, seed));
      const sample = sharedSample(cluster);
      const mean = (of: (store: Store) => number, at: number) =>
        plays.reduce((sum, { settled }) => sum + of(settled.view.stores[at] ?? blankStore), 0) / 2;
      cluster.view.stores.forEach(({ leaderWeight }, at) => {
        const peers = mean(({ regionCount }) => regionCount, at) / count;
        assert.ok(Math.abs((sample.peerShares[at] ?? 0) - peers) < 0.02 + trace(cluster), `peers at ${at}`);
        // balance-leader takes its tolerance of five off the source and adds it to the target, so stores rest ten apart.
        const leaders = mean(({ leaderCount }) => leaderCount, at);
        const off = Math.abs((sample.leaderShares[at] ?? 0) * count - leaders);
        assert.ok(off < 10 * Math.max(1, leaderWeight), `leaders at ${at}: ${off}`);
      });
      assertSamePairs(cluster, plays, sample);
      assertStuckShare(cluster, sample);
    });
  }

  it('places leaders as the rules require, and the other leaders evenly', () => {
    const leaders = (name: string) => {
      const cluster = smallClusters.find((each) => each.name === name);
      return cluster === undefined
        ? []
        : sharedSample(cluster).leaderShares.map((share) => Math.round(share * 100));
    };
    assert.deepEqual(leaders('leaders in z1, followers anywhere'), [50, 50, 0, 0, 0, 0]);
    assert.deepEqual(leaders('voters in z1 and z2, a learner in z3'), [25, 25, 25, 25, 0, 0]);
    assert.deepEqual(leaders('weights of one and two'), [11, 11, 11, 22, 22, 22]);
  });

  it('is the same for the same seed, and differs for another seed', () => {
    const [cluster] = smallClusters;
    assert.ok(cluster !== undefined);
    assert.deepEqual(sampled(cluster, 7).rows.storeIndexes, sampled(cluster, 7).rows.storeIndexes);
    assert.notDeepEqual(sampled(cluster, 7).rows.storeIndexes, sampled(cluster, 8).rows.storeIndexes);
  });
});

const zone = fc.constantFrom('', 'a', 'b', 'c');
const clusters = fc
  .record({
    stores: fc.array(fc.record({ zone, weight: fc.constantFrom(1, 1, 1, 2) }), {
      minLength: 1,
      maxLength: 12,
    }),
    rules: fc.array(
      fc.record({
        role: fc.constantFrom<PdRule['role']>('voter', 'follower', 'learner'),
        count: fc.integer({ min: 1, max: 3 }),
        within: fc.option(fc.constantFrom('a', 'b')),
        locationLabels: fc.constantFrom<readonly string[]>([], ['zone'], ['zone', 'host']),
      }),
      { minLength: 1, maxLength: 3 },
    ),
    seed: fc.integer(),
  })
  .map(({ stores, rules, seed }) => ({
    stores: stores.map((drawn, at) =>
      store(`${at + 1} host=h${at + 1}${drawn.zone === '' ? '' : ` zone=${drawn.zone}`}`, {
        regionWeight: drawn.weight,
      }),
    ),
    rules: rules.map(
      ({ within, ...rule }, at): PdRule => ({
        ...voterRule,
        ...rule,
        id: `${at}`,
        labelConstraints: within === null ? [] : [{ key: 'zone', op: 'in', values: [within] }],
      }),
    ),
    seed,
  }));

describe('a sample of any cluster', () => {
  it('puts each copy on a store that its rule allows, no two of a Region on one store, and omits none that has room', () => {
    fc.assert(
      fc.property(clusters, ({ stores, rules, seed }) => {
        const cluster = view(stores, { rules });
        const dice = randomStream(seed, 'sample');
        const { rows, peerShares } = sampleOf({ view: cluster, rules, dataBytes: gib, count: 64, dice });
        let copies = 0;
        for (let row = 0; row < rows.count; row++) {
          const taken = new Set<number>();
          rows.ruleOf.forEach(({ rule }, slot) => {
            const place = rows.at(row, slot);
            const free = stores.filter(
              (each, at) => !rows.has(row, at) && matchesConstraints(each, rule.labelConstraints),
            );
            if (place === noStore) assert.equal(free.length, 0);
            if (place === noStore) return;
            assert.ok(!taken.has(place));
            assert.ok(matchesConstraints(stores[place], rule.labelConstraints));
            taken.add(place);
            copies++;
          });
        }
        const sum = peerShares.reduce((all, share) => all + share, 0);
        assert.ok(Math.abs(sum - copies / rows.count) < 1e-9);
      }),
      runs(60),
    );
  });

  it('gives equivalent stores the same share, within the sampling error', () => {
    fc.assert(
      fc.property(clusters, ({ stores, rules, seed }) => {
        const dice = randomStream(seed, 'sample');
        const spec = { view: view(stores, { rules }), rules, dataBytes: gib, count: 1024, dice };
        const { peerShares } = sampleOf(spec);
        const kinds = new Map<string, number[]>();
        stores.forEach(({ labels, regionWeight }, at) => {
          const key = `${labels.find(({ key }) => key === 'zone')?.value} ${regionWeight}`;
          kinds.set(key, [...(kinds.get(key) ?? []), peerShares[at] ?? 0]);
        });
        for (const shares of kinds.values()) {
          assert.ok(Math.max(...shares) - Math.min(...shares) < 0.05, `${peerShares}`);
        }
      }),
      runs(40),
    );
  });
});
