/** Provides the phrases with which `survive` and `simulate` say that PD does not rebuild missing copies. */

import { formatIn, type Language, tr } from '../../base/messages/message';
import { isMachineLevel } from '../../input/cluster/level-names';
import { levelName, partLevel } from '../../model/results/names';

const messages = {
  impossible: tr('impossible'),
  'no-room': tr('no room'),
  'repair-off': tr('turned off'),
  waits: tr('waits for the {level}'),
  nodes: tr('waits for the nodes'),
  tiflash: tr('TiFlash {repair}'),
};

/** Matches the failure selectors that name a process instead of a level of the cluster. */
const ofProcess = /^(?:|pd|tidb|tiproxy|tiflash)$/;

/**
 * The reason why a repair is blocked. `impossible`: Regions or PD have no majority. `waits`: the placement rules
 * allow no other store, so the repair waits for the failed nodes.
 */
export type Block = 'impossible' | 'no-room' | 'repair-off' | 'waits';

/** Returns the phrase for a blocked repair. `failed` has the paths of the domains that are down. */
export function blockedRepair(
  block: Block,
  failed: readonly string[],
  language: Language,
  isOfTiflash = false,
): string {
  const format = formatIn(language);
  if (block !== 'waits') return format(messages[block]);
  const level = (failed.length === 1 && partLevel(failed[0] ?? '')) || '';
  const repair = ofProcess.test(level)
    ? format(messages.nodes)
    : format(messages.waits, { level: isMachineLevel(level) ? 'machine' : levelName(level) });
  return isOfTiflash ? format(messages.tiflash, { repair }) : repair;
}
