import { strict as assert } from 'node:assert';
import { changedFiles } from '#core/workspace/files';
import { zoned } from '../../cluster-of';
import { runFixtures } from '../../fixtures';
import { commands } from './commands';
import { whatIfOn } from './tried';

describe('What if', () => runFixtures('core/test/commands/what-if/testdata', commands));

describe('every step of the slider for data is the present value once it is applied', () => {
  for (const data of ['1 TB', '1 TiB'])
    it(`around ${data}`, () => {
      const files = [
        { path: 'topology.yaml', text: zoned(3, 1) },
        { path: 'topology.plan.yaml', text: `workload:\n  data: ${data}\n` },
      ];
      const whatIf = whatIfOn(files);
      const values = whatIf.controls()[0]?.steps.map(({ value }) => value) ?? [];
      const applied = values.map((value) => {
        const edits = whatIf.changes({ data: value });
        return edits.ok && whatIfOn(changedFiles(files, edits.result)).controls()[0]?.present;
      });
      assert.ok(values.length >= 20);
      assert.deepEqual(applied, values);
    });
});
