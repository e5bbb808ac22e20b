/**
 * Computes how much of the offered writes the cluster accepts now. A stream is a source of writes into one or more key
 * ranges. If a limit slows any part of a stream, it slows the whole stream, because clients wait for their responses.
 */

import { cached } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import type { WriteLimit } from '../../model/results/simulation/writes-result';
import type { World } from '../pd/world';
import type { Costs } from './costs';
import type { Gates } from './gates';
import type { KeyRangeState, SimulatedRegion } from './pieces';
import { type Obstacles, spreadOf, type WriteSpread } from './spread';
import { type Reads, type Stream, writesNewKeys } from './streams';

/** The limit that refused writes. The result reports the CPU of both TiDB and TiKV as `cpu`. */
export type RefusingLimit = WriteLimit | 'tidb-cpu';

/** The current write rates, in bytes per second of one copy before compression. */
export interface Flows {
  readonly offered: number;
  readonly accepted: number;
  readonly refused: ReadonlyMap<RefusingLimit, number>;
  /** The write rates by store index. `leads` counts a store's leaders only, and `copies` all its peers. */
  readonly leads: Float64Array;
  readonly copies: Float64Array;
  /** For each store index, the cores that the writes demand. */
  readonly cores: Float64Array;
  /** The pieces that take writes. Each has its own rates. */
  readonly pieces: readonly SimulatedRegion[];
  /** The Region with the highest write rate. */
  readonly busiestRegion: { readonly piece: SimulatedRegion; readonly rate: number } | undefined;
  /** The store index of that Region's leader. */
  readonly busiestStoreIndex: number;
}

export interface Limits extends Obstacles {
  /** The share of the requests that reach TiKV at all. */
  readonly served: number;
  /** The limits that a request passes before it reaches a store: TiDB's CPU, PD's timestamps and the network. */
  readonly gates: Gates;
  /** The plan's reads, which pass the same gates as the writes. */
  readonly reads: Reads;
  /** Returns a store's share of the reads. */
  readonly readShare: (storeIndex: number) => number;
  /** Returns the number of stores that share a store's machine, and so its network. */
  readonly storesOnMachine: (storeIndex: number) => number;
  /** Returns the cores that a store has left for writes. */
  readonly cores: (storeIndex: number) => number;
  /** Returns the share of a write rate that a store's flow control admits. */
  readonly admitted: (storeIndex: number, bytesPerSecond: number) => number;
}

/**
 * One stream with its accepted `rate`, which each limit reduces in turn. A target has a key range, that range's share
 * of the stream's bytes, and the spread of its writes over the stores.
 */
interface Flow {
  readonly stream: Stream;
  readonly targets: readonly {
    readonly range: KeyRangeState;
    readonly share: number;
    readonly spread: WriteSpread;
  }[];
  rate: number;
}

