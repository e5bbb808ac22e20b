import { strict as assert } from 'node:assert';
import { tiup } from '../tiup';

describe('the values of a topology by their paths', () => {
  it('has the fields of resource_control as text', () => {
    const yaml = `global: { resource_control: { cpu_quota: 4 } }
pd_servers: [{ host: 10.0.1.1, resource_control: { memory_limit: 2G } }]
`;
    const resolved = {
      'global.resource_control.cpu_quota': '4',
      'pd_servers[0].resource_control.memory_limit': '2G',
    };
    const text = JSON.stringify({ cases: [{ id: 'a', op: 'parse', yaml, expect: { ok: true, resolved } }] });
    assert.ok(tiup.kind === 'cases');
    assert.deepEqual(
      [...tiup.run({ path: 'a.json', text })].map((result) => 'ok' in result && result.ok),
      [true],
    );
  });
});
