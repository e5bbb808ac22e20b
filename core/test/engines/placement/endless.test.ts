import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import type { Choose } from '#core/engines/placement/choice';
import { checkRegion } from '#core/engines/placement/controller/check-region';
import type { ClusterView } from '#core/engines/placement/model/cluster-view';
import type { Operator } from '#core/engines/placement/model/operator';
import type { Region } from '#core/engines/placement/model/region';
import type { PdRule } from '#core/engines/placement/model/rule';
import type { Store } from '#core/engines/placement/model/store';
import { applyOperator } from '#core/engines/placement/operator/apply';
import { Influence } from '#core/engines/placement/operator/influence';
import { balanceLeader } from '#core/engines/placement/schedulers/balance-leader';
import { balanceRegion } from '#core/engines/placement/schedulers/balance-region';
import { RegionIndex } from '#core/engines/placement/schedulers/region-index';
import { scatterRegion } from '#core/engines/placement/schedulers/scatter';
import { noCounts } from '#core/engines/placement/schedulers/scatter-counts';
import { allKeys, type SchedulerRound, searchAll } from '#core/engines/placement/schedulers/scheduling';
import { runs } from '../../../../tools/mocha/runs';
import { seeded } from './settle/pd-result';
import { Tally } from './settle/tally';
import { config, region, store, view, voterRule } from './sketch';

const anyLabels = fc.constantFrom(
  '',
  'zone=z1 host=h1',
  'zone=z2 host=h3',
  'zone=z3 host=h4',
  'zone=z1',
  'zone=z2 host=h1',
  'zone=Z2 host=h2',
  'zone=z3 zone=z1',
  'zone= host=h1',
  'engine=tiflash',
  '$mode=odd zone=z1',
  'specialUse=reserved',
);

/** The first eight times as often as each of the others. */
function usually<T>(first: T, ...others: readonly T[]): readonly T[] {
  return [...Array.from({ length: 8 }, () => first), ...others];
}

const anyStore = fc.record({
  /** It has the id of the store before it. */
  isTwin: fc.constantFrom(false, false, false, false, false, true),
  labels: anyLabels,
  nodeState: fc.constantFrom(...usually<Store['nodeState']>('Serving', 'Preparing', 'Removing', 'Removed')),
  heardMs: fc.constantFrom(...usually<number | null>(0, null, -30_000, -7_200_000)),
  isBusy: fc.constantFrom(...usually(false, true)),
  full: fc.constantFrom(...usually(0, 0.95)),
});
type DrawnStore = typeof anyStore extends fc.Arbitrary<infer T> ? T : never;

function stored({ isTwin, labels, nodeState, heardMs, isBusy, full }: DrawnStore, at: number): Store {
  const id = isTwin ? at : at + 1;
  const made = store(`${id} ${labels}`.trim(), { lastHeartbeatMs: heardMs, isBusy, nodeState });
  const usedBytes = made.capacityBytes * full;
  const availableBytes = made.capacityBytes - usedBytes;
  return {
    ...made,
    usedBytes,
    availableBytes,
    averageAvailableBytes: availableBytes,
    // What fills a disk is other Regions: the score would not make sense otherwise.
    regionSizeMib: usedBytes / 2 ** 20,
    regionCount: full * 1000,
  };
}

const constraints = fc.constantFrom<PdRule['labelConstraints']>(
  [],
  [],
  [{ key: 'zone', op: 'in', values: ['z1'] }],
  [{ key: 'zone', op: 'notIn', values: ['z1'] }],
  [{ key: 'zone', op: 'in', values: ['nowhere'] }],
  [{ key: 'engine', op: 'in', values: ['tiflash'] }],
  [{ key: 'host', op: 'notExists', values: [] }],
);

/** Rules that hold one another up, or cannot be met, among them. */
const anyRules = fc.array(
  fc.record({
    role: fc.constantFrom<PdRule['role']>('voter', 'voter', 'follower', 'learner'),
    count: fc.integer({ min: 1, max: 4 }),
    labelConstraints: constraints,
    locationLabels: fc.constantFrom<readonly string[]>([], ['zone'], ['zone', 'host'], ['nothing']),
    isolationLevel: fc.constantFrom('', '', 'zone', 'nothing'),
  }),
  { maxLength: 3 },
);

const places = fc.uniqueArray(fc.integer({ min: 1, max: 7 }), { minLength: 1, maxLength: 5 });
const anyRegion = fc.tuple(places, fc.constantFrom('', '', 'l'));

const clusters = fc.record({
  stores: fc
    .array(anyStore, { minLength: 4, maxLength: 9 })
    .chain((list) => fc.constantFrom(...usually(list, [], list.slice(0, 1)))),
  rules: anyRules,
  regions: fc.array(anyRegion, { minLength: 1, maxLength: 5 }),
  sizeMib: fc.constantFrom(0, 1, 96, 300),
  maxReplicas: fc.integer({ min: 0, max: 5 }),
  enablePlacementRules: fc.boolean(),
  locationLabels: fc.constantFrom<readonly string[]>([], ['zone'], ['zone', 'host'], ['zone', 'zone']),
  isolationLevel: fc.constantFrom('', '', 'zone'),
  seed: fc.nat(),
});
type Drawn = typeof clusters extends fc.Arbitrary<infer T> ? T : never;

/** Plays the patrol and the balancers until nothing moves, each operator done at once. */
class Game {
  regions: readonly Region[];
  readonly made: string[][];
  private readonly tally: Tally;
  private readonly parts: Parameters<typeof view>[1];
  private readonly choose: Choose;
  private nextPeerId = 10_000;

