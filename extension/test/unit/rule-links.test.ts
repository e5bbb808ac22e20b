import { strict as assert } from 'node:assert';
import { ruleChoices, ruleCode, rulePagePath, rulePages, toCommandLinks } from '../../src/rule-links';

describe('links to the pages of the rules', () => {
  it('become commands in a hover', () => {
    assert.equal(
      toCommandLinks(`Why: [the rule](${rulePages}labels/value-slip.md), [PD](https://docs.pingcap.com/)`),
      'Why: [the rule](command:regionwise.explainRule?%5B%22labels%2Fvalue-slip%22%5D), [PD](https://docs.pingcap.com/)',
    );
  });

  for (const [codes, expected] of [
    ['ab', 'a0 b1'],
    ['aab', 'a0 b2'],
    ['aba', 'a0 b1'],
  ] as const)
    it(`are offered as ${expected} for the findings ${codes}`, () => {
      const choices = ruleChoices([...codes].map((code, index) => [code, `${index}`]));
      assert.equal(choices.map(({ label, detail }) => label + detail).join(' '), expected);
    });

  it('convert to the rule’s code and back', () => assert.equal(ruleCode(rulePagePath('pd/even')), 'pd/even'));
});
