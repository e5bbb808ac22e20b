/** The model of RocksDB against runs of db_bench, one run a line: a fill with random keys, then overwrites. */

import type { LsmSettings } from '#core/model/sizing/lsm/levels';
import { steadyLsm } from '#core/model/sizing/lsm/steady';
import { quantile } from '../calibrate/errors';
import type { Aim, Suite } from './suite';

interface RunInputs extends LsmSettings {
  readonly entries: number;
  readonly keyBytes: number;
  readonly valueBytes: number;
  readonly overwriteFactor: number;
  readonly compression: string;
  readonly valueCompressibility: number;
}

interface Stage {
  readonly flushBytes: number;
  readonly compactionWriteBytes: number;
}

interface Run {
  readonly inputs: RunInputs;
  readonly over: Stage;
  readonly sstBytesAfterOverwrite: number;
  readonly sstBytesAfterFullCompaction: number;
}

/** The aims are absolute relative errors. */
const judged = [
  { key: 'steadyWrite', name: 'W_c of the overwrites, by the formula of size', median: 0.1, p90: 0.2 },
  { key: 'steadySpace', name: 'S, by the formula of size', median: 0.05, p90: 0.1 },
] as const;

type Figures = Readonly<Record<(typeof judged)[number]['key'], number>>;

export const lsm: Suite = {
  kind: 'aims',
  endings: ['.jsonl'],
  run: (files) => {
    const lines = files.flatMap(({ text }) => text.split('\n')).filter((line) => line.trim() !== '');
    return lines.length === 0 ? [] : aimsOf(lines.map((line) => JSON.parse(line) as Run));
  },
};

function aimsOf(runs: readonly Run[]): Aim[] {
  const rows = runs.map((run) => ({
    real: measured(run),
    ours: predicted(run.inputs),
    neighbour: nearest(run, runs),
  }));
  return judged.flatMap(({ key, name, median, p90 }) => {
    const aim = (what: string, rank: number, most: number): Aim => {
      const errorOf = (who: 'ours' | 'neighbour') =>
        quantile(
          rows.map((row) => Math.abs((row[who]?.[key] ?? Number.NaN) / row.real[key] - 1)),
          rank,
        );
      const beside =
        runs.length > 1 ? ` (nearest neighbour ${percent(errorOf('neighbour'))}, ${runs.length} runs)` : '';
      const error = errorOf('ours');
      return {
        name: `${name}, ${what}`,
        wanted: `at most ${percent(most)}`,
        got: percent(error) + beside,
        ok: error <= most,
      };
    };
    return [aim('median error', 0.5, median), aim('90th percentile', 0.9, p90)];
  });
}

function measured({ over, sstBytesAfterOverwrite, sstBytesAfterFullCompaction }: Run): Figures {
  return {
    steadyWrite: over.compactionWriteBytes / over.flushBytes,
    steadySpace: sstBytesAfterOverwrite / sstBytesAfterFullCompaction,
  };
}

function predicted(inputs: RunInputs): Figures {
  const { entries, keyBytes, valueBytes, overwriteFactor } = inputs;
  const shape = { bytes: keyBytes + valueBytes, storedBytes: storedBytes(inputs) };
  // Keys are drawn with replacement, so some are never written.
  const liveBytes = entries * (1 - Math.exp(-1 - overwriteFactor)) * shape.bytes;
  const steady = steadyLsm(inputs, liveBytes, {
    byLevel: [shape.storedBytes / shape.bytes],
    bottommost: undefined,
  });
  return {
    steadyWrite: steady.compaction / steady.flush,
    steadySpace: steady.space,
  };
}

/** An entry of db_bench in a file, with its part of the index. Its keys are mostly padding, which compresses away. */
function storedBytes({ keyBytes, valueBytes, compression, valueCompressibility }: RunInputs): number {
  return compression === 'none'
    ? (keyBytes + valueBytes + 5) * 1.01
    : valueBytes * (valueCompressibility + 0.055) + 12;
}

/** What the other run with the most similar inputs measured. */
function nearest(run: Run, runs: readonly Run[]): Figures | undefined {
  const own = placeOf(run.inputs);
  const distance = ({ inputs }: Run) =>
    Math.hypot(...placeOf(inputs).map((value, at) => value - (own[at] ?? 0)));
  const [other] = runs.filter((one) => one !== run).sort((a, b) => distance(a) - distance(b));
  return other === undefined ? undefined : measured(other);
}

function placeOf(inputs: RunInputs): number[] {
  const { entries, writeBufferBytes, levelBaseBytes, multiplier, l0Trigger, overwriteFactor } = inputs;
  const sizes = [
    (entries * storedBytes(inputs)) / levelBaseBytes,
    (writeBufferBytes * l0Trigger) / levelBaseBytes,
  ];
  return [...[...sizes, multiplier, overwriteFactor].map(Math.log), Number(inputs.dynamicLevelBytes)];
}

function percent(share: number): string {
  return `${(share * 100).toFixed(1)} %`;
}
