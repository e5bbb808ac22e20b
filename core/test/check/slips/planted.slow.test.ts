/** The law of slips: one is marked where it was typed, its first fix restores the file, and no fix hides it. */
import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import fc from 'fast-check';
import { once } from '#core/base/collections/remembered';
import { runs } from '../../../../tools/mocha/runs';
import { findingsOf, outcomeOf, slipsIn } from './plant';

/**
 * Returns a function that plants slips in the files of some clusters, once for all tests. All files together can get
 * about 4,000 slips. `--deep` tries all of them, and other runs 3 %.
 */
const planting = (clusters: readonly (readonly string[])[]) =>
  once(() => {
    const step = Math.max(1, Math.round(100 / runs(100, 3).numRuns));
    let count = fc.readConfigureGlobal().seed ?? 0;
    return clusters.flatMap((paths) => {
      const files = Object.fromEntries(paths.map((path) => [basename(path), readFileSync(path, 'utf8')]));
      const known = findingsOf(files);
      return Object.entries(files).flatMap(([path, text]) =>
        slipsIn(text, () => count++ % step === 0).map((slip) => ({
          ...outcomeOf(files, path, slip, known),
          kind: slip.kind,
          name: `${path}:${slip.line + 1} ${slip.text.split('\n')[slip.line]}`,
        })),
      );
    });
  });

const inTwoFiles = planting([
  ['core/test/check/slips/healthy/topology.yaml'],
  ['core/test/check/slips/healthy/tidb-cluster.yaml'],
]);

const inSamples = planting([
  ['samples/three-zones/topology.yaml', 'samples/three-zones/topology.plan.yaml'],
  ['samples/growing/topology.yaml', 'samples/growing/topology.plan.yaml'],
  ['samples/kubernetes/tidb-cluster.yaml'],
  ['samples/operator-v2/cluster.yaml', 'samples/operator-v2/stores.yaml'],
]);

const rows = [
  // One miss weighs more among the few slips of two files, and a rare kind may be absent.
  { where: 'a topology and a manifest', outcomes: inTwoFiles, percent: 90, kinds: 5, tier: '' },
  {
    where: 'those and the samples',
    outcomes: () => [...inTwoFiles(), ...inSamples()],
    percent: 95,
    kinds: 7,
    tier: ' @all',
  },
];

for (const { where, outcomes, percent, kinds, tier } of rows)
  describe(`a slip that is planted in ${where}${tier}`, () => {
    it(`is marked on its line and undone by the first fix, in ${percent} % of the files`, () => {
      const missed = outcomes().flatMap(({ result, name }) =>
        result === 'mended' ? [] : `${result}: ${name}`,
      );
      assert.ok(new Set(outcomes().map(({ kind }) => kind)).size >= kinds);
      assert.ok(100 * missed.length <= (100 - percent) * outcomes().length, missed.join('\n'));
    });

    it('is never hidden or spread by a first fix', () => {
      assert.deepEqual(
        outcomes().flatMap(({ hidingFix, name }) => (hidingFix ? `${hidingFix}: ${name}` : [])),
        [],
      );
    });
  });
