/** Opens the versions of a cluster that `compare` puts beside today's: other files, or today's files after some edits. */

import { remembered } from '../../base/collections/remembered';
import { type Language, tr, translate } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import { writtenPath } from '../../base/text/rendered-path';
import { misplacedCount } from '../../generate/reshape/add';
import { caveatsOf } from '../../generate/reshape/caveats';
import { parseEdit } from '../../generate/reshape/cluster-edit';
import { refusedEdit } from '../../generate/reshape/refused-edit';
import { editableProposal, withEdit } from '../../generate/reshape/reshape';
import type { InputFile } from '../../workspace/files';
import type { Note } from '../../workspace/proposal/note';
import { type OpenedCluster, type Proposal, proposalOf } from '../../workspace/proposal/proposal';
import type { AnswerOptions } from '../answer';
import { openAlone, openProposal, versionOf } from '../open-proposal';
import { addressNotes } from '../what-if/machine-notes';

const messages = {
  proposal: tr('Proposal'),
  badEdit: tr('The edit `{edit}` cannot be made. {problem}'),
};

/** One column of a comparison. */
export interface ComparedVersion {
  readonly name: string;
  /** The cluster whose figures the column shows. */
  readonly opened: Result<OpenedCluster>;
  /** That cluster as a change of today's, or the reason why it is none. */
  readonly proposal: Result<Proposal>;
  /** The edits that were made, and the notes on them. */
  readonly edits?: readonly string[];
  readonly notes?: readonly Note[];
  readonly caveats?: readonly Note[];
}

/** Opens other files. A different cluster stands on its own. */
export function otherVersion(
  todaysFiles: readonly InputFile[],
  wanted: readonly InputFile[],
  name: string | undefined,
  options: AnswerOptions,
): ComparedVersion {
  const proposal = openProposal({ today: todaysFiles, wanted }, options);
  const opened = proposal.ok ? proposal : openAlone(wanted, options);
  return {
    name: name ?? (opened.ok ? writtenPath(opened.result.cluster.path) : (wanted[0]?.path ?? '')),
    opened,
    proposal,
  };
}

/** Makes all edits on today's files, in their order. Refuses if one cannot be read or made. */
export function withEdits(
  today: OpenedCluster,
  edits: readonly string[],
  language: Language,
): Result<Proposal> {
  let proposal = editableProposal({ ...proposalOf(today.workspace, today.cluster), today });
  for (const text of edits) {
    if (!proposal.ok) break;
    const edit = parseEdit(text);
    const slip: Result<Proposal> | undefined =
      edit.ok && edit.result.kind === 'add' ? misplacedCount(proposal.result, edit.result) : undefined;
    proposal = slip ?? (edit.ok ? withEdit(proposal.result, edit.result, language) : edit);
    if (!proposal.ok) return refused(messages.badEdit, refusedEdit(text, proposal.problem));
  }
  return proposal;
}

/** An edited proposal is compared like other files, so it takes over the same facts of today. */
const proposalsOf = remembered((edited: Proposal) =>
  remembered((today: OpenedCluster) => versionOf(today, edited)),
);

/** Returns the version for today's files after some edits. */
export function editedVersion(
  today: OpenedCluster,
  edited: Proposal,
  edits: readonly string[],
  language: Language,
): ComparedVersion {
  const proposal = { ok: true, result: proposalsOf(edited)(today) } as const;
  return {
    name: translate(messages.proposal, language),
    opened: proposal,
    proposal,
    edits,
    caveats: caveatsOf(edited),
    notes: [...addressNotes(edited), ...edited.notes.filter((note) => !edited.caveats?.includes(note))],
  };
}
