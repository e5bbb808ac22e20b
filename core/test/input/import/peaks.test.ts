import { strict as assert } from 'node:assert';
import { peakOf, riseOf } from '#core/input/import/prometheus/peaks';
import type { TimeSample } from '#core/input/import/prometheus/query';

type Burst = readonly [hour: number, minutes: number, value: number];

/** Returns a load of 10 with some bursts. A burst of NaN is a gap. */
function loadWith(days: number, bursts: readonly Burst[]): TimeSample[] {
  return Array.from({ length: days * 288 }, (_, at): TimeSample => {
    const burst = bursts.find(([hour, minutes]) => at >= hour * 12 && at < hour * 12 + minutes / 5);
    return [at * 300, burst?.[2] ?? 10];
  }).filter(([, value]) => !Number.isNaN(value));
}

describe('the peak of a load', () => {
  // biome-ignore format: This is a table.
  const rows: [string, days: number, Burst[], peak: number | undefined, spikeMinutes?: number][] = [
    ['no samples', 0, [], undefined],
    ['one spike', 7, [[30, 10, 80], [60, 10, 21]], 21, 10],
    ['a spike across midnight', 7, [[47.75, 30, 80]], 10, 30],
    ['two spikes in one night', 7, [[47, 10, 80], [49, 10, 70]], 10, 10],
    ['spikes on two days', 7, [[30, 10, 80], [54, 10, 75]], 75],
    ['a sale of an hour', 7, [[30, 60, 80]], 80],
    ['a sale of 50 minutes', 7, [[30, 50, 80]], 10, 50],
    ['a spike during a sale', 7, [[31, 5, 80], [30, 180, 40]], 40, 5],
    ['two spikes around a gap', 7, [[30.5, 60, Number.NaN], [30, 120, 80]], 10, 30],
    ['a spike in the last minutes', 7, [[167.75, 15, 80]], 10, 15],
    ['a spike in a history of one day', 1, [[2, 10, 80]], 80],
    ['a spike in a history of two days', 2, [[24, 10, 80]], 10, 10],
  ];
  for (const [name, days, bursts, value, spikeMinutes] of rows) {
    it(`is ${value} with ${name}`, () => {
      const peak = peakOf(loadWith(days, bursts));
      assert.deepEqual([peak?.value, peak?.spike && peak.spike.seconds / 60], [value, spikeMinutes]);
    });
  }

  for (const [weeks, percent] of [
    // A month has 4.345 weeks, and 1.1 ^ 4.345 = 1.51.
    [[100, 110, 121], 51],
    [[100, 110, Number.NaN, 133.1], 51],
    [[100, 110], undefined],
    [[100, 100, 100, 150], undefined],
    [[100, 108, 97, 105], undefined],
    [[100, 101, 102], undefined],
    [[121, 110, 100], undefined],
    [[0, 0, 0, 100], undefined],
  ] as const) {
    it(`rises by ${percent ?? 0} % a month if the weeks peak at ${weeks.join(', ')}`, () => {
      const bursts = weeks.map((value, week): Burst => [168 * week, 168 * 60, value]);
      const rise = riseOf(loadWith(7 * weeks.length, bursts));
      assert.equal(rise && Math.round(100 * rise.perMonth), percent);
    });
  }
});
