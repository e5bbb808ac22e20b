import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { overloadMessage } from '#core/model/results/overload';

describe('the message about an overload', () => {
  for (const [scope, name] of [
    ['tikv', 'TiKV'],
    ['10.0.1.1:20160', '10.0.1.1:20160'],
    ['machine=10.0.1.1', '10.0.1.1'],
    ['zone=z2', 'z2'],
    ['zone=z2/rack=r1', 'r1 (z2)'],
  ] as const)
    it(`calls ${scope} ${name}`, () => {
      const text = render(overloadMessage({ scope, resource: 'cpu', at: 1.2 }), 'en');
      assert.equal(text, `${name} needs 120 % of its CPU`);
    });
});
