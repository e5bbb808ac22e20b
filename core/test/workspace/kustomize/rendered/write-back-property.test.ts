import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { stringify } from 'yaml';
import { render } from '#core/base/messages/message';
import { randomStream } from '#core/base/random';
import { writeBack } from '#core/workspace/kustomize/rendered/write-back';
import { runs } from '../../../../../tools/mocha/runs';
import { rendered } from './overlay';
import { objectsIn, randomlyEdited, randomOverlay } from './random-overlays';

describe('writeBack on random overlays', () => {
  it('changes only the overlay, which then renders the edited objects', () => {
    fc.assert(
      fc.property(fc.noShrink(fc.nat()), (seed) => {
        const random = randomStream(seed, 'overlay');
        const files = { ...randomOverlay(random) };
        // The second edit meets the patches that the first has created.
        for (let round = 0; round < 2; round++) {
          const { text, errors, ...overlay } = rendered(files);
          assert.deepEqual(errors, []);
          const edited = randomlyEdited(random, text, round === 0)
            .map((one) => stringify(one))
            .join('---\n');
          const changes = writeBack({ ...overlay, after: edited });
          if (!changes.ok) assert.fail(render(changes.problem, 'en'));
          for (const { path, before, after } of changes.result) {
            assert.match(path, /^prod\//);
            assert.equal(before, files[path] ?? '');
            assert.equal(after.includes('# About'), before.includes('# About'));
            files[path] = after;
          }
          assert.deepEqual(objectsIn(rendered(files).text, true), objectsIn(edited, true));
        }
      }),
      runs(300, 10),
    );
  });
});
