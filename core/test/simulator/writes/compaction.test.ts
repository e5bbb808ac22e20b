import { strict as assert } from 'node:assert';
import { Compaction } from '#core/simulator/writes/compaction';

const gib = 1024 ** 3;

describe('flow control', () => {
  const disk = { capacity: 100, trafficPerByte: 10, promptTrafficPerByte: 2 };
  const rows = [
    { what: 'a rate that compaction keeps up with', rate: 10, backlog: 0, share: 1 },
    { what: 'a burst', rate: 40, backlog: 100, share: 1 },
    { what: 'a burst that the logs alone cannot take', rate: 100, backlog: 0, share: 0.5 },
    { what: 'a burst with a backlog midway between the limits', rate: 40, backlog: 443, share: 0.5 },
    { what: 'a lasting overload', rate: 40, backlog: 1024, share: 0.25 },
  ];
  for (const { what, rate, backlog, share } of rows) {
    it(`admits ${share} of ${what}`, () => {
      const compaction = new Compaction({ softBytes: 192 * gib, hardBytes: 1024 * gib });
      compaction.backlogBytes = backlog * gib;
      assert.ok(Math.abs(compaction.admitted(rate, disk) - share) < 0.005);
    });
  }
});
