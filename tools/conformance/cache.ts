/** TiKV's memory and the hit rate of its block cache against our own measurements. `measurements/README.md` describes them. */

import { cached, groupBy } from '#core/base/collections/maps';
import { render } from '#core/base/messages/message';
import { printBytes } from '#core/base/units/print';
import { size } from '#core/commands/size';
import { quantile } from '../calibrate/errors';
import { filesOf, type Point, predicted } from './memory';
import type { Aim, Note, Suite } from './suite';

interface MemoryPoint {
  readonly state: string;
  readonly cacheCapacity: number;
  readonly cacheUsage: number;
  readonly VmRSS: number;
}

interface HitPoint {
  readonly pattern: string;
  readonly valueBytes: number;
  readonly cacheShare: number;
  readonly hitRatio: number;
}

export const cache: Suite = {
  kind: 'aims',
  endings: ['.json'],
  run: (files) =>
    files.flatMap(({ path, text }) =>
      path === 'memory.json' ? memoryAims(JSON.parse(text)) : hitAims(JSON.parse(text)),
    ),
};

/** Returns three stores with this block cache, on machines where it is TiKV's default. */
function storesWith(cacheBytes: number, workload: object): Point {
  return {
    id: printBytes(cacheBytes, 'binary'),
    resource: 'memory',
    component: 'tikv',
    state: 'healthy',
    bytes: 0,
    memory: `${Math.round(cacheBytes / 0.45)} B`,
    plan: { workload },
    compare: { without: ['system'] },
  };
}

/** The model assumes a full cache. These stores had no coprocessor and few transactions, so they are a floor. */
function memoryAims(points: readonly MemoryPoint[]): (Aim | Note)[] {
  const rows = points
    .filter(({ cacheUsage, cacheCapacity }) => cacheUsage > 0.9 * cacheCapacity)
    .map((point) => ({ ...point, ...predicted(storesWith(point.cacheCapacity, { data: '10 GB' })) }));
  const print = (bytes: number) => printBytes(bytes, 'binary');
  const all = (name: string, holds: (row: (typeof rows)[number]) => boolean): Aim => ({
    name,
    wanted: 'all',
    got: `${rows.filter(holds).length} of ${rows.length}`,
    ok: rows.length > 0 && rows.every(holds),
  });
  return [
    ...rows.map(({ state, cacheCapacity, VmRSS, low, mid, high }) => ({
      note: `cache of ${print(cacheCapacity)} (${state}): measured ${print(VmRSS)}, predicted ${print(mid)} (${print(low)} to ${print(high)})`,
    })),
    all('stores with a full cache in range', ({ VmRSS, low, high }) => low <= VmRSS && VmRSS <= high),
    all('middle estimates above this floor', ({ VmRSS, mid }) => mid >= VmRSS),
  ];
}

/** What a user would state for each pattern. Scattered hot rows make all data hot. */
const hotDataOf = (pattern: string) => (pattern === 'hot-contiguous' ? '20 %' : '100 %');

/** Returns the share of the reads that `size` expects to hit. */
function predictedHits({ pattern, cacheShare }: HitPoint): number {
  const [dataBytes, qps, stores] = [3e12, 300_000, 3];
  const workload = { data: `${dataBytes} B`, hotData: hotDataOf(pattern), qps, reads: '100 %' };
  const answer = size(filesOf(storesWith((cacheShare * dataBytes) / stores, workload)), {
    language: 'en',
    horizon: 0,
  });
  if (!answer.ok) throw new Error(render(answer.problem, 'en'));
  return 1 - (stores * (answer.result.memorySizes[1]?.diskReads?.mid ?? Number.NaN)) / qps;
}

function hitAims(points: readonly HitPoint[]): (Aim | Note)[] {
  const predictions = new Map<string, number>();
  const rows = points.map((point) => {
    const key = `${hotDataOf(point.pattern)} ${point.cacheShare}`;
    return { ...point, error: 100 * (cached(predictions, key, () => predictedHits(point)) - point.hitRatio) };
  });
  const errorsOf = (some: typeof rows) => some.map(({ error }) => error);
  // The model has no form for Zipf's law, in which a few rows take most reads.
  const modelled = errorsOf(rows.filter(({ pattern }) => pattern !== 'zipf-scattered'));
  const atMost = (name: string, got: number, limit: number): Aim => ({
    name,
    wanted: `at most ${limit} points`,
    got: got.toFixed(1),
    ok: got <= limit,
  });
  return [
    ...[...groupBy(rows, ({ pattern }) => pattern)].map(([pattern, own]) => ({
      note: `${pattern}: ${own.length} hit rates, errors from ${Math.min(...errorsOf(own)).toFixed(0)} to ${Math.max(...errorsOf(own)).toFixed(0)} points`,
    })),
    atMost('median error of the hit rate, without Zipf', quantile(modelled.map(Math.abs), 0.5), 5),
    atMost('largest overestimate of the hit rate', Math.max(...errorsOf(rows)), 10),
  ];
}
