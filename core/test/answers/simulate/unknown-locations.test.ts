import { strict as assert } from 'node:assert';
import { simulate } from '#core/index';
import { exampleTopology, serverAt, withLabels } from '../../examples/topology';

describe('the timeline of a zone failure', () => {
  // PD and TiDB are at 10.0.*.1. Only a store on the same machine tells their zone.
  for (const [network, isPromised] of [
    ['10.0', true],
    ['10.9', false],
  ] as const) {
    it(`${isPromised ? 'has' : 'promises no'} recovery with the stores in ${network}`, () => {
      const tikv = [1, 2, 3].map((zone) => serverAt(`${network}.${zone}.1`, withLabels(`zone: z${zone}`)));
      const text = exampleTopology({ levels: 'zone', tikv });
      const answer = simulate([{ path: 'a.yaml', text }], { fail: 'zone=z1' });
      assert.ok(answer.ok);
      assert.equal(
        answer.result.events.some(({ subject }) => subject === 'Applications'),
        isPromised,
      );
    });
  }
});

describe('a host of unknown location', () => {
  it('does not make the location of TiDB unknown, if TiDB is elsewhere', () => {
    const tikv = [1, 2, 3].map((zone) => serverAt(`10.0.${zone}.1`, withLabels(`zone: z${zone}`)));
    const text = `${exampleTopology({ levels: 'zone', tikv, tidb: ['10.0.1.1'] })}tiflash_servers: [{ host: 10.9.0.1 }]\n`;
    const answer = simulate([{ path: 'a.yaml', text }], { fail: 'zone=z1' });
    assert.ok(answer.ok);
    assert.equal(answer.result.outcome.status, 'failed');
    assert.doesNotMatch(JSON.stringify(answer.result), /location of TiDB/);
  });
});
