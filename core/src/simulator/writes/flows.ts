/**
 * Computes how much of the offered writes the cluster accepts now. A limit slows every stream that meets it as a
 * whole, because clients wait for their responses.
 */

import { cached } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import type { WriteLimit } from '../../model/results/writes-result';
import type { World } from '../pd/world';
import type { Costs } from './costs';
import type { Gates } from './gates';
import type { Piece, Range } from './pieces';
import { type Obstacles, type Spread, spreadOf } from './spread';
import type { Reads, Stream } from './streams';

/** The limit that refused writes. The result reports the CPU of both TiDB and TiKV as `cpu`. */
export type Cause = WriteLimit | 'tidb-cpu';

/** The current write rates, in bytes per second of one copy before compression. */
export interface Flows {
  readonly offered: number;
  readonly accepted: number;
  readonly refused: ReadonlyMap<Cause, number>;
  /** For each store index, the writes that it leads (`leads`), and that it applies as leader or follower (`copies`). */
  readonly leads: Float64Array;
  readonly copies: Float64Array;
  /** For each store index, the cores that the writes demand. */
  readonly cores: Float64Array;
  /** The pieces that take writes. Each has its own rates. */
  readonly pieces: readonly Piece[];
  /** The Region with the highest write rate. */
  readonly top: { readonly piece: Piece; readonly rate: number } | undefined;
  /** The store index of that Region's leader. */
  readonly topPlace: number;
}

export interface Limits extends Obstacles {
  /** The share of the requests that reach TiKV at all. */
  readonly served: number;
  readonly gates: Gates;
  /** The plan's reads, which pass the same gates as the writes. */
  readonly reads: Reads;
  /** Return a store's share of the reads, and the number of stores that share its machine's network. */
  readonly readShare: (storeIndex: number) => number;
  readonly storesOnMachine: (storeIndex: number) => number;
  /** Returns the cores that a store has left for writes. */
  readonly cores: (storeIndex: number) => number;
  /** Returns the share of a write rate that a store's flow control admits. */
  readonly admitted: (storeIndex: number, bytesPerSecond: number) => number;
}

interface Flow {
  readonly stream: Stream;
  readonly targets: readonly { readonly range: Range; readonly share: number; readonly spread: Spread }[];
  rate: number;
}

