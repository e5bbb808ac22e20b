/** Computes the network round trips of a query, assuming that copies are spread evenly over the stores' locations. */

import type { GivenValue } from '../../engines/formula/sheet';
import { rankOf } from '../../input/cluster/level-names';
import { instanceLocations } from '../../input/cluster/location';
import { usualRoundTripMs } from '../facts/round-trips';
import { sources } from './assumptions';
import { givenValue } from './given';
import type { Subject } from './subject';

type Level = keyof typeof usualRoundTripMs;

/** Returns the inputs for the round trips in ms, from the plan's `network` or else from typical values. */
export function roundTripInputs(subject: Subject): [string, GivenValue][] {
  const { plan } = subject;
  const roundTripOn = (level: Level = 'host') => {
    const stated = plan?.network[level]?.value;
    const { low, mid, high } = stated ?? usualRoundTripMs[level];
    return givenValue({ low, mid, high }, stated === undefined ? sources.assumption : sources.plan);
  };
  const widest = widestLevel(subject);
  return [
    ['host_trip', roundTripOn()],
    ['leader_trip', roundTripOn(subject.leaderDistance ?? widest)],
    ['commit_trip', roundTripOn(widest === 'region' && subject.commitsInOneRegion ? 'zone' : widest)],
  ];
}

/**
 * Returns `region` if the stores are in several cloud regions, `zone` if they are in several zones, and otherwise
 * undefined.
 */
export function widestLevel({ cluster }: Subject): Level | undefined {
  const locations = instanceLocations(cluster);
  const stores = cluster.instances.filter(({ role }) => role === 'tikv');
  const isSpread = (index: number) =>
    new Set(stores.flatMap((store) => locations.get(store)?.location[index] ?? [])).size > 1;
  return (['region', 'zone'] as const).find((level) =>
    // Labels of equal rank name the same level, whatever the topology calls it.
    cluster.replication.locationLabels.value.some(
      (label, index) => rankOf(label) === rankOf(level) && isSpread(index),
    ),
  );
}
