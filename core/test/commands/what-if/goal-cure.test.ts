import { strict as assert } from 'node:assert';
import { size } from '#core/commands/size';
import { inputFiles } from '../../answers/change/written';
import { zoned } from '../../cluster-of';
import { sizeScreen } from '../../present/summaries/size-screen';

const policy = (name: string, options = '') =>
  `CREATE PLACEMENT POLICY ${name} FOLLOWERS=2 ${options}; CREATE TABLE t_${name} (id int) PLACEMENT POLICY=${name};\n`;
const preferences = /^Fix policies.sql first: Add SURVIVAL_PREFERENCES="\[zone, host\]"\./;

describe('the cure of a missed goal in size', () => {
  // Three replicas survive a zone only if they are in three zones.
  for (const [name, zones, sql, expected] of [
    ['a policy without preferences', 3, policy('a'), preferences],
    ['two such policies', 3, policy('a') + policy('b'), preferences],
    ['a policy with preferences', 3, policy('a', 'SURVIVAL_PREFERENCES="[zone, host]"'), undefined],
    ['two zones, where preferences do not help', 2, policy('a'), undefined],
  ] as const)
    it(`is ${expected ? 'the first next step' : 'absent'} for ${name}`, () => {
      const files = inputFiles({
        'topology.yaml': zoned(zones, 2),
        'topology.plan.yaml': 'objectives: { survive: zone }\n',
        'policies.sql': sql,
      });
      const answer = size(files, { language: 'en' });
      assert.ok(answer.ok);
      const { cure } = answer.result;
      if (expected === undefined) return assert.equal(cure, undefined);
      assert.match(cure?.title ?? '', expected);
      const [first] = sizeScreen(answer.result).todo;
      assert.deepEqual([first?.text, first?.step?.commands], [cure?.title, cure?.commands]);
    });
});
