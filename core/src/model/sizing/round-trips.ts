/** Computes the network round trips of a query, assuming that copies are spread evenly over the stores' locations. */

import type { GivenValue } from '../../engines/formula/sheet';
import { distanceLabelsOf, storeValueCount } from '../../input/cluster/distance-labels';
import { isWithinZone, isZoneLevel, rankOf } from '../../input/cluster/level-names';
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
  const spread = cluster.replication.locationLabels.value.filter(
    (label) => !isWithinZone(label) && storeValueCount(cluster, label) > 1,
  );
  if (spread.some((label) => rankOf(label) === 0 || label === distanceLabelsOf(cluster).region))
    return 'region';
  return spread.some(isZoneLevel) ? 'zone' : undefined;
}
