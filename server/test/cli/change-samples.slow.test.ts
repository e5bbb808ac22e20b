import { strict as assert } from 'node:assert';
import { resolve } from 'node:path';
import type { ChangeResult } from '#core/model/results/proposal/change-result';
import { Desk } from './command';

/** The first word of each step. Acceptance cases pin the plans that only add stores, remove them or add replicas. */
const rows = [
  ['replace-machine', 'Add Move Remove Prune'],
  ['move-zone', 'Add Move Remove Prune'],
  ['add-racks', 'Change Set Set Write'],
  ['new-disk', 'Remove Prune Add'],
  ['move-pd', 'Add Remove'],
  ['settings', 'Change Change Set Write'],
  ['upgrade', 'Upgrade'],
  ['tiflash-to-s3', 'Lower Remove Prune Add Give Change'],
  ['remove-tiflash', 'Lower Remove Prune'],
  ['leaders-in-z1', 'Change'],
  ['two-zones', ''],
] as const;

describe('the samples of changes', () => {
  const desk = new Desk();
  after(() => desk.clear());

  function plan(...names: string[]) {
    const { code, out } = desk.run([
      'change',
      ...names.map((name) => resolve(`samples/changes/${name}.yaml`)),
      '--format',
      'json',
    ]);
    const { steps }: ChangeResult = JSON.parse(out);
    return { code, steps };
  }

  for (const [name, words] of rows) {
    it(`${name}: ${words || 'refused'}${words === '' ? '' : ' @all'}`, () => {
      const { code, steps } = plan('today', name);
      assert.deepEqual(
        [code, steps.map(({ title }) => title.split(' ')[0]).join(' ')],
        [words === '' ? 1 : 0, words],
      );
    });
  }

  it('fewer replicas wait for the limit on removals @all', () => {
    assert.match(plan('five-replicas', 'today').steps[0]?.bottleneck ?? '', /remove-peer/);
  });
});
