import { strict as assert } from 'node:assert';
import { nodeHost } from '#server/lsp/node';
import { JobRunner } from '#server/lsp/work/job-runner';

describe('a worker that starts ahead of its first job', () => {
  it('starts once, and ends if no job comes', () => {
    const events: string[] = [];
    const timers: (() => void)[] = [];
    const runner = new JobRunner(
      {
        ...nodeHost,
        today: () => '2027-01-01',
        after: (_, task) => timers.push(task),
        startThread: () => {
          events.push('start');
          return { post: () => events.push('job'), end: () => events.push('end') };
        },
      },
      assert.fail,
    );
    runner.prepare();
    runner.prepare();
    assert.deepEqual(events, ['start']);
    for (const timer of timers) timer();
    assert.deepEqual(events, ['start', 'end']);
  });
});