/** Returns the flows, and sets `inserts` and `updates` of their pieces. The caller must reset the previous rates to 0. */
export function flowsOf(world: World, streams: readonly Stream[], costs: Costs, limits: Limits): Flows {
  const spreads = [new Map<Range, Spread>(), new Map<Range, Spread>()] as const;
  const flows = streams.flatMap((stream): Flow[] => {
    if (!(stream.offered > 0)) return [];
    const byKeys = goesByKeys(stream);
    const targets = stream.targets.map(({ range, share }) => ({
      range,
      share,
      spread: cached(spreads[byKeys ? 0 : 1], range, () => spreadOf(world, range, byKeys, limits)),
    }));
    return [{ stream, targets, rate: stream.offered }];
  });
  const refused = new Map<Cause, number>();
  const slow = (limit: Cause, shareOf: (flow: Flow) => number) => {
    for (const flow of flows) {
      const share = Math.max(0, shareOf(flow));
      if (share > 1 - 1e-9) continue;
      refused.set(limit, (refused.get(limit) ?? 0) + flow.rate * (1 - share));
      flow.rate *= share;
    }
  };
  const perStore = (of: (spread: Spread, storeIndex: number, flow: Flow) => number) => {
    const rates = new Float64Array(world.alive.length);
    for (const flow of flows)
      for (const { spread, share } of flow.targets)
        for (let storeIndex = 0; storeIndex < rates.length; storeIndex++)
          rates[storeIndex] = (rates[storeIndex] ?? 0) + flow.rate * share * of(spread, storeIndex, flow);
    return rates;
  };
  const slowAtLeaders = (limit: WriteLimit, shares: Float64Array) => {
    const short = [...shares.keys()].filter((storeIndex) => (shares[storeIndex] ?? 1) < 1);
    slow(limit, ({ targets }) =>
      Math.min(
        1,
        ...short.flatMap((storeIndex) =>
          targets.some(({ spread }) => spread.leads[storeIndex]) ? (shares[storeIndex] ?? 1) : [],
        ),
      ),
    );
  };

  slow('unavailable', ({ targets }) => limits.served * allOf(targets, ({ open, full }) => open + full));
  slow('disk-space', ({ targets }) => allOf(targets, ({ open, full }) => open / (open + full || 1)));
  const { gates, reads } = limits;
  const passing = (use: number) => (flow: Flow) =>
    flow.stream.isPlanned ? flow.stream.offered / (flow.rate * use * reads.busier || 1e-9) : 1;
  slow('tidb-cpu', passing(gates.tidbCpu));
  slow('timestamps', passing(gates.timestamps));
  const copiesOf = () => perStore(({ copies }, storeIndex) => copies[storeIndex] ?? 0);
  if (Number.isFinite(gates.line)) {
    const passed = sum(flows.map(({ rate }) => rate)) + reads.sentBytesPerSecond;
    slow('network', () => (gates.line * Math.max(1, gates.tidbMachines)) / (passed || 1));
    const received = copiesOf();
    const leads = perStore((spread, storeIndex) => spread.leads[storeIndex] ?? 0);
    const followers = sum([...received]) / (sum([...leads]) || 1) - 1;
    slowAtLeaders(
      'network',
      received.map((rate, storeIndex) => {
        const sent =
          (leads[storeIndex] ?? 0) * followers + reads.sentBytesPerSecond * limits.readShare(storeIndex);
        return gates.line / limits.storesOnMachine(storeIndex) / Math.max(rate, sent);
      }),
    );
  }
  const hottest = hottestOf(flows);
  slow('hot-region', ({ targets }) =>
    Math.min(
      ...targets.map(
        ({ range }) => costs.regionCeiling(range.part.entryBytes) / (hottest.get(range)?.rate || 1e-9),
      ),
    ),
  );
  // The leader does half of the work, as in the formula `tikv_hot_cores`.
  const followers = new Map<Spread, number>();
  const cores = perStore((spread, storeIndex, { stream }) => {
    const [leads = 0, copies = 0] = [spread.leads[storeIndex], spread.copies[storeIndex]];
    const others = cached(followers, spread, () => Math.max(1, sum([...spread.copies]) - 1));
    return (stream.cpuPerByte * (leads + (copies - leads) / others)) / 2;
  });
  slowAtLeaders(
    'cpu',
    cores.map((needed, storeIndex) => (needed > 0 ? limits.cores(storeIndex) / needed : 1)),
  );
  slowAtLeaders(
    'disk-bandwidth',
    copiesOf().map((rate, storeIndex) => limits.admitted(storeIndex, rate)),
  );

  const [top] = [...hottestOf(flows).values()].sort((a, b) => b.rate - a.rate);
  return {
    offered: sum(flows.map(({ stream }) => stream.offered)),
    accepted: sum(flows.map(({ rate }) => rate)),
    refused,
    leads: perStore(({ leads }, storeIndex) => leads[storeIndex] ?? 0),
    copies: copiesOf(),
    cores,
    pieces: applyRatesToPieces(flows),
    top,
    topPlace: world.place(world.regions[(top?.piece.id ?? 0) - 1]?.leader?.storeId ?? 0),
  };
}

function goesByKeys({ kind }: Stream): boolean {
  return kind === 'insert' || kind === 'rolling';
}

/** Returns the share of rows for which the row and all its index entries are accepted. */
function allOf(targets: Flow['targets'], shareOf: (spread: Spread) => number): number {
  let all = 1;
  for (const { range, spread } of targets)
    for (let entry = targets.length === 1 ? 1 : range.part.entries; entry > 0; entry--)
      all *= shareOf(spread);
  return all;
}

/** Returns the busiest Region of each key range. */
function hottestOf(flows: readonly Flow[]): Map<Range, NonNullable<Flows['top']>> {
  const hottest = new Map<Range, NonNullable<Flows['top']>>();
  for (const { targets, rate, stream } of flows) {
    for (const { range, share, spread } of targets) {
      const known = hottest.get(range);
      const piece = goesByKeys(stream) ? spread.topPiece : (known?.piece ?? spread.topPiece);
      if (piece !== undefined)
        hottest.set(range, { piece, rate: (known?.rate ?? 0) + rate * share * spread.top });
    }
  }
  return hottest;
}

function applyRatesToPieces(flows: readonly Flow[]): Piece[] {
  const written: Piece[] = [];
  for (const { targets, rate, stream } of flows) {
    for (const { share, spread } of rate > 0 ? targets : []) {
      for (const [at, piece] of spread.pieces.entries()) {
        const own = rate * share * (spread.shares[at] ?? 0);
        if (own > 0 && piece.inserts + piece.updates === 0) written.push(piece);
        if (stream.kind === 'update' || stream.kind === 'rolling') piece.updates += own;
        else piece.inserts += own;
      }
    }
  }
  return written;
}
