import { strict as assert } from 'node:assert';
import { check } from '#core/index';

describe('a tiny raftstore.capacity', () => {
  for (const [value, count] of [
    ['9999', 1],
    ['1740800', 1],
    ['900KB', 1],
    ['0', 0],
    ['0KB', 0],
    ['1740800MiB', 0],
    ['500000000000', 0],
  ] as const) {
    it(`${value} gets ${count} warnings`, () => {
      const text = `tikv_servers:\n  - { host: 10.0.0.1, config: { raftstore.capacity: ${value} } }\n`;
      const answer = check([{ path: 'topology.yaml', text }]);
      assert.ok(answer.ok);
      assert.equal(
        answer.result.files[0]?.findings.filter(({ code }) => code === 'config/bad-unit').length,
        count,
      );
    });
  }
});
