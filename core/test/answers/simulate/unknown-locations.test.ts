import { strict as assert } from 'node:assert';
import { simulate } from '#core/index';
import { topologyOf } from '#core/rules/state/example';

describe('the timeline of a zone failure', () => {
  // PD and TiDB are at 10.0.*.1. Only a store on the same machine tells their zone.
  for (const [network, isPromised] of [
    ['10.0', true],
    ['10.9', false],
  ] as const) {
    it(`${isPromised ? 'has' : 'promises no'} recovery with the stores in ${network}`, () => {
      const text = topologyOf([1, 2, 3].map((zone) => [`${network}.${zone}.1`, `z${zone}`]));
      const answer = simulate([{ path: 'a.yaml', text }], { fail: 'zone=z1' });
      assert.ok(answer.ok);
      assert.equal(
        answer.result.events.some(({ subject }) => subject === 'Applications'),
        isPromised,
      );
    });
  }
});
