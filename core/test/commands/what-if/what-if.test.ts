import { strict as assert } from 'node:assert';
import { toEnd } from '#core/base/steps';
import { changedFiles } from '#core/workspace/files';
import { zoned } from '../../cluster-of';
import { runFixtures } from '../../fixtures';
import { commands } from './commands';
import { whatIfOn } from './tried';

describe('What if', () => runFixtures('core/test/commands/what-if/testdata', commands));

describe('every step of the slider for data is the present value once it is applied', () => {
  for (const [data, tag = ''] of [['1 TB', ' @all'], ['1 TiB']] as const)
    it(`around ${data}${tag}`, () => {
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

describe('a comparison that was abandoned', () => {
  const files = [
    { path: 'topology.yaml', text: zoned(3, 2) },
    {
      path: 'topology.plan.yaml',
      text: 'workload: { data: 1 TB, growth: 30 %/year }\nhardware: { default: { disk: 1 TB } }\n',
    },
  ];
  const wanted = { data: 4e12 };

  it('leaves nothing behind that changes the next answer', () => {
    const whole = toEnd(whatIfOn(files).comparing(wanted));
    const whatIf = whatIfOn(files);
    // Each attempt gets further than the one before it, until one of them ends.
    let attempts = 0;
    for (let isDone = false; !isDone; ) {
      const steps = whatIf.comparing(wanted);
      attempts++;
      for (let step = 0; step < 3 * attempts && !isDone; step++) isDone = steps.next().done === true;
    }
    assert.ok(attempts > 3, `it ended in attempt ${attempts}`);
    assert.deepEqual(toEnd(whatIf.comparing(wanted)), whole);
  });
});
