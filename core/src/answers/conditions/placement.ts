/** Decides whether the quorums after a failure depend on labels or settings that are unknown. */

import { type Message, message, tr } from '../../base/messages/message';
import { isZoneLevel } from '../../input/cluster/level-names';
import type { Description } from '../../model/description/describe';
import { nodeProviso, type Proviso } from '../../model/description/pods-apart';
import { levelWord } from '../../model/results/names';

const messages = {
  storeLabels: tr('the stores’ labels keep the replicas apart'),
  policies: tr('the placement policies keep the replicas apart'),
  locationLabels: tr('location-labels lists {level}'),
  suspect: tr('the suspect label {level}={value} is right'),
};

export const threeZones = tr('the Nodes are in three zones');

/**
 * Returns the condition under which a failure domain holds only one copy of each Region. It is worded to follow "if".
 * Returns undefined if the placement is known, or if the domain has too few TiKV stores (`storeCount`) to hold two
 * copies.
 */
export function placementProviso(
  described: Description,
  storeCount: number,
  level: string,
): Proviso | undefined {
  const { standings } = described;
  const suspect = suspectProviso(described, [level]);
  if (suspect !== undefined) return suspect;
  if (restsOnUnnamedZones(described, storeCount, level)) return message(threeZones);
  const ofNodes = nodeProviso(described, level);
  if (storeCount < 2 || (ofNodes && ofNodes.role === undefined)) return ofNodes;
  if (standings.storeLabels === 'unknown') return message(messages.storeLabels);
  if (standings.policies === 'unknown') return message(messages.policies);
  return standings.locationLabels === 'unknown' ? message(messages.locationLabels, { level }) : ofNodes;
}

/** Returns the condition that a suspect label of one of these levels is right, or undefined if there is none. */
export function suspectProviso({ demand }: Description, levels: readonly string[]): Message | undefined {
  const suspect = demand.subject.cluster.suspectLabels?.find(({ key }) =>
    levels.some((level) => levelWord(key).toLowerCase() === level.toLowerCase()),
  );
  return suspect && message(messages.suspect, { value: suspect.value, level: levelWord(suspect.key) });
}

/**
 * Returns true if the effect of a loss depends on zones that are only placeholders: a zone is lost, or several stores
 * that one zone could hold.
 */
export function restsOnUnnamedZones(
  { demand: { subject } }: Description,
  storeCount: number,
  level: string,
): boolean {
  return (
    subject.cluster.hasUnnamedZones === true &&
    (isZoneLevel(level) ||
      (storeCount > 1 && storeCount <= Math.ceil(subject.stores / 2) && subject.stores > subject.replicas))
  );
}

/** Returns the word for the level of a domain: `rack` for `zone=z1/rack=r1`. */
export function levelOfPath(path: string): string {
  return levelWord(path.replace(/=[^=]*$/, ''));
}
