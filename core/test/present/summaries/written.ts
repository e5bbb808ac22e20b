/** Results with writes whose figures a test gives, to check how they are shown. */
import { strict as assert } from 'node:assert';
import { simulate } from '#core/index';
import type { SimulateResult } from '#core/model/results/results';
import type { SeriesPoint, WritesResult } from '#core/model/results/simulation/writes-result';

export const [hourMs, dayMs] = [3_600_000, 86_400_000];

const files = [
  {
    path: 'shop.yaml',
    text: 'pd_servers: [{ host: p }]\ntidb_servers: [{ host: d }]\ntikv_servers: [{ host: a }, { host: b }, { host: c }, { host: e }]\n',
  },
  { path: 'shop.plan.yaml', text: 'workload: { data: 100 GB }\nhardware: { default: { disk: 1 TB } }\n' },
];

let failed: SimulateResult | undefined;

/** One of four stores fails for good; nothing is written. */
export function failedResult(): SimulateResult {
  if (failed !== undefined) return failed;
  const answer = simulate(files, { fail: 'machine=e' });
  assert.ok(answer.ok);
  failed = answer.result;
  return failed;
}

/** Nothing fails, and four stores share 10 MB/s evenly, but for what `points` and `writes` say. The last point ends it. */
export function writtenResult(
  points: readonly Partial<SeriesPoint>[],
  writes: Partial<WritesResult> = {},
): SimulateResult {
  const base = failedResult();
  const even = { hottest: 0.25, leads: [0.25, 0.25, 0.25, 0.25], backlogBytes: 0 };
  const usual = { tMs: 0, regions: 1000, usedBytes: 4e11, fullest: 0.1, offered: 1e7, written: 1e7, ...even };
  return {
    ...base,
    failure: '',
    failed: [],
    absences: [],
    events: [],
    curve: [],
    unavailable: [],
    client: { recoveredMs: { low: 0, mid: 0, high: 0 }, longestMs: 0, errors: [], sites: [] },
    horizonMs: points.at(-1)?.tMs ?? 0,
    stores: base.stores.map((store) => ({ ...store, after: store.before })),
    series: points.map((point) => ({ ...usual, ...point })),
    writes: {
      offeredBytes: 36e9,
      acceptedBytes: 36e9,
      limit: null,
      lowSpaceMs: null,
      fullMs: null,
      hot: null,
      ...writes,
    },
    splits: 0,
    merges: 0,
  };
}
