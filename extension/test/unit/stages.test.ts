import { strict as assert } from 'node:assert';
import type { WhatIfAnswer } from '../../../server/src/protocol/what-if';
import { StagedRequests } from '../../webview/live/stages';

/**
 * Connects `StagedRequests` to a fake server. `move` simulates moves of a slider, and `answer` makes the server answer
 * the next requests. `posted` lists the answers that reached the page, as "SERIAL STAGE".
 */
function setUpFakeServer() {
  const waiting: { name: string; end: (answer: WhatIfAnswer) => void }[] = [];
  const posted: string[] = [];
  const requests = new StagedRequests(
    ({ inputs }, stage) =>
      new Promise((end) => waiting.push({ name: `${inputs.data ?? 1} ${stage ?? 'all'}`, end })),
    (update) => posted.push('html' in update ? update.html : update.problem),
  );
  const move = (...serials: number[]) => {
    for (const serial of serials)
      requests.handleInputs({ type: 'inputs', serial, inputs: { data: String(serial) } });
  };
  const answer = async (count: number, problem?: string) => {
    for (let done = 0; done < count; done++) {
      while (waiting.length === 0) await new Promise((resolve) => setTimeout(resolve, 5));
      const asked = waiting.shift();
      asked?.end(problem === undefined ? { html: asked.name } : { problem });
      await new Promise(setImmediate);
    }
  };
  return { requests, move, answer, posted, waiting };
}

describe('the stages of a what-if', () => {
  it('deliver the bars and the verdict of one step', async () => {
    const { move, answer, posted } = setUpFakeServer();
    move(1);
    await answer(2);
    assert.deepEqual(posted, ['1 bars', '1 verdict']);
  });

  it('answer a switch of Design at once, and then go on with the open stages', async () => {
    const { requests, answer, posted } = setUpFakeServer();
    const message = { type: 'inputs', serial: 1, inputs: {}, isDesign: true } as const;
    requests.handleInputs(message);
    await answer(2);
    requests.handleInputs({ ...message, serial: 2, isPlanOnly: true });
    await answer(4);
    assert.deepEqual(posted, ['1 drawing', '1 survival', '1 hops', '1 figures', '1 change']);
  });

  it('deliver the remedies after the verdict, if no value is changed', async () => {
    const { requests, answer, posted } = setUpFakeServer();
    requests.handleInputs({ type: 'inputs', serial: 1, inputs: {} });
    await answer(2);
    assert.deepEqual(posted, ['1 verdict', '1 all']);
  });

  it('deliver only the plan after a switch, and then ask for the other periods without showing them', async () => {
    const { requests, answer, posted, waiting } = setUpFakeServer();
    requests.handleInputs({
      type: 'inputs',
      serial: 1,
      inputs: {},
      shown: { months: '24' },
      isPlanOnly: true,
    });
    await answer(3);
    assert.deepEqual([posted, waiting], [['1 plan'], []]);
  });

  it('deliver only the bars during a drag, and the rest for its last value', async () => {
    const { move, answer, posted } = setUpFakeServer();
    move(1, 2, 3);
    await answer(1);
    move(4, 5);
    await answer(3);
    assert.deepEqual(posted, ['1 bars', '3 bars', '5 bars', '5 verdict']);
  });

  it('drop the verdict of a value that has changed since', async () => {
    const { requests, move, answer, posted } = setUpFakeServer();
    move(1);
    await answer(1);
    move(2);
    await answer(3);
    requests.cancel();
    assert.deepEqual(posted, ['1 bars', '2 bars', '2 verdict']);
  });

  it('send foreseen answers to the page, until real values come', async () => {
    const { requests, answer, posted, waiting } = setUpFakeServer();
    const choices = [{ data: '2' }, { data: '3' }, { data: '4' }];
    void requests.foresee({ type: 'foreseen', serial: 1, choices, form: 'a', cluster: 'a' });
    await answer(1);
    requests.handleInputs({ type: 'inputs', serial: 2, inputs: { data: '2' }, isAnswered: true });
    await answer(1);
    assert.deepEqual([posted, waiting], [['2 verdict'], []]);
  });

  it('deliver only the remedies after a foreseen answer without changed values', async () => {
    const { requests, move, answer, posted } = setUpFakeServer();
    move(7);
    requests.handleInputs({ type: 'inputs', serial: 8, inputs: { remedy: 'nodes' }, isAnswered: true });
    await answer(2);
    assert.deepEqual(posted, ['1 all']);
  });

  it('stop after an edit, and after a problem', async () => {
    const { requests, move, answer, posted, waiting } = setUpFakeServer();
    move(1, 2);
    requests.cancel();
    await answer(1);
    move(3);
    await answer(1, 'broken');
    assert.deepEqual([posted, waiting], [['broken'], []]);
  });
});
