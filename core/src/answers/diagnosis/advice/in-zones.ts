/** Adds the zone to advice on a new store. In another zone, the store would only attract second replicas of Regions. */

import { type Message, message, tr } from '../../../base/messages/message';
import { listOf, paragraph } from '../../../base/messages/punctuation';
import type { ClusterTrouble } from './trouble';

const messages = {
  one: tr('Put new stores in {zones}.'),
  several: tr('Put new stores in each of {zones}.'),
  orNew: tr('Put new stores in {zones}, or in a location that has none yet.'),
};

/** Returns `advice` with a sentence that names the zones of these stores, if PD knows them. */
export function inZonesOf(trouble: ClusterTrouble, addresses: readonly string[], advice: Message): Message {
  const zones = trouble.zonesOf?.(addresses) ?? [];
  if (zones.length === 0) return advice;
  const liveZones = trouble.zonesOf?.(trouble.liveNodes.map(({ id }) => id)) ?? [];
  const areGone = !zones.some((zone) => liveZones.includes(zone));
  const template = areGone ? messages.orNew : zones.length === 1 ? messages.one : messages.several;
  return paragraph([advice, message(template, { zones: listOf(zones) })]);
}
