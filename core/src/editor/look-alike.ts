/**
 * Explains why a file that looks like a topology is not read as one. Without this, users would think that a file
 * without findings had passed the checks.
 */

import { type Template, tr } from '../base/messages/message';
import { serverSections } from '../input/schemas/tiup/topology';
import { hasOnlyComments } from './completion/whole-topologies';
import { hasTopologyFileName } from './context/context-at';

/** The reasons. They are short because the editor's status shows them on one line. */
const messages = {
  dataMigration: tr('it is for TiDB Data Migration'),
  noHosts: tr('no section lists a `- host: ADDRESS`'),
  noServerSection: tr('it has no section such as tikv_servers'),
};

const serverSectionPattern = new RegExp(
  `^["']?(?:${serverSections.map(({ name }) => name).join('|')})["']?[ \\t]*:`,
  'm',
);

/** Returns the reason why no cluster was recognised in a file, or undefined if the file does not resemble a topology. */
export function whyNoTopology(path: string, text: string): Template | undefined {
  if (hasOnlyComments(text)) return undefined;
  if (/^(?:master|worker)_servers[ \t]*:/m.test(text)) return messages.dataMigration;
  if (serverSectionPattern.test(text)) return messages.noHosts;
  return hasTopologyFileName(path) ? messages.noServerSection : undefined;
}