  constructor(drawn: Drawn) {
    this.choose = seeded(drawn.seed);
    this.tally = new Tally(drawn.stores.map(stored));
    const { maxReplicas, enablePlacementRules, locationLabels, isolationLevel } = drawn;
    this.parts = {
      rules: drawn.rules.map((rule, at) => ({ ...voterRule, id: `r${at}`, index: at, ...rule })),
      config: config(
        { regionScheduleLimit: 100, leaderScheduleLimit: 100 },
        { maxReplicas, enablePlacementRules, locationLabels, isolationLevel },
      ),
    };
    const key = (at: number) => (at === 0 || at === drawn.regions.length ? '' : `${at}0`);
    this.regions = drawn.regions.map(([ids, learner], at) => {
      const text = ids.map((id, place) => (place === 0 ? `${id}*` : `${id}${learner}`)).join(' ');
      return region(text, {
        id: at + 1,
        startKey: key(at),
        endKey: key(at + 1),
        approximateSizeMib: drawn.sizeMib,
      });
    });
    for (const one of this.regions) this.tally.add(one);
    this.made = this.regions.map(() => []);
  }

  get view(): ClusterView {
    return view(this.tally.all(), this.parts);
  }

  /** How many operators were made in a round. */
  round(): number {
    const made =
      this.patrolled() + this.scheduled(balanceRegion) + this.scheduled((one) => balanceLeader(one, 4));
    return made;
  }

  private patrolled(): number {
    const running = this.regions.flatMap(
      (region) =>
        checkRegion({
          view: this.view,
          region,
          adjacent: { previous: undefined, next: undefined },
          choose: this.choose,
          running: () => 0,
          memory: { merge: { recentlySplit: new Set(), runningMs: 0 } },
        }).operators,
    );
    for (const operator of running) this.apply(operator);
    return running.length;
  }

  private scheduled(scheduler: (scheduling: SchedulerRound) => readonly Operator[]): number {
    const regions = new RegionIndex(this.regions);
    const made = scheduler({
      view: this.view,
      regions,
      choose: this.choose,
      search: searchAll,
      influence: new Influence(),
      averageRegionSizeMib: regions.averageSizeMib,
      ranges: allKeys,
    });
    for (const operator of made) this.apply(operator);
    return made.length;
  }

  private apply(operator: Operator): void {
    const at = operator.regionId - 1;
    const before = this.regions[at];
    assert.ok(before !== undefined);
    const after = applyOperator(before, operator, () => this.nextPeerId++);
    this.tally.remove(before);
    this.tally.add(after);
    this.regions = this.regions.with(at, after);
    this.made[at]?.push(operator.description);
  }
}

/** More than the copies that are to be placed and moved. */
const most = 12;

/**
 * PD's own loops, for which it takes two rules. Where nobody can serve one of them, PD moves a peer of another away to a
 * store that would do as well, and back. And a better place is sought among the copies of all rules of a role, while
 * balance-region looks at those of one. The play of `settle` leaves such a Region alone.
 */
function isCaught(made: readonly string[]): boolean {
  const last = made.slice(-3);
  const swaps = last.some((each) => each.startsWith('replace-rule-swap-fit'));
  const disagrees = last.includes('move-to-better-location') && last.includes('balance-region-scheduler');
  return made.length > most && (swaps || disagrees);
}

describe('PD on any cluster', () => {
  it('reaches a stable state, with a bounded number of operators for each Region', () => {
    fc.assert(
      fc.property(clusters, (drawn) => {
        const game = new Game(drawn);
        let quiet = 0;
        for (let round = 0; quiet < 3 && round < 60; round++) quiet = game.round() === 0 ? quiet + 1 : 0;
        const isAnyCaught = game.made.some(isCaught);
        assert.ok(!isAnyCaught || (drawn.enablePlacementRules && drawn.rules.length > 1));
        assert.ok(quiet >= 3 || isAnyCaught, 'moves for ever');
        for (const [at, one] of game.regions.entries()) {
          const made = game.made[at] ?? [];
          assert.ok(made.length <= most || isAnyCaught, `${made.slice(-6).join(', ')} for Region ${one.id}`);
          const stores = one.peers.map(({ storeId }) => storeId);
          assert.equal(new Set(stores).size, stores.length, 'two peers on a store');
          assert.ok(
            one.peers.some(({ role }) => role === 'voter'),
            'no voter left',
          );
          assert.ok(one.leader === null || stores.includes(one.leader.storeId), 'a leader that is no peer');
        }
      }),
      { ...runs(250), endOnFailure: true },
    );
  });

  it('never throws while scattering, and counts every store once', () => {
    let scattered = 0;
    fc.assert(
      fc.property(clusters, (drawn) => {
        const game = new Game(drawn);
        let counts = noCounts;
        for (const one of game.regions) {
          const found = scatterRegion(one, { view: game.view, choose: seeded(drawn.seed), counts });
          counts = found.counts;
          if (!found.ok || found.operator === undefined) continue;
          scattered++;
          const after = applyOperator(one, found.operator, () => 20_000);
          assert.equal(after.peers.length, one.peers.length);
          assert.ok(after.peers.some(({ id }) => id === after.leader?.id));
        }
        for (const placed of counts.peers.values()) {
          for (const count of placed.values()) assert.ok(count <= game.regions.length);
        }
      }),
      // PD scatters only a Region that has all its copies, which few drawn ones have.
      { ...runs(2000, 600), endOnFailure: true },
    );
    assert.ok(scattered > 0, 'no Region was scattered');
  });
});
