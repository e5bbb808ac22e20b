import { type RandomStream, randomStream } from '../../base/random';

/** The number of draws in each trial that are stratified. Later draws have little effect on the result. */
const evenDraws = 48;

/**
 * Returns one random stream for each trial, stratified as a Latin hypercube: the n-th draws of all streams cover
 * their range evenly, in an order that is shuffled for each n. A few trials are then as accurate as several times as
 * many independent ones.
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
