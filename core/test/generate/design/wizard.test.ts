import { strict as assert } from 'node:assert';
import { askWorkload } from '#core/generate/design/wizard';

const answers = {
  platform: 'tiup',
  'workload.data': '8TB',
  'workload.qps': '40k',
  'workload.growth': '30 %',
  'objectives.survive': 'zone',
};
const ask = (given: Record<string, string>) => askWorkload(given, { language: 'en' });

describe('the questions about a workload', () => {
  it('produce a plan', () => {
    const plan =
      'workload:\n  innodbSize: 8 TB\n  qps: 40k\n  growth: 30 %/year\n  qpsGrowth: 30 %/year\nobjectives:\n  survive: zone\n';
    assert.deepEqual(ask(answers), { wish: { platform: 'tiup', plan } });
  });

  it('are asked in order, and accept each of their choices', () => {
    const given: Record<string, string> = {};
    for (let step = ask(given); 'question' in step; step = ask(given)) {
      const { id, choices, suggested } = step.question;
      for (const { value } of choices) {
        const next = ask({ ...given, [id]: value });
        assert.equal('question' in next ? next.question.problem : undefined, undefined, value);
      }
      given[id] = suggested;
    }
    assert.deepEqual(Object.keys(given), Object.keys(answers));
  });

  const wrong = [
    ['platform', 'docker'],
    ['workload.data', '0 GB'],
    ['workload.qps', 'many'],
    ['workload.qps', '1\nsites: []'],
    ['workload.growth', '-5 %'],
  ] as const;
  for (const [id, answer] of wrong) {
    it(`ask again for ${id} after ${JSON.stringify(answer)}`, () => {
      const step = ask({ ...answers, [id]: answer });
      assert.ok('question' in step && step.question.problem !== undefined);
      assert.equal(step.question.id, id);
    });
  }

  it('continue with the machines if the user knows their number', () => {
    const step = ask({ platform: 'tiup', 'workload.data': 'machines' });
    assert.deepEqual('question' in step && [step.question.id, step.question.step], ['machines', 3]);
  });
});
