import { strict as assert } from 'node:assert';
import * as fc from 'fast-check';
import { absolute } from '#core/base/text/tree/place';
import { scalarsWhere } from '#core/base/text/tree/walk';
import { kustomizationIn, referencesOf } from '#core/workspace/kustomize/build/kustomization';
import { runs } from '../../../../../tools/mocha/runs';
import { built, findingsOf, treeOf } from './built';
import { randomOverlay } from './random-overlays';

describe('the build of a random overlay', () => {
  it('has all its places inside the files, also if one of them is damaged', () => {
    const slip = fc.constantFrom(
      '',
      '\n',
      '\n- ',
      ': ',
      '[',
      '"',
      '*a',
      '&a ',
      '{{ x }}',
      'null',
      '\r\n',
      '\n---\n',
      '<<: ',
    );
    fc.assert(
      fc.property(fc.nat(), fc.nat(), fc.nat(), fc.nat(30), slip, (seed, which, where, length, typed) => {
        const overlay = randomOverlay(seed);
        const texts = Object.entries(overlay.files);
        const [path = '', text = ''] = texts[which % texts.length] ?? [];
        const from = where % text.length;
        const files = { ...overlay.files, [path]: text.slice(0, from) + typed + text.slice(from + length) };
        const result = built(files, overlay.top);
        findingsOf(result, files);
        const scalars = result.objects.flatMap(({ root }) => scalarsWhere(root, () => true));
        for (const place of [...scalars, ...[...result.findings, ...result.gaps].map(({ at }) => at)]) {
          const range = absolute(place);
          assert.ok(range.from <= range.to && range.to <= (files[place.block.path]?.length ?? -1));
        }
      }),
      runs(500, 15),
    );
  });

  it('reads only files that the references lead to', () => {
    fc.assert(
      fc.property(fc.nat(), (seed) => {
        const { files, top } = randomOverlay(seed);
        const tree = treeOf(files);
        // The loop also visits the paths that it adds.
        const reached = new Set([top]);
        for (const path of reached) {
          const layer = kustomizationIn(path, tree);
          for (const one of layer ? [layer, ...referencesOf(layer)] : []) reached.add(one.path);
        }
        assert.deepEqual(
          built(files, top, tree).sources.filter((path) => !reached.has(path)),
          [],
        );
      }),
      runs(200, 5),
    );
  });
});
