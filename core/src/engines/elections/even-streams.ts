import { type RandomStream, randomStream } from '../../base/random';

/** Draws beyond these say little about how a play ends. */
const evenDraws = 48;

/**
 * One stream a play, which together leave nothing to luck that need not be: the first draws of all plays, the second
 * and so on fall evenly over their range, in an order of their own (a Latin hypercube). A few plays then tell what
 * several times as many would that draw freely.
 */
export function evenStreams(seed: number, actor: string, plays: number): readonly RandomStream[] {
  const random = randomStream(seed, actor);
  const orders = Array.from({ length: evenDraws }, () => shuffled(plays, random));
  return Array.from({ length: plays }, (_, play) => {
    let draws = 0;
    const unit = () => {
      const place = orders[draws++]?.[play];
      return place === undefined ? random.unit() : (place + random.unit()) / plays;
    };
    return { unit, below: (bound) => Math.floor(unit() * bound) };
  });
}

function shuffled(count: number, random: RandomStream): readonly number[] {
  const order: number[] = [];
  for (let at = 0; at < count; at++) {
    const other = random.below(at + 1);
    order.push(order[other] ?? at);
    order[other] = at;
  }
  return order;
}
