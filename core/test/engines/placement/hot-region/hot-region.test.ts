import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { everyOutcome } from '#core/engines/placement/choice';
import type { Region } from '#core/engines/placement/model/region';
import { applyOperator } from '#core/engines/placement/operator/apply';
import {
  type HotResource,
  type Loads,
  sumLoads,
} from '#core/engines/placement/schedulers/hot-region/dimension';
import {
  type HotRegionInput,
  type HotRegionRound,
  type HotRegionState,
  initialHotRegionState,
  runHotRegionRound,
} from '#core/engines/placement/schedulers/hot-region/hot-region';
import { unexpiredMoves, withMoveEnded } from '#core/engines/placement/schedulers/hot-region/pending';
import { runs } from '../../../../../tools/mocha/runs';
import { seeded } from '../settle/pd-result';
import { region, store, view } from '../sketch';
import { flows, hotPeer, input, peersOf, told } from './sketch';

const four = [1, 2, 3, 4].map((id) => store(`${id}`));
const cluster = view(four);
const aliveAt = (nowMs: number) =>
  view(
    four.map((one) => ({ ...one, lastHeartbeatMs: nowMs })),
    { nowMs },
  );

function outcomes(
  resource: HotResource,
  asked: HotRegionInput,
  state = initialHotRegionState,
): readonly string[] {
  const all = everyOutcome((choose) =>
    told(runHotRegionRound(state, { ...asked, choose }, resource).operators),
  );
  return [...new Set(all)].sort();
}

describe('hot Regions that are written', () => {
  const regions = [1, 2, 3].map((id) => region('1* 2 3', { id }));
  const peers = peersOf(regions, () => ({ byte: 1_000_000, key: 1000 }));
  const leaders = peersOf(regions, () => ({ byte: 1_000_000, key: 1000, query: 500 }));
  const write = flows([
    { byte: 3e6, key: 3000, query: 1500 },
    { byte: 3e6, key: 3000 },
    { byte: 3e6, key: 3000 },
    {},
  ]);

  it('move from any store to the store that has no hot Region', () => {
    const found = outcomes('write-peer', input(cluster, regions, { flows: write, hotPeers: peers }));
    assert.equal(found.length, 9);
    assert.deepEqual(found.slice(0, 2), [
      '1 move-hot-write-leader: AddLearner 4, Enter +4 -1, 1→4, Leave +4 -1, RemovePeer 1',
      '1 move-hot-write-peer: AddLearner 4, Enter +4 -2, Leave +4 -2, RemovePeer 2',
    ]);
  });

  it('transfer their leaders if all leaders are on one store', () => {
    const found = outcomes('write-leader', input(cluster, regions, { flows: write, hotPeers: leaders }));
    assert.deepEqual(found, [
      '1 transfer-hot-write-leader: 1→2',
      '1 transfer-hot-write-leader: 1→3',
      '2 transfer-hot-write-leader: 1→2',
      '2 transfer-hot-write-leader: 1→3',
      '3 transfer-hot-write-leader: 1→2',
      '3 transfer-hot-write-leader: 1→3',
    ]);
  });

  const refusals: readonly (readonly [string, Partial<HotRegionInput>])[] = [
    ['where no peer is hot', { hotPeers: [] }],
    ['where no store has reported', { flows: new Map() }],
    [
      'where every store has as much',
      {
        flows: flows(Array.from({ length: 4 }, () => ({ byte: 3e6, key: 3000 }))),
      },
    ],
    ['where PD does not know the Regions', { regionOf: () => undefined }],
    ['above 512 MiB', { regionOf: (id) => region('1* 2 3', { id, approximateSizeMib: 513 }) }],
    ['where a peer is down', { regionOf: (id) => region('1* 2 3!', { id }) }],
    ['where the rules are not met', { regionOf: (id) => region('1* 2', { id }) }],
    [
      'to a store that is to be emptied of leaders',
      { view: view([...four.slice(0, 3), store('4', { evictedAsSlow: true })]) },
    ],
    ['to a busy store', { view: view([...four.slice(0, 3), store('4', { isBusy: true })]) }],
    ['to a store reserved for others', { view: view([...four.slice(0, 3), store('4 specialUse=reserved')]) }],
    [
      'where the leaders have moved lately',
      { hotPeers: peers.map((peer) => ({ ...peer, leaderTransferMs: -100_000 })) },
    ],
  ];
  for (const [name, change] of refusals) {
    it(`do not move ${name}`, () => {
      const asked = {
        ...input(cluster, regions, { flows: write, hotPeers: peers }),
        ...change,
      };
      assert.deepEqual(outcomes('write-peer', asked), ['']);
    });
  }

  it('move to a store that is reserved for hot Regions', () => {
    const special = view([...four.slice(0, 3), store('4 specialUse=hotRegion')]);
    const asked = input(special, regions, { flows: write, hotPeers: peers });
    assert.equal(outcomes('write-peer', asked).length, 9);
  });

  it('move one at a time, and a finished move counts until the reported loads include it', () => {
    const asked = input(cluster, regions, { flows: write, hotPeers: peers });
    const first = runHotRegionRound(initialHotRegionState, asked, 'write-peer');
    const [pending] = first.state.pendings;
    assert.deepEqual(
      [pending?.regionId, pending?.fromStore, pending?.toStore, pending?.loads.byte],
      [1, 1, 4, 1_000_000],
    );
    const done = withMoveEnded(first.state.pendings, 1, 5000, true);
    assert.deepEqual(
      [34_999, 35_000].map((nowMs) => unexpiredMoves(done, nowMs).length),
      [1, 0],
    );
  });

  it('wait for five minutes of history after the first round', () => {
    const at = (state: HotRegionState, seconds: number) =>
      runHotRegionRound(
        { ...state, pendings: [] },
        input(aliveAt(seconds * 1000), regions, {
          flows: write,
          hotPeers: peers,
        }),
        'write-peer',
      );
    let { state, operators } = at(initialHotRegionState, 0);
    assert.equal(operators.length, 1);
    const moved: number[] = [];
    for (let seconds = 30; seconds <= 330; seconds += 30) {
      ({ state, operators } = at(state, seconds));
      if (operators.length > 0) moved.push(seconds);
    }
    assert.deepEqual(moved, [300, 330]);
  });
});

