import { strict as assert } from 'node:assert';
import { CurveRecorder } from '#core/simulator/simulation/curve';

describe('the curve of a simulation', () => {
  it('ends with the final state, also if the last copy arrives later than it was sent', () => {
    const curve = new CurveRecorder<{ underReplicated: number }>();
    const at = (underReplicated: number) => () => ({ underReplicated, usedBytes: [] });
    curve.offer(5000, at(3));
    curve.offer(9000, at(2));
    // Too soon for a sample of its own.
    curve.offer(9500, at(0));
    const samples = curve.finish(8000, at(0)).map(({ tMs, underReplicated }) => [tMs, underReplicated]);
    assert.deepEqual(samples, [
      [5000, 3],
      [9000, 0],
    ]);
  });

  it('applies a late correction to all later samples, and ends with the final state even if that time is pinned', () => {
    const curve = new CurveRecorder<{ copies: number }>();
    curve.offer(1000, () => ({ copies: 1 }));
    curve.offer(5000, () => ({ copies: 2 }));
    curve.pin({ tMs: 6000, copies: 2 });
    curve.amend(3000, ({ copies }) => ({ copies: copies + 1 }));
    curve.pin({ tMs: 7000, copies: 3 });
    assert.deepEqual(
      curve.finish(7000, () => ({ copies: 4 })).map(({ copies }) => copies),
      [1, 3, 3, 4],
    );
  });
});
