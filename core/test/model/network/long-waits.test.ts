import { strict as assert } from 'node:assert';
import { size } from '#core/commands/size';
import { sizeLenses } from '#core/editor/lenses/size';
import { openWorkspace } from '#core/workspace/workspace';
import { type Sited, sitedFiles } from './sited';

const rules = [
  ['leader', 1, 'a'],
  ['follower', 2, 'b', 'c'],
] as const;

describe('the waits in `size` and in the lens of TiDB', () => {
  // With all leaders in a, a read takes 2.5 trips of 0.2 ms. A write takes 3.5, and one to its majority.
  // biome-ignore format: a table
  const rows: readonly (readonly [title: string, Sited, lens?: string, sentence?: RegExp])[] = [
    ['are absent for zones that are 1 ms apart', { sites: ['a', 'b', 'c'], rules }],
    ['appear from 5 ms on', { sites: ['a', 'b', 'c'], rules, plan: 'network: { zone: 5 ms }' }, 'Network: read 0.5 ms, write 5.7 ms', /^On average/],
    ['name an assumed round trip', { sites: ['r1/a', 'r2/b', 'r3/c'], rules }, 'Network: read 0.5 ms, write 31 ms', /30 ms assumed/],
  ];
  for (const [title, sited, lens, sentence = /^$/] of rows)
    it(title, () => {
      const { clusters, plans } = openWorkspace(sitedFiles(sited), {});
      assert.ok(clusters[0]);
      const row = sizeLenses(clusters[0], plans.get(clusters[0]), 'en').find(
        ({ section }) => section.role === 'tidb',
      );
      assert.equal(row?.figures.find(({ titles }) => titles[0]?.startsWith('A write waits'))?.heading, lens);
      const answer = size(sitedFiles(sited), { language: 'en' });
      assert.ok(answer.ok);
      assert.match(answer.result.waits?.sentence ?? '', sentence);
    });
});
