/** The laws of example Regions and of a simulation's steps. */

import { strict as assert } from 'node:assert';
import { sum } from '#core/base/collections/sum';
import { idsIn } from '#core/model/results/absences';
import type { SimulateResult } from '#core/model/results/results';
import { type Fate, fates } from '#core/model/results/simulation/course';

export function shareOf({ examples = [] }: SimulateResult, ...wanted: Fate[]): number {
  return sum(examples.filter(({ fate }) => wanted.includes(fate)).map(({ share }) => share));
}

function assertInOrder(items: readonly { readonly tMs: number }[], horizonMs: number, what: string): void {
  const times = [...items.map(({ tMs }) => tMs), horizonMs];
  assert.deepEqual(
    times,
    times.toSorted((a, b) => a - b),
    `the ${what} are out of order`,
  );
}

/** Throws if the examples contradict themselves, the steps or the rest of the result. */
export function assertLaws(result: SimulateResult): void {
  const { examples = [], steps, absences, horizonMs, unavailable } = result;
  const nameOf = (address: string) =>
    result.stores.find((store) => store.address === address)?.name ?? address;
  assert.ok(Math.abs(shareOf(result, ...fates) - 1) < 1e-9, 'the shares do not add up');
  assert.ok(shareOf(result, 'lost-all') >= result.lost - 1e-6, 'lost data has no example');
  assert.ok(steps.length >= 2 && steps.length <= 7);
  assertInOrder(steps, horizonMs, 'steps');
  for (const { fate, states, log } of examples) {
    assertInOrder(states, horizonMs, 'states');
    assertInOrder(log, horizonMs, 'entries');
    assert.equal(
      states.some(({ leader }) => leader === null),
      fates.indexOf(fate) <= 2,
      `${fate} misnames the leader's fate`,
    );
    for (const [index, { tMs, leader, stores, down }] of states.entries()) {
      assert.ok(
        leader === null || (stores.includes(leader) && stores.length > down.length),
        'a leader has no majority',
      );
      const before = states[index - 1];
      if (before === undefined) continue;
      const told = log.flatMap((entry) => (entry.tMs === tMs ? entry.text : [])).join(' ');
      const changed = [
        ...stores.filter((store) => !before.stores.includes(store)),
        ...down.filter((store) => !before.down.includes(store)),
        ...(leader === null || leader === before.leader ? [] : [leader]),
      ];
      assert.ok(
        changed.every((store) => told.includes(nameOf(store))),
        'the story leaves out a change of the row',
      );
    }
    for (const { tMs } of steps.slice(1)) {
      const state = states.findLast((one) => one.tMs <= tMs);
      assert.ok(
        state?.stores.every((store) => !idsIn(absences, 'failed', tMs).has(store)),
        'a replica is up on a failed store',
      );
      if (unavailable.findLast((point) => point.tMs <= tMs)?.share === 0)
        assert.notEqual(state?.leader, null, 'an example has no leader although all Regions have one');
    }
  }
}
