import { strict as assert } from 'node:assert';
import { resolve } from 'node:path';
import { Worker } from 'node:worker_threads';
import { CancellationToken } from 'vscode-languageserver';
import { once } from '#core/base/collections/remembered';
import { OpenDocument } from '#server/lsp/documents/document';
import type { Host } from '#server/lsp/host';
import { JobRunner } from '#server/lsp/work/job-runner';
import { workerName } from '#server/lsp/work/messages';
import { serverBundle } from '../language-client';
import { healthy } from '../topologies';

/** A host with the real worker; what was started can be seen, and ended from outside. */
class Place {
  readonly workers: Worker[] = [];
  readonly later: (() => void)[] = [];
  readonly lost: string[] = [];
  readonly work: JobRunner;

  constructor(startThread: Host['startThread'] | null = (...told) => this.start(...told)) {
    const host: Host = {
      defer: setImmediate,
      after: (_, task) => this.later.push(task),
      nowMs: () => performance.now(),
      today: () => '2027-06-30',
      ...(startThread && { startThread }),
    };
    const onLoss = (why: string, orders: readonly { readonly job: string }[]) => {
      this.lost.push(`${orders.map(({ job }) => job).join(', ')}: ${why}`);
    };
    this.work = new JobRunner(host, onLoss);
  }

  private start(...[hear, onEnd]: Parameters<NonNullable<Host['startThread']>>) {
    const worker = new Worker(resolve(serverBundle), { argv: [workerName] });
    worker.on('message', hear);
    worker.on('error', ({ message }) => onEnd(message));
    worker.on('exit', (code) => onEnd(`exit code ${code}`));
    this.workers.push(worker);
    return {
      post: (message: unknown) => worker.postMessage(message),
      end: () => void worker.terminate(),
    };
  }

  play(text: string, fail = 'zone=z1', token = CancellationToken.None) {
    const document = new OpenDocument('file:///topology.yaml', 'topology.yaml', 'yaml', 1, text, 0);
    document.reading([], { governed: new Map(), today: '2027-06-30' });
    const asked = { path: document.path, language: 'en', fail, seed: 1 } as const;
    return this.work.run({ job: 'failure', params: asked, document, token });
  }
}

describe('the worker of the language server', () => {
  it('starts with the first request, answers all requests, and stops when it is idle', async () => {
    const place = new Place();
    assert.equal(place.workers.length, 0);
    const first = await place.play(healthy);
    assert.ok(first !== undefined && 'played' in first);
    assert.deepEqual(await place.play(healthy), first);
    assert.equal(place.workers.length, 1);
    const ended = new Promise((resolve) => place.workers[0]?.on('exit', resolve));
    for (const task of place.later) task();
    await ended;
    assert.deepEqual(await place.play(healthy), first);
    assert.equal(place.workers.length, 2);
    place.work.end();
    assert.deepEqual(place.lost, []);
  });

  it('keeps a job when an older, cancelled request arrives after it', async () => {
    const place = new Place();
    const answers = await Promise.all([
      place.play(healthy),
      place.play(healthy, 'zone=z1', CancellationToken.Cancelled),
    ]);
    place.work.end();
    assert.deepEqual(answers.map(Boolean), [true, false]);
  });

  it('is replaced if it is terminated', async () => {
    const place = new Place();
    assert.ok(await place.play(healthy));
    const killed = place.play(healthy, 'zone=z2');
    void place.workers[0]?.terminate();
    assert.equal(await killed, undefined);
    assert.equal(place.lost.length, 1);
    assert.match(place.lost[0] ?? '', /^failure: exit code/);
    assert.ok(await place.play(healthy));
    assert.equal(place.workers.length, 2);
    place.work.end();
  });

  const without: readonly (readonly [string, Host['startThread'] | null])[] = [
    ['none is offered', null],
    [
      'none may be started',
      () => {
        throw new Error('refused');
      },
    ],
    [
      'it ends before it runs',
      (_, onEnd) => {
        setImmediate(() => onEnd('no such file'));
        return { post: () => {}, end: () => {} };
      },
    ],
  ];
  const answerOfWorker = once(async () => {
    const place = new Place();
    const answer = await place.play(healthy);
    place.work.end();
    return answer;
  });
  for (const [why, startThread] of without) {
    it(`is not needed: the answer is the same where ${why}`, async () => {
      const expected = await answerOfWorker();
      const alone = new Place(startThread);
      assert.deepEqual(await alone.play(healthy), expected);
      assert.deepEqual(alone.lost, []);
    });
  }
});
