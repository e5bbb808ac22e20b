/** Says how a moment of a simulation looks in the picture. `browser/draw-moment.ts` writes the other moments into it. */

import { beforeMs, instancesIn, type Picture, type TopologyInstance } from '#core/model';
import type { CourseMoment } from '../course/moments';
import { type DrawingAppearance, nodeStates } from './appearance';

/** Returns the appearance at the moment `now`. `moments` are all that the page can show. */
export function momentAppearance(
  picture: Picture,
  now: CourseMoment,
  moments: readonly CourseMoment[],
): DrawingAppearance {
  const instances = instancesIn(picture.topology);
  const zones = picture.cities.flatMap((city) => city.zones);
  const numbers = new Map(instances.map((instance, index) => [instance, index]));
  const numberOf = (instance: TopologyInstance) => numbers.get(instance) ?? -1;
  const shareOf = (percent: number | null | undefined) =>
    typeof percent === 'number' ? percent / 100 : undefined;
  const before = moments.find(({ tMs }) => tMs === beforeMs);
  const seen = new Set(moments.flatMap(({ states }) => Object.values(states)));
  return {
    isSimulated: true,
    remarkOf: (zone) => now.remarks[zones.indexOf(zone)],
    // In `states`, the state of the S3 bucket follows those of the instances.
    bucketState: now.states[instances.length],
    states: nodeStates.filter((state) => seen.has(state)),
    stateOf: (instance) => now.states[numberOf(instance)],
    fillOf: (instance) => shareOf(now.fills[numberOf(instance)]),
    // What a store gets that has just joined is no trouble.
    fillBeforeOf: (instance) =>
      before?.states[numberOf(instance)] === 'outside'
        ? undefined
        : shareOf(before?.fills[numberOf(instance)]),
    cpu: shareOf(now.cpu),
    deadLinks: now.deadLinks,
  };
}
