import { strict as assert } from 'node:assert';
import { MessageType, newMessage } from '#core/engines/raft/message';
import { Network, shuffledMost } from './network';

/** For each of the appends that leave together, the delays of its copies that arrive. */
function delaysOf(count: number, lost: number, doubled: number): number[][] {
  const network = new Network(1, 2, { lost, doubled, delay: 900 });
  const messages = Array.from({ length: count }, () => ({ ...newMessage(MessageType.App, 2), from: 1 }));
  network.announce(messages);
  return messages.map((message) =>
    network.send(message).flatMap(({ delay, arrives }) => (arrives ? [delay] : [])),
  );
}

describe('the network of the swarm', () => {
  it('shuffles a few appends', () => {
    const delays = delaysOf(shuffledMost, 0, 0).flat();
    assert.ok(delays.some((delay, at) => delay < (delays[at - 1] ?? 0)));
  });

  it('keeps a burst in order, and still loses and doubles some of it', () => {
    const copies = delaysOf(100, 200, 200);
    assert.deepEqual(new Set(copies.map(({ length }) => length)), new Set([0, 1, 2]));
    assert.equal(new Set(copies.flatMap((delays) => delays.slice(0, 1))).size, 1);
    assert.ok(copies.every(([first = 0, second = Number.POSITIVE_INFINITY]) => first < second));
  });
});
