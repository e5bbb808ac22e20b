/** Why a file that looks like a topology is not read as one: nothing is worse than a checker that keeps silent. */

import { type Template, tr } from '../base/messages/message';
import { serverSections } from '../input/schemas/tiup/topology';
import { holdsNothing } from './completion/whole-topologies';
import { isNamedTopology } from './context/context-at';

/** Short: they stand on one line of the editor's status. */
const messages = {
  dataMigration: tr('it is for TiDB Data Migration'),
  noHosts: tr('no section lists a `- host: ADDRESS`'),
  nothingOfOurs: tr('it has no section such as tikv_servers'),
};

const section = new RegExp(`^["']?(?:${serverSections.map(({ name }) => name).join('|')})["']?[ \\t]*:`, 'm');

/** For a file in which no cluster was recognised; nothing where it is none of our business. */
export function whyNoTopology(path: string, text: string): Template | undefined {
  if (holdsNothing(text)) return undefined;
  if (/^(?:master|worker)_servers[ \t]*:/m.test(text)) return messages.dataMigration;
  if (section.test(text)) return messages.noHosts;
  return isNamedTopology(path) ? messages.nothingOfOurs : undefined;
}
