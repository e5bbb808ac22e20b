/** Provides the phrases with which a cell of `survive` says that PD does not rebuild missing replicas. */

import { formatIn, type Language, tr } from '../../base/messages/message';
import { isMachineLevel } from '../../input/cluster/level-names';
import { levelName, partLevel } from '../../model/results/names';

const messages = {
  impossible: tr('impossible'),
  'no-room': tr('no room'),
  'repair-off': tr('turned off'),
  waits: tr('waits until the {level} is back'),
  nodes: tr('waits until the nodes are back'),
  tiflash: tr('TiFlash {repair}'),
};

/**
 * Matches an empty text or a role. For these, the phrase is "waits for the nodes" instead of, say, "waits for the
 * zone".
 */
const notALevelPattern = /^(?:|pd|tidb|tiproxy|tiflash)$/;

/**
 * The reason why a repair is blocked. `impossible`: Regions or PD have no majority. `waits`: the placement rules
 * allow no other store, so the repair waits for the failed nodes.
 */
export type RepairBlock = 'impossible' | 'no-room' | 'repair-off' | 'waits';

/**
 * Returns the phrase for a blocked repair. `failedDomains` has the paths of the domains that are down, such as
 * `zone=z1`.
 */
export function blockedRepair(
  obstacle: RepairBlock,
  failedDomains: readonly string[],
  language: Language,
  isTiFlashRepair = false,
): string {
  const format = formatIn(language);
  if (obstacle !== 'waits') return format(messages[obstacle]);
  // The level, such as `zone`, is named only if exactly one domain is down.
  const level = (failedDomains.length === 1 && partLevel(failedDomains[0] ?? '')) || '';
  const repair = notALevelPattern.test(level)
    ? format(messages.nodes)
    : format(messages.waits, { level: isMachineLevel(level) ? 'machine' : levelName(level) });
  return isTiFlashRepair ? format(messages.tiflash, { repair }) : repair;
}
