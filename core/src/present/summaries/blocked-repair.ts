/** The words of `survive` and `simulate` for copies that PD does not rebuild. */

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

/** These selectors name a process, and no level of the cluster. */
const ofProcess = /^(?:|pd|tidb|tiproxy|tiflash)$/;

/** `impossible`: Regions or PD have no majority. `waits`: the rules allow no other store, until what failed is back. */
export type Block = 'impossible' | 'no-room' | 'repair-off' | 'waits';

/** Returns the words for a repair that does not end. `failed` has the paths of the domains that are down. */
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
