import { strict as assert } from 'node:assert';
import { SteppedTime } from './stepped-time';

describe('the stepped time', () => {
  it('fires the timers that are due in their order, each after all work of the one before', async () => {
    const time = new SteppedTime();
    const seen: string[] = [];
    const note = (name: string) => () => void seen.push(`${name} at ${time.nowMs()}`);
    const afterTurns = (turns: number, task: () => void): void =>
      turns === 0 ? task() : void setImmediate(afterTurns, turns - 1, task);
    time.after(30, note('second'));
    time.after(10, () => afterTurns(20, () => time.after(5, note('first'))));
    time.after(101, note('late'));
    await time.pass(100);
    assert.deepEqual(seen, ['first at 15', 'second at 30']);
    await time.pass(1);
    assert.equal(seen.at(-1), 'late at 101');
  });
});
