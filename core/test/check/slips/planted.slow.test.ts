/** The law of slips: one is marked where it was typed, its first fix restores the file, and no fix hides it. */
import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import fc from 'fast-check';
import { once } from '#core/base/collections/remembered';
import { runs } from '../../../../tools/mocha/runs';
import { findingsOf, outcomeOf, slipsIn } from './plant';

const clusters = [
  ['core/test/check/slips/healthy/topology.yaml'],
  ['core/test/check/slips/healthy/tidb-cluster.yaml'],
  ['samples/three-zones/topology.yaml', 'samples/three-zones/topology.plan.yaml'],
  ['samples/growing/topology.yaml', 'samples/growing/topology.plan.yaml'],
  ['samples/kubernetes/tidb-cluster.yaml'],
  ['samples/operator-v2/cluster.yaml', 'samples/operator-v2/stores.yaml'],
].map((paths) => Object.fromEntries(paths.map((path) => [basename(path), readFileSync(path, 'utf8')])));

/** The files can get about 4,000 slips. `--deep` tries all of them, and other runs every tenth. */
const outcomes = once(() => {
  const step = Math.max(1, Math.round(100 / runs(100).numRuns));
  let count = fc.readConfigureGlobal().seed ?? 0;
  return clusters.flatMap((files) => {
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

describe('a planted slip', () => {
  it('is marked on its line and undone by the first fix, in 95 % of the files', () => {
    const missed = outcomes().flatMap(({ result, name }) =>
      result === 'mended' ? [] : `${result}: ${name}`,
    );
    assert.equal(new Set(outcomes().map(({ kind }) => kind)).size, 7);
    assert.ok(missed.length <= 0.05 * outcomes().length, missed.join('\n'));
  });

  it('is never hidden or spread by a first fix', () => {
    assert.deepEqual(
      outcomes().flatMap(({ hidingFix, name }) => (hidingFix ? `${hidingFix}: ${name}` : [])),
      [],
    );
  });
});
