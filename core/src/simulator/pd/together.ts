/** Copies of a Region that a repair leaves on one machine: the next failure takes them together. */

import { type Language, type Message, message, type Template } from '../../base/messages/message';
import type { Region } from '../../engines/placement/model/region';
import type { Description } from '../../model/description/describe';
import { percent } from '../../model/results/percent';

const messages: Template = {
  en: 'After that, {share} of the Regions have two copies on one machine.',
  'zh-cn': '此后 {share} 的 Region 有两个副本位于同一台机器。',
};

/** Share of the Regions that have come to have more copies than one on a machine, beyond those that had before. */
export function togetherShare(
  { stores, storeById }: Description,
  before: readonly Region[],
  after: readonly Region[],
): number {
  const isTogether = ({ peers }: Region) => {
    const machines = peers.map(({ storeId }) => storeById.get(storeId)?.node.machine);
    return new Set(machines).size < machines.length;
  };
  if (new Set(stores.map(({ node }) => node.machine)).size === stores.length) return 0;
  // Where rules allow it some always are; how many changes by chance as copies move.
  const usual = before.filter(isTogether).length;
  const more = after.filter(isTogether).length - usual;
  return more > 3 * Math.sqrt(2 * usual) ? more / before.length : 0;
}

/** Nothing where it is none. */
export function togetherMessage(share: number, language: Language): readonly Message[] {
  return share > 0 ? [message(messages, { share: percent(share, language) })] : [];
}
