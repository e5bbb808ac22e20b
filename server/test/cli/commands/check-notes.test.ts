import { strict as assert } from 'node:assert';
import { exampleTopology } from '../../../../core/test/examples/topology';
import { Desk } from '../command';
import { runInProcess } from '../in-process';

describe('the notes of check', () => {
  let desk: Desk;
  before(() => {
    desk = new Desk().write({
      'topology.yaml': exampleTopology({ version: 'v8.5.2' }),
      'topology.plan.yaml': 'hardware: { pd: { disk: 8 GB } }\n',
    });
  });
  after(() => desk.clear());

  for (const [flags, isShown, code] of [
    ['', false, 0],
    ['--fail-on warning', false, 0],
    ['--all', true, 0],
    ['--fail-on information', true, 1],
    ['--format json', true, 0],
    ['--format sarif', true, 0],
  ] as const)
    it(`are ${isShown ? 'shown' : 'only counted'} with “${flags}”`, async () => {
      const outcome = await runInProcess({
        args: `check topology.yaml ${flags}`.trim().split(' '),
        cwd: desk.folder,
        env: {},
      });
      if (!flags.includes('format')) assert.match(outcome.out, /\d notes?\b/);
      assert.deepEqual(
        [outcome.out.includes('has 8 GB of disk'), outcome.out.includes('--all shows'), outcome.code],
        [isShown, !isShown, code],
        outcome.out + outcome.err,
      );
    });
});
