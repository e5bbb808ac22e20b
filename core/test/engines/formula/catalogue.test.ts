import { strict as assert } from 'node:assert';
import { translate } from '#core/base/messages/message';
import { units } from '#core/base/units/unit';
import { allInputs, formulasByProfile, profiles } from '#core/engines/formula/catalogue';
import { checkExpression, dimensionsByName, findCycle } from '#core/engines/formula/check';

for (const profile of profiles) {
  describe(`the formulas of the ${profile} profile`, () => {
    const formulas = formulasByProfile[profile];
    const scope = dimensionsByName(formulas, allInputs.values());

    for (const formula of formulas) {
      const { name, expression } = formula;
      const texts = typeof expression === 'string' ? [expression] : Object.values(expression);
      it(`${name} is ${formula.unit}`, () => {
        for (const text of texts) {
          const checked = checkExpression(text, name, scope);
          assert.ok(checked.ok, checked.ok ? '' : `${text}: ${JSON.stringify(checked.problem)}`);
        }
        assert.match(name, /^[a-z]+(_[a-z]+)*$/);
        assert.ok(!units.has(name), 'no unit is called so');
        for (const template of [formula.title, formula.explanation]) {
          assert.ok(template.en !== '' && translate(template, 'zh-cn') !== '', name);
        }
        assert.ok(formula.source !== '');
      });
    }

    it('has unique names and no cycle', () => {
      const names = formulas.map(({ name }) => name);
      assert.deepEqual(names, [...new Set(names)]);
      const trees = new Map(
        formulas.map(({ name, expression }) => {
          const texts = typeof expression === 'string' ? [expression] : Object.values(expression);
          return [name, texts];
        }),
      );
      for (const name of names) assert.equal(findCycle(name, trees), undefined);
    });
  });
}
