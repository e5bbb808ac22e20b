/** Says in the topology that an `isolation-level` which we set has no spare failure domain on purpose. */

import type { Language } from '../../base/messages/message';
import { LineIndex } from '../../base/text/tree/lines';
import { lineStart } from '../../base/text/yaml/lexical';
import { findingsOfRules } from '../../check/analyse';
import { isolationNoSpare } from '../../rules/labels/isolation-no-spare';
import type { Proposal } from '../../workspace/proposal/proposal';
import { readSuppressions } from '../../workspace/suppress';
import { noSpareComment } from '../new/messages';
import type { ControlEdits } from './control-definition';

const notesOn = ({ cluster, workspace }: Proposal) => findingsOfRules(cluster, workspace, [isolationNoSpare]);

/**
 * Returns the edit that writes the comment of a new design, if `after` has gained the note whose fix would undo the
 * setting. A note that the user's own setting had before stays.
 */
export function noSpareEdits(before: Proposal, after: Proposal, language: Language): ControlEdits {
  const [note] = notesOn(after);
  const parsed = after.workspace.files.find(({ path }) => path === note?.at.block.path)?.parsed;
  if (note === undefined || parsed === undefined) return {};
  const level = after.cluster.replication.isolationLevel.value;
  const isOld = before.cluster.replication.isolationLevel.value === level && notesOn(before).length > 0;
  if (isOld || readSuppressions(parsed, new LineIndex(parsed.text))(note)) return {};
  const { block } = note.at;
  const from = lineStart(block.text, note.at.from);
  const lineEnd = parsed.text.includes('\r\n') ? '\r\n' : '\n';
  const lines = noSpareComment(level, language, block.text.slice(from).search(/\S/));
  return { edits: [{ at: { block, from, to: from }, newText: lines.join(lineEnd) + lineEnd }] };
}
