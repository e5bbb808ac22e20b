/** Adds up the stores of a history, and reduces it to one mean a day. Means hide the saw-teeth of compactions. */

import { cached } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import { dayAt } from '../../../base/units/day';
import { daySeconds } from '../../../base/units/factors';
import type { HistoryDay, TimeSample } from './history';

/** A store that lacks values on more days in a row has gone, and PD has rebuilt its data. */
const maxMissingDays = 3;

interface Totals {
  bytes: number;
  count: number;
}

interface Store {
  readonly byDay: Map<number, Totals>;
  first: TimeSample;
  last: TimeSample;
}

/**
 * Returns the days, in UTC, of one list of samples for each store. The samples may be in any order. Each store has its
 * own mean, so a restart does not lower the total. A day on which a store was not noted at all is left out.
 */
export function dailyHistory(series: readonly Iterable<TimeSample>[]): HistoryDay[] {
  const stores = withoutRenamed(series.map(storeOf).filter(({ byDay }) => byDay.size > 0)).map(
    ({ byDay }) => byDay,
  );
  const days = [...new Set(stores.flatMap((store) => [...store.keys()]))].sort((a, b) => a - b);
  const counts = days.map((day) =>
    stores.reduce((most, store) => Math.max(most, store.get(day)?.count ?? 0), 0),
  );
  return days.flatMap((day, index) => {
    const isAmong = (store: Map<number, Totals>, from: number, to: number) =>
      days.slice(Math.max(0, index + from), index + to + 1).some((other) => store.has(other));
    const wasThere = (store: Map<number, Totals>) => index === 0 || isAmong(store, -maxMissingDays, -1);
    const stays = (store: Map<number, Totals>) =>
      index === days.length - 1 || isAmong(store, 1, maxMissingDays);
    if (stores.some((store) => !store.has(day) && wasThere(store) && stays(store))) return [];
    const count = counts[index] ?? 1;
    // A store that comes or goes counts only for its part of the day.
    const means = stores.flatMap((store) => {
      const totals = store.get(day);
      return totals ? totals.bytes / (wasThere(store) && stays(store) ? totals.count : count) : [];
    });
    const usualCount = Math.max(counts[index - 1] ?? 0, counts[index + 1] ?? 0);
    return {
      date: dayAt(day * daySeconds * 1000),
      bytes: Math.round(sum(means)),
      ...(series.length > 1 && { stores: means.length }),
      ...(usualCount >= 4 && count < 0.8 * usualCount && { isPartial: true }),
    };
  });
}

function storeOf(samples: Iterable<TimeSample>): Store {
  const store: Store = { byDay: new Map(), first: [Infinity, 0], last: [-Infinity, 0] };
  for (const sample of samples) {
    const [seconds, bytes] = sample;
    // A store reports 0 while it starts, and Grafana can show a missing value as 0.
    if (!(bytes > 0)) continue;
    addTo(store, Math.floor(seconds / daySeconds), { bytes, count: 1 });
    if (seconds < store.first[0]) store.first = sample;
    if (seconds > store.last[0]) store.last = sample;
  }
  return store;
}

function addTo({ byDay }: Store, day: number, { bytes, count }: Totals): void {
  const totals = cached(byDay, day, () => ({ bytes: 0, count: 0 }));
  totals.bytes += bytes;
  totals.count += count;
}

/** Joins a series that ends with one that begins within a day at the same size. That is one store with a new address. */
function withoutRenamed(stores: readonly Store[]): Store[] {
  const joined: Store[] = [];
  for (const store of stores.toSorted((a, b) => a.first[0] - b.first[0])) {
    const [start, bytes] = store.first;
    const earlier = joined.find(
      ({ first, last: [end, lastBytes] }) =>
        first[0] < start &&
        end <= start &&
        start <= end + daySeconds &&
        end < store.last[0] &&
        Math.abs(bytes / lastBytes - 1) < 0.1,
    );
    if (earlier === undefined) joined.push(store);
    else {
      for (const [day, totals] of store.byDay) addTo(earlier, day, totals);
      earlier.last = store.last;
    }
  }
  return joined;
}
