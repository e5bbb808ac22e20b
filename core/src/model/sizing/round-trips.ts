/** Computes the round trips of a query, assuming that copies are spread evenly over the stores' places. */

import type { GivenValue } from '../../engines/formula/sheet';
import { rankOf } from '../../input/cluster/level-names';
import { instanceLocations } from '../../input/cluster/location';
import { usualRoundTripMs } from '../facts/round-trips';
import { sources } from './assumptions';
import { value } from './given';
import type { Subject } from './subject';

type Level = keyof typeof usualRoundTripMs;

/** Returns the round trips in ms, from the plan's `network` or else the usual values. */
export function roundTripInputs(subject: Subject): [string, GivenValue][] {
  const { plan } = subject;
  const trip = (level: Level = 'host') => {
    const stated = plan?.network[level]?.value;
    const { low, mid, high } = stated ?? usualRoundTripMs[level];
    return value({ low, mid, high }, stated === undefined ? sources.assumption : sources.plan);
  };
  return [
    ['host_trip', trip()],
    [
      'leaders_near',
      subject.application?.areLeadersNear ? value(1, sources.topology) : value(0, sources.assumption),
    ],
    ['widest_trip', trip(widestLevel(subject))],
  ];
}

/** Returns the widest level on which the stores are in more than one place. */
export function widestLevel({ cluster }: Subject): Level | undefined {
  const where = instanceLocations(cluster);
  const stores = cluster.instances.filter(({ role }) => role === 'tikv');
  const isSpread = (index: number) =>
    new Set(stores.flatMap((store) => where.get(store)?.location[index] ?? [])).size > 1;
  return (['region', 'zone'] as const).find((level) =>
    cluster.replication.locationLabels.value.some(
      (label, index) => rankOf(label) === rankOf(level) && isSpread(index),
    ),
  );
}