describe('two hot Regions that pull in different dimensions', () => {
  it('are swapped if moving only one would worsen the second dimension', () => {
    const regions = [region('1* 3 4', { id: 1 }), region('2* 3 4', { id: 2 })];
    const asked = input(cluster, regions, {
      flows: flows([
        { byte: 100_000, key: 1000 },
        { byte: 40_000, key: 7000 },
      ]),
      hotPeers: [hotPeer(1, 1, { byte: 30_000, key: 100 }), hotPeer(2, 2, { key: 3000 })],
    });
    const moved = ({ operators }: HotRegionRound) => operators.map(({ regionId }) => regionId);
    const first = runHotRegionRound(initialHotRegionState, asked, 'write-peer');
    const state = { ...initialHotRegionState, searchesReverts: first.state.searchesReverts };
    assert.deepEqual([moved(first), moved(runHotRegionRound(state, asked, 'write-peer'))], [[1], [1, 2]]);
  });
});

describe('rounds of the hot-region scheduler', () => {
  /** What the leaders of the Regions write, by store. */
  function flowsOf(regions: readonly Region[], rates: readonly Loads[]): ReadonlyMap<number, Loads> {
    return new Map(
      four.map(({ id }) => {
        const of = (isThere: (one: Region) => boolean) =>
          sumLoads(regions.flatMap((one, at) => (isThere(one) ? (rates[at] ?? []) : [])));
        const write = of(({ peers }) => peers.some(({ storeId }) => storeId === id));
        const led = of(({ leader }) => leader?.storeId === id);
        return [id, { ...write, query: led.query }];
      }),
    );
  }

  const rate = fc.record({
    byte: fc.nat(5_000_000),
    key: fc.nat(5000),
    query: fc.nat(5000),
  });
  const places = fc.constantFrom('1* 2 3', '1* 2 4', '2* 1 4', '3* 1 2', '4* 2 3');
  const hotRegions = fc.array(fc.tuple(places, rate), { minLength: 1, maxLength: 8 });

  for (const resource of ['write-peer', 'write-leader'] as const) {
    it(`terminate for ${resource}, with one move at a time`, () => {
      fc.assert(
        fc.property(hotRegions, fc.nat(), (drawn, seed) => {
          const rates = drawn.map(([, each]) => each);
          let regions: readonly Region[] = drawn.map(([text], at) => region(text, { id: at + 1 }));
          let searchesReverts: HotRegionState['searchesReverts'] = {};
          const choose = seeded(seed);
          let quiet = 0;
          let moves = 0;
          while (quiet < 3 && moves < 60) {
            const peers = peersOf(regions, ({ id }) => rates[id - 1] ?? {});
            const asked = input(cluster, regions, {
              choose,
              flows: flowsOf(regions, rates),
              hotPeers: peers,
            });
            // Each move is done before the next, and the figures show it.
            const found = runHotRegionRound({ ...initialHotRegionState, searchesReverts }, asked, resource);
            searchesReverts = found.state.searchesReverts;
            quiet = found.operators.length === 0 ? quiet + 1 : 0;
            for (const operator of found.operators) {
              moves++;
              regions = regions.map((one) =>
                one.id === operator.regionId ? applyOperator(one, operator, () => 1000 + moves) : one,
              );
            }
          }
          assert.ok(quiet >= 3, `${moves} moves`);
        }),
        { ...runs(60), endOnFailure: true },
      );
    });
  }

  it('never throw and never repeat a move, for any input', () => {
    const anyPeer = fc.record({
      region: fc.integer({ min: 0, max: 4 }),
      store: fc.integer({ min: 0, max: 6 }),
      loads: rate,
    });
    const anyFlows = fc.array(fc.tuple(fc.integer({ min: 0, max: 6 }), rate), { maxLength: 6 });
    fc.assert(
      fc.property(
        fc.array(anyPeer, { maxLength: 20 }),
        anyFlows,
        fc.boolean(),
        (drawn, reported, isLeader) => {
          const peers = drawn.map((one) => hotPeer(one.region, one.store, one.loads, { isLeader }));
          const regions = [1, 2, 3].map((id) => region('1* 2 3', { id }));
          const asked = input(cluster, regions, {
            flows: new Map(reported),
            hotPeers: peers,
          });
          for (const resource of ['write-peer', 'write-leader'] as const) {
            const state = {
              ...initialHotRegionState,
              searchesReverts: { 'write-leader': true, 'write-peer': true },
            };
            const { operators } = runHotRegionRound(state, asked, resource);
            assert.equal(new Set(operators.map(({ regionId }) => regionId)).size, operators.length);
          }
        },
      ),
    );
  });
});
