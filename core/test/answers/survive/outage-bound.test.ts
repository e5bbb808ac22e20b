import { strict as assert } from 'node:assert';
import { survive } from '#core/index';

/** The Region counts of the lost stores, and the headline. Five live stores hold the rest of 1,000 Regions. */
const rows: readonly (readonly [readonly number[], RegExp])[] = [
  [[100, 100], /^Up to 10 %/],
  // Each Region without a quorum needs the smaller store.
  [[50, 200], /^Up to 5 %/],
  // Each takes two of the 300 replicas.
  [[100, 100, 100], /^Up to 15 %/],
  // Nothing is rebuilt yet, and 5 of the 35 sets of three stores have both.
  [[430, 430], /^About 14/],
];

describe('an outage that only the list of stores shows', () => {
  for (const [lost, headline] of rows) {
    it(`with ${lost.join(', ')} Regions on the lost stores says ${headline.source}`, () => {
      const live = lost.reduce((left, count) => left - count, 3000) / 5;
      const stores = [...lost, live, live, live, live, live].map((count, at) => ({
        store: {
          id: at + 1,
          address: `10.0.0.${at + 1}:20160`,
          state_name: at < lost.length ? 'Down' : 'Up',
        },
        status: { capacity: '1TiB', available: '900GiB', used_size: '100GiB', region_count: count },
      }));
      const answer = survive([{ path: 'store.json', text: JSON.stringify({ stores }) }]);
      assert.match(answer.ok ? answer.result.outcome.headline : '', headline);
    });
  }
});
