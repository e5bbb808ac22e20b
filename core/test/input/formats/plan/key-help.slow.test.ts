import { strict as assert } from 'node:assert';
import { parseFile } from '#core/base/text/parse';
import { formulaNames } from '#core/engines/formula/catalogue';
import { flagEntries } from '#core/generate/plan/flags';
import { describePlanKey } from '#core/input/formats/plan/key-help';
import { readPlan } from '#core/input/formats/plan/read';

describe('the help on a formula', () => {
  it('has an example with that formula, which is valid in a file and for --set', () => {
    const refused = formulaNames().filter((name) => {
      const { key, example, set } = describePlanKey(`formulas.${name}`, 'en') ?? assert.fail(name);
      assert.equal(key, `formulas.${name}`);
      assert.ok(example.includes(`${name}:`), name);
      return (
        readPlan(parseFile('t.plan.yaml', example)).findings.length > 0 || !flagEntries({ set: [set] }).ok
      );
    });
    assert.deepEqual(refused, []);
  });
});
