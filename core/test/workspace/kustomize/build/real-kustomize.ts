/** Compares our builds with those of the `kustomize` on `PATH`. `.ci/run kustomize` runs this file. */
import { strict as assert } from 'node:assert';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { parseFile } from '#core/base/text/parse';
import type { MapNode } from '#core/base/text/tree/node';
import { asMap, mapAt } from '#core/base/text/tree/walk';
import { identityOf, isRead } from '#core/workspace/kustomize/build/identity';
import { runs } from '../../../../../tools/mocha/runs';
import { built, findingsOf, jsonOf, type Texts } from './built';
import { randomOverlay } from './random-overlays';

/** Returns the objects that Kustomize builds, or its error. */
function kustomized(files: Texts, top: string): MapNode[] | string {
  const folder = mkdtempSync(join(tmpdir(), 'regionwise-kustomize-'));
  try {
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), text);
    }
    const { status, stdout, stderr, error } = spawnSync('kustomize', ['build', join(folder, top)], {
      encoding: 'utf8',
    });
    assert.ifError(error);
    return status === 0
      ? parseFile('built.yaml', stdout).documents.flatMap(({ root }) => asMap(root) ?? [])
      : stderr;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Returns what must be equal: the whole of the objects that Regionwise reads, and the metadata of the others. */
function comparable(objects: readonly MapNode[], hasOtherKeys: boolean) {
  const isCompared = (root: MapNode) =>
    !identityOf(root).name.includes('made-') && (isRead(root) || !hasOtherKeys);
  return Object.fromEntries(
    objects
      .filter(isCompared)
      .map((root) => [identityOf(root).key, jsonOf(isRead(root) ? root : mapAt(root, 'metadata'))]),
  );
}

describe('the build of an overlay, beside the real Kustomize', () => {
  const { numRuns } = runs(400, 100);
  const first = Number(process.env.SEED ?? 1) * 1_000_000;
  const counts = { equal: 0, 'both fail': 0, gap: 0 };

  for (let seed = first; seed < first + numRuns; seed++) {
    it(`is equal, or has an error or a gap where it must: overlay ${seed}`, () => {
      const { files, top, hasOtherKeys } = randomOverlay(seed);
      const [ours, theirs] = [built(files, top), kustomized(files, top)];
      const errors = findingsOf(ours, files).filter((line) => line.startsWith('error'));
      if (!hasOtherKeys) assert.deepEqual(ours.gaps, []);
      if (typeof theirs !== 'string') assert.deepEqual(errors, []);
      if (errors.length > 0) counts['both fail']++;
      else if (ours.gaps.length > 0) counts.gap++;
      else if (typeof theirs !== 'string') {
        const roots = ours.objects.map(({ root }) => root);
        assert.deepEqual(comparable(roots, hasOtherKeys), comparable(theirs, hasOtherKeys));
        counts.equal++;
      } else {
        assert.fail(theirs);
      }
    });
  }

  it('is compared in full for at least a third of the overlays', () => {
    console.log(counts);
    assert.ok(counts.equal >= numRuns / 3);
  });
});