/** Returns the flows, and sets `inserts` and `updates` of their pieces. The caller must reset the previous rates to 0. */
export function flowsOf(world: World, streams: readonly Stream[], costs: Costs, limits: Limits): Flows {
  // A range has two spreads, so there are two caches: one for writes of new keys, and one for writes all over the data.
  const spreadCaches = [
    new Map<KeyRangeState, WriteSpread>(),
    new Map<KeyRangeState, WriteSpread>(),
  ] as const;
  const flows = streams.flatMap((stream): Flow[] => {
    if (!(stream.offered > 0)) return [];
    const hasNewKeys = writesNewKeys(stream);
    const targets = stream.targets.map(({ range, share }) => ({
      range,
      share,
      spread: cached(spreadCaches[hasNewKeys ? 0 : 1], range, () =>
        spreadOf(world, range, hasNewKeys, limits),
      ),
    }));
    return [{ stream, targets, rate: stream.offered }];
  });
  const refused = new Map<RefusingLimit, number>();
  // Reduces each flow to the share that `shareOf` returns, and records the rest as refused by `limit`.
  const throttle = (limit: RefusingLimit, shareOf: (flow: Flow) => number) => {
    for (const flow of flows) {
      const share = Math.max(0, shareOf(flow));
      if (share > 1 - 1e-9) continue;
      refused.set(limit, (refused.get(limit) ?? 0) + flow.rate * (1 - share));
      flow.rate *= share;
    }
  };
  // Returns a rate for each store index. `factorOf` gives the part of a flow's rate that counts for a store.
  const perStore = (factorOf: (spread: WriteSpread, storeIndex: number, flow: Flow) => number) => {
    const rates = new Float64Array(world.alive.length);
    for (const flow of flows)
      for (const { spread, share } of flow.targets)
        for (let storeIndex = 0; storeIndex < rates.length; storeIndex++)
          rates[storeIndex] =
            (rates[storeIndex] ?? 0) + flow.rate * share * factorOf(spread, storeIndex, flow);
    return rates;
  };
  // `shares` has the fraction of writes that each store can accept. A flow is slowed to the smallest fraction among its
  // leaders' stores.
  const throttleAtLeaders = (limit: WriteLimit, shares: Float64Array) => {
    const overloaded = [...shares.keys()].filter((storeIndex) => (shares[storeIndex] ?? 1) < 1);
    throttle(limit, ({ targets }) =>
      Math.min(
        1,
        ...overloaded.flatMap((storeIndex) =>
          targets.some(({ spread }) => spread.leads[storeIndex]) ? (shares[storeIndex] ?? 1) : [],
        ),
      ),
    );
  };

  // Writes to a full disk get past this limit, so that the next one records them under `disk-space`.
  throttle(
    'unavailable',
    ({ targets }) =>
      limits.served *
      acceptedRowShare(targets, ({ acceptedShare: accepted, noSpaceShare: noSpace }) => accepted + noSpace),
  );
  throttle('disk-space', ({ targets }) =>
    acceptedRowShare(
      targets,
      ({ acceptedShare: accepted, noSpaceShare: noSpace }) => accepted / (accepted + noSpace || 1),
    ),
  );
  const { gates, reads } = limits;
  // Returns the share of a flow that gets through a gate. `use` is the gate's utilisation under today's load. Only the
  // plan's workload is limited here, not a scenario's extra writes.
  const passing = (use: number) => (flow: Flow) =>
    flow.stream.isPlanned ? flow.stream.offered / (flow.rate * use * reads.queryGrowth || 1e-9) : 1;
  throttle('tidb-cpu', passing(gates.tidbCpu));
  throttle('timestamps', passing(gates.timestamps));
  const copiesOf = () => perStore(({ copies }, storeIndex) => copies[storeIndex] ?? 0);
  if (Number.isFinite(gates.networkBandwidth)) {
    const tidbTraffic = sum(flows.map(({ rate }) => rate)) + reads.sentBytesPerSecond;
    throttle(
      'network',
      () => (gates.networkBandwidth * Math.max(1, gates.tidbMachines)) / (tidbTraffic || 1),
    );
    const received = copiesOf();
    const leads = perStore((spread, storeIndex) => spread.leads[storeIndex] ?? 0);
    const followers = sum([...received]) / (sum([...leads]) || 1) - 1;
    throttleAtLeaders(
      'network',
      received.map((rate, storeIndex) => {
        const sent =
          (leads[storeIndex] ?? 0) * followers + reads.sentBytesPerSecond * limits.readShare(storeIndex);
        return gates.networkBandwidth / limits.storesOnMachine(storeIndex) / Math.max(rate, sent);
      }),
    );
  }
  const hottest = hottestOf(flows);
  throttle('hot-region', ({ targets }) =>
    Math.min(
      ...targets.map(
        ({ range }) => costs.regionCeiling(range.part.entryBytes) / (hottest.get(range)?.rate || 1e-9),
      ),
    ),
  );
  // The leader does half of the work and the followers share the rest, as in the formula `tikv_hot_cores`.
  const followers = new Map<WriteSpread, number>();
  const cores = perStore((spread, storeIndex, { stream }) => {
    const [leads = 0, copies = 0] = [spread.leads[storeIndex], spread.copies[storeIndex]];
    const followerCount = cached(followers, spread, () => Math.max(1, sum([...spread.copies]) - 1));
    return (stream.cpuPerByte * (leads + (copies - leads) / followerCount)) / 2;
  });
  throttleAtLeaders(
    'cpu',
    cores.map((needed, storeIndex) => (needed > 0 ? limits.cores(storeIndex) / needed : 1)),
  );
  throttleAtLeaders(
    'disk-bandwidth',
    copiesOf().map((rate, storeIndex) => limits.admitted(storeIndex, rate)),
  );

  const [busiestRegion] = [...hottestOf(flows).values()].sort((a, b) => b.rate - a.rate);
  return {
    offered: sum(flows.map(({ stream }) => stream.offered)),
    accepted: sum(flows.map(({ rate }) => rate)),
    refused,
    leads: perStore(({ leads }, storeIndex) => leads[storeIndex] ?? 0),
    copies: copiesOf(),
    cores,
    pieces: applyRatesToPieces(flows),
    busiestRegion,
    busiestStoreIndex: world.storeIndex(
      world.regions[(busiestRegion?.piece.id ?? 0) - 1]?.leader?.storeId ?? 0,
    ),
  };
}

/**
 * Returns the share of rows for which the row and all its index entries are accepted. `shareOf` gives the share for
 * one entry.
 */
function acceptedRowShare(targets: Flow['targets'], shareOf: (spread: WriteSpread) => number): number {
  let acceptedShare = 1;
  for (const { range, spread } of targets)
    for (let entry = targets.length === 1 ? 1 : range.part.entries; entry > 0; entry--)
      acceptedShare *= shareOf(spread);
  return acceptedShare;
}

/** Returns the busiest Region of each key range. */
function hottestOf(flows: readonly Flow[]): Map<KeyRangeState, NonNullable<Flows['busiestRegion']>> {
  const hottest = new Map<KeyRangeState, NonNullable<Flows['busiestRegion']>>();
  for (const { targets, rate, stream } of flows) {
    for (const { range, share, spread } of targets) {
      const earlier = hottest.get(range);
      const piece = writesNewKeys(stream) ? spread.busiestPiece : (earlier?.piece ?? spread.busiestPiece);
      if (piece !== undefined)
        hottest.set(range, { piece, rate: (earlier?.rate ?? 0) + rate * share * spread.busiestShare });
    }
  }
  return hottest;
}

/** Adds the rates of the flows to their pieces, and returns the pieces that take writes. */
function applyRatesToPieces(flows: readonly Flow[]): SimulatedRegion[] {
  const written: SimulatedRegion[] = [];
  for (const { targets, rate, stream } of flows) {
    for (const { share, spread } of rate > 0 ? targets : []) {
      for (const [index, piece] of spread.pieces.entries()) {
        const pieceRate = rate * share * (spread.shares[index] ?? 0);
        if (pieceRate > 0 && piece.inserts + piece.updates === 0) written.push(piece);
        if (stream.kind === 'update' || stream.kind === 'rolling') piece.updates += pieceRate;
        else piece.inserts += pieceRate;
      }
    }
  }
  return written;
}
